/// The names that Kubernetes makes up for the pods of a Deployment, a DaemonSet or a Job.
package enum PodName {
  /// `shop` for `shop-7d9f8b6c5-x2k4q`; nil for any other name, also for `db-0` of a StatefulSet.
  package static func workload(of pod: some StringProtocol) -> String? {
    var parts = pod.utf8.split(separator: UInt8(ascii: "-")).map { Array($0) }
    guard parts.count > 1, let last = parts.popLast(), last.count == 5, isRandom(last) else {
      return nil
    }
    if parts.count > 1, let hash = parts.last, (6...10).contains(hash.count), isRandom(hash) {
      parts.removeLast()
    }
    return parts.map { String(decoding: $0, as: UTF8.self) }.joined(separator: "-")
  }

  /// Kubernetes leaves out the vowels, so that no word comes about.
  private static func isRandom(_ part: [UInt8]) -> Bool {
    part.allSatisfy { (0x30...0x39).contains($0) || (0x61...0x7A).contains($0) }
      && !part.contains(where: "aeiou".utf8.contains)
  }
}
