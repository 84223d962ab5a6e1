import ComposeFile
import Docker
import Live
import Weaviate
import WeaviateTriage

/// Asks each cluster by itself, since a server logs an error about a collection of another.
struct ClusterQueries {
  let project: ComposeProject?
  let inspections: [ContainerInspection]
  let query: @Sendable ([NodeEndpoint]) -> NodeQuery

  /// The responses of all nodes; if gossip links more than the settings do, they are asked again.
  func responses(of endpoints: [NodeEndpoint]) -> [SavedResponse] {
    let planned = groups(endpoints, [])
    let first = ask(planned)
    let shown = planned.count > 1 ? groups(endpoints, first) : planned
    return shown.count < planned.count ? ask(shown) : first
  }

  private func ask(_ groups: [[NodeEndpoint]]) -> [SavedResponse] {
    groups.map(query).map { query in Background { query.run().responses } }.flatMap(\.value)
  }

  private func groups(_ endpoints: [NodeEndpoint], _ responses: [SavedResponse]) -> [[NodeEndpoint]]
  {
    let own = ClusterChoice(project, inspections: inspections, responses: responses).clusters
    let others = Dictionary(grouping: inspections, by: \.project).values.flatMap {
      ClusterChoice(nil, inspections: $0).clusters
    }
    return Dictionary(grouping: endpoints) { node in
      (own + others).firstIndex { $0.contains(node.service) }
    }.values.sorted { $0[0].service < $1[0].service }
  }
}
