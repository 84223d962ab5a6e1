import ComposeFile
import Findings
import StackModel

/// Checks that lists of allowed hosts have the names by which the stack reaches a service.
extension StackChecks {
  private static let loopback = ["localhost", "127.0.0.1"]

  var allowedHosts: [Finding] {
    stack.services.compactMap { service in
      guard let list = service.environment.first(where: { $0.name.hasSuffix("ALLOWED_HOSTS") })
      else { return nil }
      let allowed = list.value.lowercased().split { ", \"'[]".contains($0) }.map(String.init)
      guard !allowed.isEmpty, !allowed.contains("*") else { return nil }
      let hasLoopback = Self.loopback.contains(where: allowed.contains)
      let names = Set(requestedNames(of: service)).filter { name in
        !(hasLoopback && Self.loopback.contains(name))
          && !allowed.contains { $0 == name || $0.hasPrefix(".") && ("." + name).hasSuffix($0) }
      }.sorted()
      guard !names.isEmpty else { return nil }
      return CheckRule("compose/host-not-allowed").finding(
        .info, service, "\(list.name) lacks \(names.joined(separator: ", "))", at: [list.evidence],
        values: ["variable": [list.name], "missing-host": names])
    }
  }

  /// The Host headers that a service gets, directly or through one proxy.
  private func requestedNames(of service: ComposeService) -> [String] {
    func published(_ service: ComposeService) -> [String] {
      service.ports.isEmpty ? [] : Self.loopback
    }
    func names(of server: ComposeService, usedBy client: ComposeService) -> [String] {
      stack.connections(of: client).map(\.endpoint.host).filter { server.hasHostName($0) }
        .map { $0.lowercased() }
    }
    return published(service)
      + stack.clients(of: service).flatMap { client -> [String] in
        guard forwardsHost(client) else { return names(of: service, usedBy: client) }
        return published(client)
          + stack.clients(of: client).flatMap { names(of: client, usedBy: $0) }
      }
  }

  /// Whether a proxy forwards its clients' Host header; nginx needs `proxy_set_header Host $host;`.
  private func forwardsHost(_ client: ComposeService) -> Bool {
    guard stack.connections(of: client).contains(where: \.isUpstream) else { return false }
    guard client.product?.kind == "nginx" else { return true }
    return stack.mountedFiles(of: client).flatMap(\.lines).contains { _, text in
      let words = text.lowercased().split(whereSeparator: \.isWhitespace)
      return words.starts(with: ["proxy_set_header", "host"]) || words.first == "uwsgi_pass"
        || words.first == "include" && text.contains("proxy_params")
    }
  }
}
