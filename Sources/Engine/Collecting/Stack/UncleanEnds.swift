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

  private func wasKilled(_ node: ContainerInspection) -> Bool {
    let hasDied = events.contains {
      $0.action == "die" && $0.exitCode ?? 0 != 0 && $0.service == node.service
    }
    return hasDied || node.state.exitCode != 0 || node.restartCount > 0
      || StartLog(logs[node.id] ?? []).showsUncleanEnd
  }

  /// Adds what is seen now to what is known of a node.
  func update(_ damage: inout KnownDamage, of node: ContainerInspection) {
    if wasKilled(node) { damage.noteKill(before: node.runStart) }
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
