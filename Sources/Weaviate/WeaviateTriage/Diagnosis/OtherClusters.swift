import Docker
import Findings
import Weaviate

/// The Weaviate clusters of other compose projects on the same machine.
enum OtherClusters {
  /// The Weaviate services of other projects, which are never compared with the analysed cluster.
  ///
  /// The analysed cluster is that of the compose file, or else that of the project with most nodes.
  static func services(_ inspections: [ContainerInspection], members: [String]) -> Set<String> {
    let nodes = inspections.filter(\.isWeaviate)
    let byProject = Dictionary(grouping: nodes) { $0.project ?? "" }
    guard byProject.count > 1 else { return [] }
    let home = byProject.max { left, right in
      func weight(_ nodes: [ContainerInspection]) -> (Int, Int) {
        (nodes.count { members.contains($0.service) }, nodes.count)
      }
      let (one, other) = (weight(left.value), weight(right.value))
      return one == other ? left.key > right.key : one < other
    }?.key
    return Set(nodes.filter { ($0.project ?? "") != home }.map(\.service))
  }

  /// One finding for each other cluster whose own responses show an error.
  ///
  /// Their findings are dropped, because a cause would attribute them to the analysed cluster.
  static func errors(
    of others: Set<String>, _ inspections: [ContainerInspection], _ responses: [SavedResponse]
  ) -> [Finding] {
    let nodes = inspections.filter { others.contains($0.service) }
    return Dictionary(grouping: nodes) { $0.project ?? "" }.compactMap { project, nodes in
      let expected = nodes.map {
        ExpectedNode(
          service: $0.service, node: $0.variable("CLUSTER_HOSTNAME") ?? $0.hostname,
          isRunning: $0.state.isRunning)
      }
      guard let error = firstError(of: expected, responses) else { return nil }
      return Finding(
        id: "weaviate/other-cluster", kind: .api, severity: .error,
        title: "\(error.title). This is another cluster: analyse it alone",
        subject: .service(project), samples: error.samples)
    }
  }

  /// The first error in the responses of these nodes.
  static func firstError(of nodes: [ExpectedNode], _ responses: [SavedResponse]) -> Finding? {
    let own = responses.filter { response in nodes.contains { $0.service == response.service } }
    return ClusterFindings.all(of: ClusterView(expected: nodes, responses: own))
      .first { $0.severity == .error }
  }
}
