import Basics
import Docker
import Findings
import Weaviate
import WeaviateTriage

/// Reads from events and logs what may have damaged a Weaviate node: a kill, or an older image.
struct UncleanEnds {
  let events: [ContainerEvent]
  /// The log of each container, by its id.
  let logs: [String: [UInt8]]
  /// When the volume with the data of a node was created; nil if unknown.
  var volumeCreation: (ContainerInspection) -> Timestamp? = { _ in nil }

  /// `accounted` is the second before which kills are known already.
  private func wasKilled(_ node: ContainerInspection, since accounted: Int) -> Bool {
    let log = StartLog(logs[node.id] ?? [])
    // Status 1 is that of a failed start, which such a log tells from the end of a node that served.
    let harmless: [Int] = log.beganEmpty ? [0, 1] : [0]
    let hasDied = events.contains { event in
      event.action == "die" && !harmless.contains(event.exitCode ?? 0)
        && event.service == node.service
        && (event.time?.nanoseconds ?? .max) / 1_000_000_000 >= Int64(accounted)
    }
    return hasDied || node.state.exitCode != 0 || log.showsKill(restarts: node.restartCount)
  }

  /// Adds what is seen now to what is known of a node.
  func update(_ damage: inout KnownDamage, of node: ContainerInspection) {
    if wasKilled(node, since: damage.accountedUntil) { damage.noteKill(before: node.runStart) }
    func isNewer(_ image: String) -> Bool {
      ImageChange(from: image, to: node.image) == .older
        && Self.release(image) != Self.release(node.image)
    }
    let newerRuns: [ContainerEvent] = events.filter { event in
      event.project == node.project && event.service == node.service
        && ["start", "die"].contains(event.action) && isNewer(event.image)
    }
    // The events of an image say better than the memory whether it has seen this data.
    let remembered: String? = damage.newerImage.flatMap { image in
      isNewer(image) && !newerRuns.contains { $0.image == image } ? image : nil
    }
    damage.newerImage = nil
    guard remembered != nil || !newerRuns.isEmpty else { return }
    guard !StartLog(logs[node.id] ?? []).beganEmpty else { return damage.dataSince = node.runStart }
    if let created = volumeCreation(node), created <= node.created ?? created {
      damage.dataSince = max(damage.dataSince ?? 0, Int(created.nanoseconds / 1_000_000_000))
    }
    let since: Int? = damage.dataSince
    damage.newerImage = remembered ?? newerRuns.first { $0.isAfter(second: since) }?.image
  }

  /// The major and minor number; the format of the data does not change within them.
  private static func release(_ image: String) -> ArraySlice<Int>? {
    ImageReference(image).version.flatMap { SoftwareVersion($0) }?.numbers.prefix(2)
  }
}
