import Diagnosis
import Docker
import StackModel
import Weaviate

/// One Weaviate node with everything that a command about it needs.
package struct ClusterNode: Sendable {
  package var service: String
  /// Its name in the cluster, where that is known.
  package var name: String?
  /// The version in the tag of its image in the compose file.
  package var version: String?
  /// The host port of its REST API.
  package var restPort: Int?
  var dataPath: String?
  /// Whether CLUSTER_JOIN is set.
  var hasJoin: Bool
  /// Whether the others join it.
  var isFounder = false

  /// The nodes that are meant to be one cluster, from compose file or inspect.
  static func all(in layout: ClusterLayout, _ inspections: [ContainerInspection]) -> [ClusterNode] {
    let containers = Dictionary(inspections.map { ($0.service, $0) }) { first, _ in first }
    var nodes = layout.expected.map { expected -> ClusterNode in
      let member = layout.members.first { $0.service == expected.service }
      let container = containers[expected.service]
      let innerPort: String? = container.map { "\($0.weaviatePort)/tcp" }
      let published = container?.publishedPorts.first { $0.containerPort == innerPort }?.hostPort
      return ClusterNode(
        service: expected.service, name: expected.node,
        restPort: member?.restPort ?? published.flatMap { Int($0) },
        dataPath: member?.dataPath ?? container?.weaviateDataPath,
        hasJoin: member?.hasJoin ?? (container?.variable("CLUSTER_JOIN") != nil),
        isFounder: member?.isFounder ?? false)
    }
    if !nodes.contains(where: \.isFounder), !nodes.isEmpty {
      nodes[nodes.firstIndex { !$0.hasJoin } ?? 0].isFounder = true
    }
    return nodes
  }

  var port: String? { restPort.map(String.init) }

  /// `service:port`.
  var pair: String? { port.map { "\(service):\($0)" } }
  /// The value of `--node` for it; no response says which member a node is, so it has the name.
  var address: String? { port.map { "\(name ?? service)=localhost:\($0)" } }
  /// `service:name`.
  var named: String? { name.map { "\(service):\($0)" } }

  /// Its values for a step that is repeated for each node.
  var row: StepValues.Row {
    var row = ["service": [service]]
    row["node"] = name.map { [$0] }
    row["port"] = port.map { [$0] }
    row["data-path"] = dataPath.map { [$0] }
    return row
  }
}
