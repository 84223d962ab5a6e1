import ComposeChecks
import ComposeFile
import Findings
import StackModel

/// The ports on which one node listens, against each other.
extension ClusterChecks {
  var nodePorts: [Finding] {
    eachNode(dataPort, advertised, published) + cluster.nodes.flatMap(clashes)
  }

  private func dataPort(_ node: WeaviateNode) -> Finding? {
    guard let setting = node.setting("CLUSTER_DATA_BIND_PORT"), let data = node.dataPort,
      let gossip = node.gossipPort
    else { return nil }
    let others = node.listeners.filter { $0.variable != "CLUSTER_DATA_BIND_PORT" }
    if let other = others.first(where: { $0.port == data }) {
      let wanted = ((gossip + 1)...).first { port in !others.contains { $0.port == port } }
      return CheckRule("compose/weaviate/data-port-clash").finding(
        .error, node.service, "CLUSTER_DATA_BIND_PORT \(data) is also the \(other.purpose) port",
        at: [setting.evidence, other.evidence],
        values: ["port": ["\(data)"], "wanted": wanted.map { ["\($0)"] } ?? []],
        fixes: [wanted.flatMap { node.change("CLUSTER_DATA_BIND_PORT", to: "\($0)") }])
    }
    guard data != gossip + 1, node.has(.gossipedDataPort) == false else { return nil }
    return CheckRule("compose/weaviate/data-port-not-next").finding(
      .error, node.service,
      "CLUSTER_DATA_BIND_PORT is \(data), not CLUSTER_GOSSIP_BIND_PORT + 1 (\(gossip + 1))",
      at: [setting.evidence, node.setting("CLUSTER_GOSSIP_BIND_PORT")?.evidence],
      values: ["wanted": ["\(gossip + 1)"]],
      fixes: [node.change("CLUSTER_DATA_BIND_PORT", to: "\(gossip + 1)")])
  }

  private func clashes(_ node: WeaviateNode) -> [Finding] {
    let listeners = node.listeners.filter { $0.variable != "CLUSTER_DATA_BIND_PORT" }
    var seen: [Int: WeaviateListener] = [:]
    var found: [Finding] = []
    for listener in listeners {
      guard let first = seen[listener.port] else {
        seen[listener.port] = listener
        continue
      }
      let taken = Set(listeners.map(\.port))
      let wanted = (listener.fallback...).first { !taken.contains($0) }
      let isDefault = wanted == listener.fallback
      found.append(
        CheckRule("compose/weaviate/port-clash-inside").finding(
          .error, node.service,
          "\(listener.variable) \(listener.port) is also the \(first.purpose) port",
          at: [listener.evidence, first.evidence], values: ["port": ["\(listener.port)"]],
          fixes: [
            node.change(listener.variable, to: isDefault ? nil : wanted.map { "\($0)" })
          ]))
    }
    return found
  }

  private func advertised(_ node: WeaviateNode) -> Finding? {
    let variable = "CLUSTER_ADVERTISE_PORT"
    let (setting, address) = (node.setting(variable), node.setting("CLUSTER_ADVERTISE_ADDR"))
    // Beside an address, older releases advertise the default port, whichever they listen on.
    let usesDefault: Bool =
      cluster.isMultiNode && node.has(.validatedAddresses) == false
      && address.map { !Endpoint(host: $0.text).isLoopback } == true
    guard let port = setting.map({ Int($0.text) }) ?? (usesDefault ? 7946 : nil),
      let gossip = node.gossipPort, port != gossip,
      !node.service.ports.contains(where: {
        $0.published?.contains(port) ?? false && $0.target.contains(gossip)
      })
    else { return nil }
    let stated: String = setting == nil ? "not set, which means \(port)" : "\(port)"
    return CheckRule("compose/weaviate/advertise-port-differs").finding(
      .warning, node.service, "\(variable) is \(stated), but CLUSTER_GOSSIP_BIND_PORT is \(gossip)",
      at: [(setting ?? address)?.evidence, node.setting("CLUSTER_GOSSIP_BIND_PORT")?.evidence],
      values: ["port": ["\(port)"]],
      fixes: [node.change(variable, to: address == nil ? nil : "\(gossip)")])
  }

  private func published(_ node: WeaviateNode) -> Finding? {
    let inner = node.listeners.filter { $0.isInternal }
    let shown = node.service.ports.first { mapping in
      mapping.hostAddress?.hasPrefix("127.") != true
        && inner.contains { mapping.target.contains($0.port) }
    }
    guard let shown else { return nil }
    return CheckRule("compose/weaviate/internal-port-published").finding(
      .info, node.service, "Port \(shown.target.lowerBound) between nodes is published on the host",
      at: [shown.origin.evidence(text: "ports: \(shown.target.lowerBound)")])
  }
}
