import ComposeChecks
import ComposeFile
import Findings
import StackModel

/// Proxy variables that also catch the traffic inside the stack.
///
/// The findings are no faults by themselves: a proxy may forward such requests.
struct NodeProxies: WeaviateCheck {
  static let node = CheckRule(
    "compose/weaviate/node-proxied",
    "A node has a proxy, and NO_PROXY does not exempt its own network or its modules' services.")
  static let client = CheckRule(
    "compose/weaviate/client-proxied",
    "A client has a proxy, and no_proxy does not exempt the Weaviate service.")
  static let rules = [node, client]

  private static let privateRanges = ["10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"]

  func findings(in clusters: [WeaviateCluster], _ stack: Stack) -> [Finding] {
    clusters.flatMap(\.nodes).flatMap { node in
      [own(node, stack)].compactMap { $0 }
        + stack.clients(of: node.service).compactMap { client($0, of: node, stack) }
    }
  }

  private func own(_ node: WeaviateNode, _ stack: Stack) -> Finding? {
    guard let proxy = ProxySettings(node.service) else { return nil }
    let modules = stack.connections(of: node.service).map(\.endpoint.host).filter { host in
      host != proxy.host && stack.service(called: host, by: node.service) != nil
        && !proxy.exempts(host)
    }
    // RAFT calls nodes by IP address over gRPC, which takes the HTTPS proxy.
    let catchesRaft = proxy.coversHTTPS && !proxy.exemptions.contains { $0.contains("/") }
    let missing = (catchesRaft ? Self.privateRanges : []) + Set(modules).sorted()
    guard !missing.isEmpty else { return nil }
    return proxy.finding(Self.node, missing: missing)
  }

  private func client(
    _ service: ComposeService, of node: WeaviateNode, _ stack: Stack
  ) -> Finding? {
    guard WeaviateNode(service) == nil, let proxy = ProxySettings(service) else { return nil }
    let hosts = stack.connections(of: service).map(\.endpoint.host)
      .filter { node.service.hasHostName($0) && !proxy.exempts($0) }
    return hosts.isEmpty ? nil : proxy.finding(Self.client, missing: Set(hosts).sorted())
  }
}

/// The proxy of a service and the hosts that bypass it.
private struct ProxySettings {
  let service: ComposeService
  let proxies: [EnvironmentVariable]
  /// NO_PROXY and no_proxy, where set; programs differ in which one they prefer.
  let lists: [EnvironmentVariable]

  /// Nil without a proxy, or if all hosts bypass it.
  init?(_ service: ComposeService) {
    let names: Set<String> = ["http_proxy", "https_proxy", "grpc_proxy", "all_proxy"]
    self.service = service
    proxies = service.environment.filter { names.contains($0.name.lowercased()) && $0.value != "" }
    lists = service.environment.filter { $0.name.lowercased() == "no_proxy" }
    if proxies.isEmpty || exemptions.contains("*") { return nil }
  }

  var host: String? { Endpoint.all(in: proxies[0].value, allowsBareHost: true).first?.host }
  var coversHTTPS: Bool { proxies.contains { $0.name.lowercased() == "https_proxy" } }

  var exemptions: [Substring] {
    lists.flatMap { $0.value.split { $0 == "," || $0 == " " } }
  }

  func exempts(_ host: String) -> Bool {
    exemptions.contains { $0.prefix { $0 != ":" } == host }
  }

  func finding(_ rule: CheckRule, missing: [String]) -> Finding {
    let name = proxies[0].name
    let fallback = name == name.lowercased() ? "no_proxy" : "NO_PROXY"
    let current: [(String, String)] =
      lists.isEmpty ? [(fallback, "")] : lists.map { ($0.name, $0.value) }
    // The proxy's URL may contain a password, so only its name is shown.
    let evidence: [Evidence] = lists.map(\.evidence) + [proxies[0].origin.evidence(text: name)]
    return rule.finding(
      .info, service,
      "\(name) is set, and \(current[0].0) lacks \(missing.joined(separator: ", "))",
      proves: "Requests to these addresses go to the proxy, which usually cannot reach them.",
      at: evidence,
      values: ["object": [current[0].0]],
      fixes: current.map { variable, value in
        .environment(
          service.name, variable, ((value.isEmpty ? [] : [value]) + missing).joined(separator: ","))
      })
  }
}
