import ComposeChecks
import ComposeFile
import Findings
import StackModel

/// Networks that a node is on and its peers are not.
///
/// A node advertises the address of its first interface. With a network that the peers lack, that
/// may be an address which none of them can reach.
extension ClusterChecks {
  var nodeNetworks: [Finding] {
    eachNode(publicSubnet) + (cluster.isMultiNode ? unshared + unreachable : [])
  }

  private func publicSubnet(_ node: WeaviateNode) -> Finding? {
    let subnets = node.service.networks.map { attachment in
      stack.project.networks.first { $0.name == attachment.name }?
        .node[path: ["ipam", "config"]]?.items.first?["subnet"]
    }
    guard node.setting("CLUSTER_ADVERTISE_ADDR") == nil, let first = subnets.first ?? nil,
      let text = first.text, subnets.allSatisfy({ $0?.text.map(Self.isPublic) ?? false })
    else { return nil }
    return CheckRule("compose/weaviate/subnet-not-private").finding(
      .warning, node.service, "The subnet \(text) is not a private range",
      at: [first.origin.evidence(text: "subnet: \(text)")], values: ["object": [text]])
  }

  /// Whether an IPv4 subnet is outside the ranges that gossip accepts: `172.40.0.0/16`.
  private static func isPublic(_ subnet: String) -> Bool {
    let parts = subnet.split(separator: ".").prefix(2).compactMap { Int($0) }
    guard parts.count == 2 else { return false }
    switch (parts[0], parts[1]) {
    case (10, _), (172, 16...31), (192, 168), (100, 64...127), (192, 0), (198, 18...19):
      return false
    default: return true
    }
  }

  /// Nodes that share no network with the founder.
  private var unreachable: [Finding] {
    let founder = cluster.nodes[cluster.founderIndex].service
    return cluster.nodes.map(\.service)
      .filter { $0.name != founder.name && !stack.canReach($0, founder) }
      .map { $0.noSharedNetwork(with: founder, at: $0.evidence(of: "networks")) }
  }

  private var unshared: [Finding] {
    let services = cluster.nodes.map(\.service)
    guard services.allSatisfy({ $0.networkMode == nil }) else { return [] }
    let names = services.map { Set($0.networks.map(\.name)) }
    let shared = names.dropFirst().reduce(names[0]) { $0.intersection($1) }
    guard !shared.isEmpty else { return [] }
    return cluster.nodes.compactMap { node in
      let others = node.service.networks.filter { !shared.contains($0.name) }
      guard !others.isEmpty, node.setting("CLUSTER_ADVERTISE_ADDR") == nil else { return nil }
      return CheckRule("compose/weaviate/network-not-shared").finding(
        .neutral, node.service,
        "It is on \(others.map(\.name).joined(separator: ", ")), where not all its peers are",
        at: others.map { $0.origin.evidence(text: "networks: \($0.name)") },
        values: ["networks": others.map(\.name), "shared": shared.sorted()],
        fixes: others.map {
          SettingChange(service: node.service.name, path: "networks.\($0.name)", value: nil)
        })
    }
  }
}
