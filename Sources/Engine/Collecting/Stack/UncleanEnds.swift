import Basics
import Docker
import Findings
import Weaviate

/// Reads from events and logs what may have damaged a Weaviate node: a kill, or an older image.
struct UncleanEnds {
  let events: [ContainerEvent]
  /// The log of each container, by its id.
  let logs: [String: [UInt8]]
  let now: Timestamp

  /// The seconds for which a container counts as new.
  private static let newContainerAge: Double = 600

  /// Whether its vector indexes are worth a test.
  func concern(_ node: ContainerInspection) -> Bool {
    // A raised limit replaces the container that was killed, maybe before any report saw that.
    let mayReplaceKilled =
      node.limits.memory != nil
      && node.created.map { now.seconds(since: $0) < Self.newContainerAge } == true
    return mayReplaceKilled || wasKilled(node)
  }

  private func wasKilled(_ node: ContainerInspection) -> Bool {
    let hasDied = events.contains {
      $0.action == "die" && $0.exitCode ?? 0 != 0 && $0.service == node.service
    }
    return hasDied || node.state.exitCode != 0 || node.restartCount > 0
      || StartLog(logs[node.id] ?? []).showsUncleanEnd
  }

  /// Adds what is seen now to what is known of a node, with the test of its indexes if there is one.
  func update(_ damage: inout KnownDamage, of node: ContainerInspection, _ tested: [IndexReading]?)
  {
    let run = Int((node.state.started?.nanoseconds ?? 0) / 1_000_000_000)
    if wasKilled(node) { damage.noteKill(before: run) }
    if let tested { damage.note(tested, in: run) }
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
