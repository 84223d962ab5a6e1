import Basics
import Docker
import Findings
import Weaviate

/// Tells the replicas that async replication is filling after a restart from those that need a repair.
struct ReplicaLag {
  static let id: String = "weaviate/replicas-lag"
  /// Real replicas took up to two minutes.
  private static let maxSeconds = 300.0

  let reading: ClusterReading
  let containers: [ContainerInspection]
  let now: Timestamp?

  /// The findings in which such a difference is no error yet.
  func applied(to found: FindingSet) -> FindingSet {
    let obstacles: [String] = [
      "compose/weaviate/async-replication-disabled", "weaviate/api/replica-empty",
      "weaviate/api/shards-read-only",
    ]
    guard found.contains("weaviate/api/whole"), !obstacles.contains(where: { found.contains($0) })
    else { return found }
    return FindingSet(
      found.all.map { finding in
        guard finding.id == "weaviate/api/counts-differ", isCatchingUp(finding, found) else {
          return finding
        }
        return Finding(
          id: Self.id, kind: .api, severity: .warning,
          title: "Replicas differ shortly after a restart", subject: finding.subject,
          samples: finding.samples, values: finding.values)
      })
  }

  /// What to do instead of a repair.
  static func caveats(_ found: FindingSet) -> [String] {
    let names: [String] = found.all(id).compactMap(\.subject?.name)
    guard !names.isEmpty else { return [] }
    return [
      "Async replication should fill the replicas of \(names.listed(max: 3)) by itself: change "
        + "nothing, and look again in two minutes."
    ]
  }

  private func isCatchingUp(_ difference: Finding, _ found: FindingSet) -> Bool {
    let collection = reading.placement.collections.first { $0.name == difference.subject?.name }
    let nodes: [String] = difference.values["odd"] ?? []
    guard collection?.isAsync == true, !nodes.isEmpty else { return false }
    return nodes.allSatisfy { hasJustRestarted(reading.cluster.service(of: $0) ?? $0, found) }
  }

  /// Whether the node came back with its data a short time ago, and not after a crash.
  private func hasJustRestarted(_ service: String, _ found: FindingSet) -> Bool {
    guard let container = containers.first(where: { $0.service == service }),
      let started = container.state.started, let now, container.restartCount == 0,
      container.variable("ASYNC_REPLICATION_DISABLED")?.lowercased() ?? "false" == "false"
    else { return false }
    let emptyStart = found.finding("weaviate/raft/no-state-on-disk", about: .service(service))?.last
    // Weaviate logs whole seconds.
    let beganEmpty: Bool = emptyStart.map { $0.seconds(since: started) > -1 } ?? false
    return !beganEmpty && now.seconds(since: started) < Self.maxSeconds
  }
}
