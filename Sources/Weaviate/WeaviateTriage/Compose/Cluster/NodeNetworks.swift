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
      let fixed: [SettingChange?]? = advertising(node, on: shared)
      let change: String =
        fixed == nil
        ? "networks" : "CLUSTER_ADVERTISE_ADDR and CLUSTER_ADVERTISE_PORT"
      return CheckRule("compose/weaviate/network-not-shared").finding(
        .neutral, node.service,
        "It is on \(others.map(\.name).joined(separator: ", ")), where not all its peers are",
        at: others.map { $0.origin.evidence(text: "networks: \($0.name)") },
        values: ["networks": others.map(\.name), "shared": shared.sorted(), "settings": [change]],
        fixes: fixed ?? leaving(others.map(\.name), node, for: shared))
    }
  }

  /// The settings that advertise the node's fixed address on a shared network; nil without one.
  private func advertising(_ node: WeaviateNode, on shared: Set<String>) -> [SettingChange?]? {
    let addresses: [String] = shared.sorted().compactMap { network in
      node.service.node[path: ["networks", network, "ipv4_address"]]?.text
    }
    guard let address = addresses.first, let port = node.gossipPort else { return nil }
    return [
      node.change("CLUSTER_ADVERTISE_ADDR", to: address),
      node.change("CLUSTER_ADVERTISE_PORT", to: "\(port)"),
    ]
  }

  /// Takes a node off some networks, and puts on a shared one the services that would lose it.
  private func leaving(_ networks: [String], _ node: WeaviateNode, for shared: Set<String>)
    -> [SettingChange?]
  {
    let partners: [ComposeService] =
      stack.clients(of: node.service) + stack.connections(of: node.service).compactMap(stack.server)
    let cutOff: [ComposeService] = partners.filter { partner in
      let own = Set(partner.networks.map(\.name))
      return own.isDisjoint(with: shared) && !own.isDisjoint(with: networks)
    }
    let joins: [SettingChange] = cutOff.flatMap { partner in
      // A service that names no network is on `default`, and has to stay there.
      ((partner.node["networks"] == nil ? ["default"] : []) + shared.sorted().prefix(1)).map {
        SettingChange(service: partner.name, path: "networks.\($0)", value: "")
      }
    }
    return joins
      + networks.map {
        SettingChange(service: node.service.name, path: "networks.\($0)", value: nil)
      }
  }
}
