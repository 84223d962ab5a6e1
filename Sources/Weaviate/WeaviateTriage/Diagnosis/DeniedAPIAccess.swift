import Diagnosis
import Weaviate

/// The consequences of nodes that refuse API requests: their schemas and counts are unknown.
struct DeniedAPIAccess {
  private let services: [String]

  /// Causes whose remedies choose from schemas and counts which data to move and what to refill.
  private static let movingData: Set<String> = [
    "weaviate/raft-not-joined", "weaviate/raft-split-kept", "weaviate/raft-join-inconsistent",
    "weaviate/raft-merged-diverged", "weaviate/segment-corrupt",
  ]

  /// Nil if no node refused a request.
  init?(_ cluster: ClusterView) {
    services = cluster.views.filter(\.isUnauthorized).map(\.service)
    if services.isEmpty { return nil }
  }

  /// Whether the responses show the nodes' state, so that a missing API finding is evidence.
  ///
  /// Readiness needs no key, so it does not count if all other requests got 401.
  static func showsState(_ responses: [SavedResponse]) -> Bool {
    let received = responses.filter { $0.status != 0 }
    let guarded = received.filter { $0.request != .ready && $0.request != .live }
    return guarded.isEmpty ? !received.isEmpty : guarded.contains { $0.status != 401 }
  }

  /// The sentence that ends the summary.
  var caveat: String {
    "The API of \(services.joined(separator: ", ")) refused access, so collections and replicas "
      + "were not checked; set \(ClusterShell.variable) or use --key-file."
  }

  /// The remedy, unless it would move data blindly.
  func permitted(_ remedy: Remedy) -> Remedy {
    guard Self.movingData.contains(remedy.cause) else { return remedy }
    let step = Remedy.Step(
      "Run logtriage in the folder of the compose file, while the nodes run",
      why: "The repair moves data, and its steps depend on what each node holds. logtriage "
        + "takes the key from each node's container. If that key may not read the schema and "
        + "the nodes, set \(ClusterShell.variable) to one that may.",
      command: "logtriage analyze")
    return Remedy(
      cause: remedy.cause, title: "Repeat the analysis with an API key before you change anything",
      danger: remedy.danger, steps: [step])
  }
}
