package import ComposeFile
package import Findings
import StackModel

/// The proxy of a service and the hosts that bypass it.
package struct ProxySettings {
  let service: ComposeService
  let proxies: [EnvironmentVariable]
  /// NO_PROXY and no_proxy, where set; programs differ in which one they prefer.
  let lists: [EnvironmentVariable]

  /// Nil without a proxy, or if all hosts bypass it.
  package init?(_ service: ComposeService) {
    let names: Set<String> = ["http_proxy", "https_proxy", "grpc_proxy", "all_proxy"]
    self.service = service
    proxies = service.environment.filter { names.contains($0.name.lowercased()) && $0.value != "" }
    lists = service.environment.filter { $0.name.lowercased() == "no_proxy" }
    if proxies.isEmpty || exemptions.contains("*") { return nil }
  }

  package var host: String? { Endpoint.all(in: proxies[0].value, allowsBareHost: true).first?.host }
  package var coversHTTPS: Bool { proxies.contains { $0.name.lowercased() == "https_proxy" } }

  package var exemptions: [Substring] {
    lists.flatMap { $0.value.split { $0 == "," || $0 == " " } }
  }

  package func exempts(_ host: String) -> Bool {
    exemptions.contains { $0.prefix { $0 != ":" } == host }
  }

  package func finding(_ rule: CheckRule, missing: [String]) -> Finding {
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
