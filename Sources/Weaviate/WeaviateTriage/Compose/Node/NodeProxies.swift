import ComposeChecks
import ComposeFile
import Findings
import StackModel

/// Proxy variables that also catch the traffic inside the stack.
///
/// The findings are no faults by themselves: a proxy may forward such requests.
extension ClusterChecks {
  private static let privateRanges = ["10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"]

  var nodeProxies: [Finding] {
    cluster.nodes.flatMap { node in
      [own(node)].compactMap { $0 }
        + stack.clients(of: node.service).compactMap { client($0, of: node) }
    }
  }

  private func own(_ node: WeaviateNode) -> Finding? {
    guard let proxy = ProxySettings(node.service) else { return nil }
    let modules = stack.connections(of: node.service).map(\.endpoint.host).filter { host in
      host != proxy.host && stack.service(called: host, by: node.service) != nil
        && !proxy.exempts(host)
    }
    // RAFT calls nodes by IP address over gRPC, which takes the HTTPS proxy.
    let catchesRaft = proxy.coversHTTPS && !proxy.exemptions.contains { $0.contains("/") }
    let missing = (catchesRaft ? Self.privateRanges : []) + Set(modules).sorted()
    guard !missing.isEmpty else { return nil }
    return proxy.finding(CheckRule("compose/weaviate/node-proxied"), missing: missing)
  }

  private func client(_ service: ComposeService, of node: WeaviateNode) -> Finding? {
    guard WeaviateNode(service) == nil, let proxy = ProxySettings(service) else { return nil }
    let hosts = stack.connections(of: service).map(\.endpoint.host)
      .filter { node.service.hasHostName($0) && !proxy.exempts($0) }
    return hosts.isEmpty
      ? nil
      : proxy.finding(CheckRule("compose/weaviate/client-proxied"), missing: Set(hosts).sorted())
  }
}
