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

  /// `accounted` is the second before which kills are known already.
  private func wasKilled(_ node: ContainerInspection, since accounted: Int) -> Bool {
    let hasDied = events.contains { event in
      event.action == "die" && event.exitCode ?? 0 != 0 && event.service == node.service
        && (event.time?.nanoseconds ?? .max) / 1_000_000_000 >= Int64(accounted)
    }
    return hasDied || node.state.exitCode != 0 || node.restartCount > 0
      || StartLog(logs[node.id] ?? []).showsUncleanEnd
  }

  /// Adds what is seen now to what is known of a node.
  func update(_ damage: inout KnownDamage, of node: ContainerInspection) {
    if wasKilled(node, since: damage.accountedUntil) { damage.noteKill(before: node.runStart) }
    let earlier: [String] = events.filter {
      $0.project == node.project && $0.service == node.service
        && ["start", "die"].contains($0.action)
    }.map(\.image)
    let newer: String? = ([damage.newerImage].compactMap { $0 } + earlier).first {
      ImageChange(from: $0, to: node.image) == .older
        && Self.release($0) != Self.release(node.image)
    }
    damage.newerImage = newer == nil || StartLog(logs[node.id] ?? []).beganEmpty ? nil : newer
  }

  /// The major and minor number; the format of the data does not change within them.
  private static func release(_ image: String) -> ArraySlice<Int>? {
    ImageReference(image).version.flatMap { SoftwareVersion($0) }?.numbers.prefix(2)
  }
}
