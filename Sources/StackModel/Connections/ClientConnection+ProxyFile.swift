package import ComposeFile

extension Stack {
  /// The upstreams that a proxy's mounted configuration names.
  package func proxyConnections(of client: ComposeService) -> [ClientConnection] {
    let readers: [String: (String) -> String?] = [
      "nginx": Self.nginxPeer, "haproxy": Self.haproxyPeer, "traefik": Self.traefikPeer,
      "caddy": Self.caddyPeer,
    ]
    guard let peer = readers[client.product?.kind ?? client.imageReference?.name ?? ""] else {
      return []
    }
    return mountedFiles(of: client).flatMap { file -> [ClientConnection] in
      let lines = file.lines.prefix(10_000)
      let upstreams = Set(lines.compactMap { Self.upstreamName($0.text) })
      return lines.compactMap { number, text in
        guard let address = peer(text),
          let end = Endpoint.all(in: address, allowsBareHost: true).first,
          !upstreams.contains(end.host)
        else { return nil }
        let part = ClientConnection.Part(
          variable: "", text: address, evidence: file.evidence(number, text))
        return ClientConnection(
          client: client, endpoint: end, host: part, port: end.port == nil ? nil : part)
      }
    }
  }

  /// The name that `upstream NAME {` defines, which is no host.
  private static func upstreamName(_ line: String) -> String? {
    let words = line.split(whereSeparator: \.isWhitespace)
    guard words.count >= 2, words[0] == "upstream" else { return nil }
    return String(words[1].prefix { $0 != "{" })
  }

  /// The address in `proxy_pass http://api:8000;`, a similar directive, or `server` of an upstream.
  private static func nginxPeer(_ line: String) -> String? {
    let words = line.split { $0.isWhitespace || $0 == ";" }.map(String.init)
    guard words.count >= 2, !words[0].hasPrefix("#"), !words[1].contains("$") else { return nil }
    let directives = ["server", "proxy_pass", "fastcgi_pass", "uwsgi_pass", "grpc_pass"]
    guard directives.contains(words[0]), words[1] != "{", !words[1].hasPrefix("unix:") else {
      return nil
    }
    return words[1]
  }

  /// `- url: http://host:port` of a load balancer, or `url = "…"` in TOML.
  private static func traefikPeer(_ line: String) -> String? {
    let words = line.split { $0.isWhitespace || "\"'=".contains($0) }.drop { $0 == "-" }
    guard words.count == 2, ["url:", "url"].contains(words.first), !line.contains("{") else {
      return nil
    }
    return words.last.map(String.init)
  }

  /// `reverse_proxy host:port`, with or without a matcher.
  private static func caddyPeer(_ line: String) -> String? {
    let words = line.split(whereSeparator: \.isWhitespace)
    guard words.first == "reverse_proxy" else { return nil }
    return words.dropFirst().first { $0.first?.isLetter == true && !$0.contains("{") }
      .flatMap { $0.hasPrefix("unix/") ? nil : String($0) }
  }

  /// `server name host:port check`.
  private static func haproxyPeer(_ line: String) -> String? {
    let words = line.split(whereSeparator: \.isWhitespace).map(String.init)
    guard words.count >= 3, words[0] == "server", !words[2].contains("$") else { return nil }
    return words[2]
  }
}
