import Basics
import BuiltInPatterns
package import ComposeFile
package import Docker

/// A service that runs a Weaviate server, with its settings as that server reads them.
///
/// This part is what the general checks and remedies need: the ports and the data path.
/// `WeaviateTriage` adds the rest.
package final class WeaviateNode {
  package let service: ComposeService
  /// Nil if the image's tag has no version (`latest`, a build).
  package let version: WeaviateVersion?
  private let settings: [String: WeaviateSetting]

  /// Nil unless it runs the server of an image named `weaviate`, or sets two of `markerVariables`.
  package init?(_ service: ComposeService) {
    let namesIt = service.hasImage(of: "weaviate", atLeast: .repackaged)
    let markers = service.environment.filter { Self.markerVariables.contains($0.name) }
    let isServer =
      namesIt
      && Self.runsServer(
        entrypoint: service.entrypoint?.value ?? [], command: service.command?.value ?? [],
        variables: markers.map(\.name))
    guard isServer || markers.count >= 2 else { return nil }
    self.service = service
    let isVersioned = service.hasImage(of: "weaviate", atLeast: .similar)
    version = isVersioned ? (service.imageReference?.tag).flatMap(WeaviateVersion.init(tag:)) : nil
    settings = Self.settings(of: service)
  }

  /// Whether a container of Weaviate's image runs the server, and not a client's script.
  ///
  /// A script that wraps the server has its path, its options or one of its variables.
  package static func runsServer(entrypoint: [String], command: [String], variables: [String])
    -> Bool
  {
    entrypoint.first?.hasSuffix("weaviate") ?? true
      || variables.contains(where: markerVariables.contains)
      || (entrypoint + command).contains { $0.contains("bin/weaviate") || $0.contains("--scheme") }
  }

  /// Variables that identify Weaviate in an image of another name: `RAFT_JOIN: node1,node2,node3`.
  private static let markerVariables: Set<String> = [
    "CLUSTER_HOSTNAME", "CLUSTER_GOSSIP_BIND_PORT", "DEFAULT_VECTORIZER_MODULE",
    "PERSISTENCE_DATA_PATH", "RAFT_BOOTSTRAP_EXPECT", "RAFT_JOIN",
    "AUTHENTICATION_ANONYMOUS_ACCESS_ENABLED",
  ]

  /// The flags that `usecases/config/config_handler.go` reads after the environment.
  private static let flags = [
    "RAFT_JOIN": "--raft-join", "RAFT_BOOTSTRAP_EXPECT": "--raft-bootstrap-expect",
    "RAFT_PORT": "--raft-port", "RAFT_INTERNAL_RPC_PORT": "--raft-internal-rpc-port",
    "RAFT_BOOTSTRAP_TIMEOUT": "--raft-bootstrap-timeout",
  ]

  /// The effective settings: an empty value counts as unset, and a flag wins.
  private static func settings(of service: ComposeService) -> [String: WeaviateSetting] {
    var found: [String: WeaviateSetting] = [:]
    for variable in service.environment where !variable.value.isEmpty {
      found[variable.name] = WeaviateSetting(
        variable: variable.name, text: variable.value, evidence: variable.evidence, isFlag: false)
    }
    for (variable, flag) in flags {
      guard let text = service.option(flag, joining: true) else { continue }
      found[variable] = WeaviateSetting(
        variable: variable, text: text, evidence: service.evidence(of: "command"), isFlag: true)
    }
    return found
  }

  /// What a variable is set to; nil when it is unset or empty.
  package func setting(_ variable: String) -> WeaviateSetting? { settings[variable] }

  /// Whether a switch is on.
  package func isOn(_ variable: String) -> Bool { setting(variable)?.isTrue ?? false }

  /// Whether it also accepts keys that its settings do not list: those of dynamic users, or tokens.
  package var hasUnlistedKeys: Bool {
    isOn("AUTHENTICATION_DB_USERS_ENABLED") || isOn("AUTHENTICATION_OIDC_ENABLED")
  }

  /// Whether the release reads the `RAFT_*` settings; an unknown release counts as new.
  package var usesRaft: Bool { version?.isAtLeast(line: 25) ?? true }

  /// A port setting, or its default; nil when it is no number.
  package func port(_ variable: String, default fallback: Int) -> Int? {
    guard let setting = setting(variable) else { return fallback }
    return Int(setting.text).flatMap { (1...65_535).contains($0) ? $0 : nil }
  }

  package var gossipPort: Int? { port("CLUSTER_GOSSIP_BIND_PORT", default: 7946) }

  package var restPort: Int? {
    if service.option("--scheme", joining: true) == "https",
      let text = service.option("--tls-port") ?? setting("TLS_PORT")?.text
    {
      return Int(text)
    }
    return Self.httpPort(command: service.commandWords, portVariable: setting("PORT")?.text)
  }

  package static let defaultHTTPPort: Int = 8080

  /// The HTTP port for an entrypoint with its command, and the value of PORT; nil if it is no number.
  package static func httpPort(command: [String], portVariable: String?) -> Int? {
    // The default command of the image has `--port`, which overrides the variable.
    guard !command.isEmpty else { return defaultHTTPPort }
    let words: [Substring] = command.flatMap { argument in
      argument.split { character in character.isWhitespace || "=\"';".contains(character) }
    }
    if let index = words.dropLast().lastIndex(of: "--port") { return Int(words[index + 1]) }
    guard let portVariable, !portVariable.isEmpty else { return defaultHTTPPort }
    return Int(portVariable)
  }

  /// Where the server keeps its data.
  package var dataPath: String {
    Self.dataPath(setting("PERSISTENCE_DATA_PATH")?.text, in: service.workingDirectory?.value)
  }

  /// A value of PERSISTENCE_DATA_PATH as an absolute path; a relative one starts at the working folder.
  package static func dataPath(_ written: String?, in workingDirectory: String?) -> String {
    let path: String = written.flatMap { $0.isEmpty ? nil : $0 } ?? "data"
    let whole: String = path.hasPrefix("/") ? path : "\(workingDirectory ?? "")/\(path)"
    var parts: [Substring] = []
    for part in whole.split(separator: "/") where part != "." {
      if part == ".." { _ = parts.popLast() } else { parts.append(part) }
    }
    return "/" + parts.joined(separator: "/")
  }
}

extension ContainerInspection {
  /// Where a Weaviate server in this container keeps its data; nil if its variables are not known.
  package var weaviateDataPath: String? {
    guard !assignments.isEmpty else { return nil }
    return WeaviateNode.dataPath(variable("PERSISTENCE_DATA_PATH"), in: workingDirectory)
  }
}
