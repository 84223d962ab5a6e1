import ComposeChecks
import ComposeFile
import Findings
import StackModel

/// Checks a node's command, its published REST port and its lists of API keys.
struct NodeAccess: WeaviateCheck {
  static let host = CheckRule(
    "compose/weaviate/command-without-host",
    "The command is overridden without --host 0.0.0.0, so REST listens inside the container only.")
  static let scheme = CheckRule(
    "compose/weaviate/command-without-scheme",
    "The command is overridden without --scheme http; the default is https and needs certificates.")
  static let open = CheckRule(
    "compose/weaviate/anonymous-published",
    "Everybody who reaches the host may read and write: anonymous access on a published port.")
  static let keys = CheckRule(
    "compose/weaviate/api-keys-malformed",
    "The lists of API keys and users have blanks, empty entries, repeats or different lengths.")
  static let rules = [host, scheme, open, keys]

  func findings(in clusters: [WeaviateCluster], _ stack: Stack) -> [Finding] {
    clusters.flatMap(\.nodes).flatMap { node in
      [command(node), open(node), keys(node)].compactMap { $0 }
    }
  }

  private func command(_ node: WeaviateNode) -> Finding? {
    guard let words = node.service.command?.value, !words.isEmpty else { return nil }
    let at = [node.service.evidence(of: "command")]
    let given = node.service.option("--host") ?? node.setting("HOST")?.text
    if given == nil || given == "localhost" || given == "127.0.0.1" {
      return Self.host.finding(
        .error, node.service, "The command does not say --host 0.0.0.0",
        proves: "An overridden command replaces the image's; the default host is localhost, which "
          + "no other container and no published port reaches.", at: at)
    }
    guard node.service.option("--scheme") == nil, node.setting("SCHEME") == nil else { return nil }
    return Self.scheme.finding(
      .error, node.service, "The command does not say --scheme http",
      proves: "An overridden command replaces the image's; the default scheme is https, and the "
        + "server exits without a certificate.", at: at)
  }

  private func open(_ node: WeaviateNode) -> Finding? {
    guard node.isOn("AUTHENTICATION_ANONYMOUS_ACCESS_ENABLED"),
      let port = node.service.ports.first(where: { port in
        port.hostAddress?.hasPrefix("127.") != true
          && node.restPort.map { port.target.contains($0) } ?? false
      })
    else { return nil }
    return Self.open.finding(
      .neutral, node.service, "Anonymous access on a port of the host",
      proves: "Whoever reaches the host may read, change and delete everything.",
      at: [port.evidence, node.setting("AUTHENTICATION_ANONYMOUS_ACCESS_ENABLED")?.evidence])
  }

  private func keys(_ node: WeaviateNode) -> Finding? {
    guard node.isOn("AUTHENTICATION_APIKEY_ENABLED") else { return nil }
    let keys = node.setting("AUTHENTICATION_APIKEY_ALLOWED_KEYS")
    let users = node.setting("AUTHENTICATION_APIKEY_USERS")
    let lists = [keys, users].compactMap { $0 }
    let malformed = lists.first { list in
      list.list.contains { $0.isEmpty || $0.first == " " || $0.last == " " }
    }
    let repeated = keys.map { Set($0.list).count < $0.list.count } ?? false
    let counts = (keys?.list.count ?? 0, users?.list.count ?? 0)
    let fits = users == nil || keys == nil || counts.1 == 1 || counts.0 == counts.1
    guard malformed != nil || repeated || !fits else { return nil }
    return Self.keys.finding(
      fits ? .warning : .error, node.service,
      malformed.map { "\($0.variable) has blanks or empty entries" }
        ?? (fits ? "A key is listed twice" : "\(counts.0) keys and \(counts.1) users"),
      proves: "The lists are split at commas without trimming, and each key belongs to the user "
        + "at its place: there must be one user, or as many as keys.",
      at: lists.map(\.evidence))
  }
}

extension WeaviateNode {
  /// Whether an authentication method is enabled.
  var hasLogin: Bool {
    ["APIKEY", "OIDC", "DB_USERS"].contains { isOn("AUTHENTICATION_\($0)_ENABLED") }
  }

  /// Whether anonymous access is on, explicitly or because no other method is.
  var isOpen: Bool { isOn("AUTHENTICATION_ANONYMOUS_ACCESS_ENABLED") || !hasLogin }

  /// Whether RBAC is enabled, by either of its switches.
  var hasRoles: Bool { isOn("AUTHORIZATION_RBAC_ENABLED") || isOn("AUTHORIZATION_ENABLE_RBAC") }
}
