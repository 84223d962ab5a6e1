package import ComposeFile
import Findings
package import Weaviate

/// Chooses the Weaviate cluster to diagnose when a compose file has several independent ones.
package struct ClusterChoice {
  /// The nodes of the largest cluster; of equal ones, the first with a node that is not ready.
  package let members: [WeaviateMember]
  /// The nodes of the other clusters, which are never compared with the chosen one.
  let others: [[WeaviateMember]]

  package init(_ project: ComposeProject?, responses: [SavedResponse] = []) {
    var clusters = project?.weaviateClusters ?? []
    let ready = Set(responses.filter { $0.request == .ready && $0.status == 200 }.map(\.service))
    func rank(_ index: Int) -> (Int, Int) {
      (clusters[index].count, clusters[index].allSatisfy { ready.contains($0.service) } ? 0 : 1)
    }
    members = clusters.indices.max { rank($0) < rank($1) }.map { clusters.remove(at: $0) } ?? []
    others = clusters
  }

  var otherServices: [String] { others.joined().map(\.service) }

  /// The first API error of each other cluster, under an id that no cause uses as evidence.
  func errorsOfOthers(_ responses: [SavedResponse]) -> [Finding] {
    others.compactMap { nodes in
      let expected = nodes.map { ExpectedNode(service: $0.service, node: $0.node) }
      return OtherClusters.firstError(of: expected, responses).map { error in
        Finding(
          id: "weaviate/other-cluster", kind: .api, severity: .error, title: error.title,
          subject: error.subject, samples: error.samples)
      }
    }
  }
}
