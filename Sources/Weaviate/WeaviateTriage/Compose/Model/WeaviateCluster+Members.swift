import ComposeFile
import StackModel

extension ComposeProject {
  /// The Weaviate nodes of each cluster of the project, in the order of the file.
  package var weaviateClusters: [[ClusterNode]] {
    WeaviateCluster.all(in: services.filter(\.isActive)).map(\.members)
  }
}

extension WeaviateCluster {
  var members: [ClusterNode] {
    nodes.enumerated().map { index, node in
      ClusterNode(
        service: node.service.name, name: node.hostname,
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
