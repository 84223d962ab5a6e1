import JSON
import Weaviate

/// Telling the members of one cluster from servers that only share its project and image.
extension ClusterRepair {
  /// Refuses nodes that were chosen by their image, unless settings or gossip link them all.
  package func requireOneCluster() throws {
    guard isComposed, options.services.isEmpty else { return }
    var links: [NodeLinks] = nodes.map(writtenLinks)
    // The nodes of an open repair were linked when it began, and may be stopped now.
    guard NodeLinks.groups(links).count > 1, try !journal().isOpen else { return }
    for (index, node) in nodes.enumerated() {
      guard let container = try inspection(of: node) else { continue }
      let running = RepairNode(container: node.service, inspection: container)
      links[index].add { running.environment[$0] }
      links[index].hosts += Self.addresses(in: container)
      let seen = Set(((try? statistics(of: node)) ?? []).flatMap { [$0.name] + $0.members })
      links[index].peers = seen.count > 1 ? seen.sorted() : []
    }
    let groups = NodeLinks.groups(links).map { $0.map { nodes[$0].service }.joined(separator: ",") }
    guard groups.count > 1 else { return }
    throw refusal(
      .serversApart, "the project has \(groups.count) separate Weaviate servers or clusters",
      next: "Choose one with " + groups.map { "`--services \($0)`" }.joined(separator: " or "))
  }

  /// False for separate servers that `--services` has not told apart.
  var isOneCluster: Bool { (try? requireOneCluster()) != nil }

  private func writtenLinks(of node: RepairNode) -> NodeLinks {
    let service: JSONValue? = config["services"]?[node.service]
    var links = NodeLinks(hosts: ProjectClients.names(of: node.service, service))
    links.add { node.environment[$0] }
    return links
  }
}
