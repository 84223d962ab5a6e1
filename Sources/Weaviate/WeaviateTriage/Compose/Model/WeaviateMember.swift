import ComposeChecks
import ComposeFile
import StackModel

/// A Weaviate node according to the compose file, for comparison with live nodes.
package struct WeaviateMember: Equatable, Sendable {
  package var service: String
  /// The fixed node name; nil when it would be the container id.
  package var node: String?
  /// The version in the image's tag, where it has one.
  package var version: String?
  /// The host port that is published for REST, where one is.
  package var restPort: Int?
  /// Where the server keeps its data.
  var dataPath: String
  /// Whether CLUSTER_JOIN is set.
  var hasJoin: Bool
  /// Whether the others join this node.
  var isFounder: Bool
}

extension ComposeProject {
  /// The Weaviate nodes of each cluster of the project, in the order of the file.
  package var weaviateClusters: [[WeaviateMember]] {
    WeaviateCluster.all(in: services.filter(\.isActive)).map(\.members)
  }
}

extension WeaviateCluster {
  var members: [WeaviateMember] {
    nodes.enumerated().map { index, node in
      WeaviateMember(
        service: node.service.name, node: node.hostname,
        version: node.version?.description, restPort: node.publishedRestPort,
        dataPath: node.dataPath,
        hasJoin: !node.joinEntries.isEmpty, isFounder: index == founderIndex)
    }
  }
}

extension WeaviateNode {
  /// The host port behind which this node's REST API is published.
  fileprivate var publishedRestPort: Int? {
    guard let rest = restPort else { return nil }
    for port in service.ports where port.target.contains(rest) && port.networkProtocol == "tcp" {
      guard let published = port.published else { continue }
      let offset = rest - port.target.lowerBound
      if published.lowerBound + offset <= published.upperBound {
        return published.lowerBound + offset
      }
    }
    return nil
  }
}
