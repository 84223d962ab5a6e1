import Platform

/// What the log of one container says about the ends and starts of its node.
package struct StartLog {
  private let bytes: [UInt8]

  private static let start = "Serving weaviate at http:"
  /// A node that is killed at the end of a stop has logged `Shutting down`, but not this.
  private static let cleanEnd = "closing raft-rpc server"
  private static let recoveries: [String] = [
    "write-ahead-log ended abruptly", "WAL file truncated",
  ]

  package init(_ bytes: [UInt8]) { self.bytes = bytes }

  private var showsUncleanEnd: Bool {
    count(Self.start) > count(Self.cleanEnd) + 1 || Self.recoveries.contains { count($0) > 0 }
  }

  /// Whether the node was killed with open shards, if the engine has restarted it so many times.
  ///
  /// A log that reaches back to the first start has every such end. A start that failed earlier,
  /// such as one before its peers, had no shard to damage.
  package func showsKill(restarts: Int) -> Bool { showsUncleanEnd || restarts > 0 && !beganEmpty }

  /// Whether the node found no RAFT state, and so no data of an earlier container.
  package var beganEmpty: Bool { count(#""hasState":false"#) + count("hasState=false") > 0 }

  private func count(_ text: String) -> Int {
    let wanted = Array(text.utf8)
    return bytes.withUnsafeBytes { bytes in
      guard let base = bytes.baseAddress else { return 0 }
      var (count, offset) = (0, 0)
      while let hit = findByte(wanted[0], from: base + offset, count: bytes.count - offset) {
        if bytes[(hit - base)...].starts(with: wanted) { count += 1 }
        offset = hit - base + 1
      }
      return count
    }
  }
}
