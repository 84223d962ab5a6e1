import Basics
import JSON
import Essentials

/// The machine that the engine runs on, which is where its containers publish their ports.
package enum EngineLocation: Equatable, Sendable {
  /// Behind a socket of this machine; Docker Desktop forwards published ports to here.
  case local
  /// A host name or an IP address, without brackets.
  case remote(String)
  /// The settings name no host that can be reached directly.
  case unknown

  /// Reads the settings in the order of `docker`: DOCKER_HOST, DOCKER_CONTEXT, `config.json`.
  package init(environment: [String: String]) {
    let settings = environment.filter { !$0.value.isEmpty }
    let isPodman = DockerProgram(environment: environment).isPodman
    let docker = Self.dockerAddress(settings).map { Self(address: $0, environment) } ?? .unknown
    let podman =
      settings["CONTAINER_CONNECTION"] != nil
      ? .unknown : Self(address: settings["CONTAINER_HOST"] ?? "unix://", environment)
    // `docker` may be Podman under that name.
    self = isPodman || docker == .local ? podman : docker
  }

  private init(address: String, _ environment: [String: String]) {
    let parts = address.split(separator: "://", maxSplits: 1, omittingEmptySubsequences: false)
    let scheme = parts.count == 2 ? String(parts[0]) : "tcp"
    let authority = (parts.last ?? "").prefix { $0 != "/" }.split(separator: "@").last ?? ""
    let host = String(
      authority.hasPrefix("[")
        ? authority.dropFirst().prefix { $0 != "]" } : authority.prefix { $0 != ":" })
    switch scheme {
    case "unix", "npipe", "fd": self = .local
    case "tcp", "http", "https": self = Self(host: host.isEmpty ? "localhost" : host)
    case "ssh":
      // ssh to a port of this machine usually leads into a virtual machine or a tunnel.
      let location = Self(host: Self.sshHost(host, environment) ?? "")
      self = location == .local ? .unknown : location
    default: self = .unknown
    }
  }

  private init(host: String) {
    self = Self.isLoopback(host) ? .local : Self.isHost(host) ? .remote(host) : .unknown
  }

  /// The host under which a port that is bound to an address is reached from this machine.
  ///
  /// Nil for a remote engine's loopback or other interface: from here that is another machine.
  package func host(boundTo address: String) -> String? {
    let isAny = ["", "0.0.0.0", "::"].contains(address)
    let host: String? =
      switch self {
      case .local: isAny ? (address == "::" ? "::1" : "127.0.0.1") : address
      case .remote(let host): isAny || address == host ? host : nil
      case .unknown: nil
      }
    return host.flatMap { Self.isHost($0) ? ($0.contains(":") ? "[\($0)]" : $0) : nil }
  }

  private static func isLoopback(_ host: String) -> Bool {
    ["localhost", "127.0.0.1", "::1"].contains(host)
  }

  private static func isHost(_ text: String) -> Bool {
    !text.isEmpty && !text.hasPrefix("-")
      && text.allSatisfy { $0.isAlphanumeric(or: "._-:") }
  }

  // MARK: Settings

  /// What tells the engine in use from the user's others in stored state; empty for the default one.
  package static func identity(_ environment: [String: String]) -> String {
    let settings = environment.filter { !$0.value.isEmpty }
    let podman = settings["CONTAINER_CONNECTION"] ?? settings["CONTAINER_HOST"] ?? ""
    if DockerProgram(environment: environment).isPodman { return podman }
    if let named = settings["DOCKER_HOST"] ?? settings["DOCKER_CONTEXT"] { return named }
    // Docker Desktop selects its own context, for the engine behind the default socket.
    let name = context(settings)
    return ["", "default", "desktop-linux"].contains(name) ? podman : name
  }

  /// Whether `docker` connects to a port; one of this machine may be a tunnel to another.
  package static func usesNetwork(_ environment: [String: String]) -> Bool {
    let address = dockerAddress(environment.filter { !$0.value.isEmpty }) ?? ""
    return !["unix:", "npipe:", "fd:"].contains(where: address.hasPrefix)
  }

  private static func members(ofFile path: String) -> [String: JSONValue] {
    FileManager.default.contents(atPath: path).flatMap { JSONValue($0) }?.members ?? [:]
  }

  private static func folder(_ settings: [String: String]) -> String {
    let home = settings["HOME"] ?? FileManager.default.homeDirectoryForCurrentUser.path()
    return settings["DOCKER_CONFIG"] ?? "\(home)/.docker"
  }

  private static func context(_ settings: [String: String]) -> String {
    settings["DOCKER_CONTEXT"]
      ?? members(ofFile: "\(folder(settings))/config.json")["currentContext"]?.string ?? ""
  }

  /// The engine's address, such as `tcp://build.test:2376`; nil for a context that is not stored.
  private static func dockerAddress(_ settings: [String: String]) -> String? {
    if let address = settings["DOCKER_HOST"] { return address }
    let name = context(settings)
    guard !name.isEmpty, name != "default" else { return "unix://" }
    let contexts = "\(folder(settings))/contexts/meta"
    let context = ((try? FileManager.default.contentsOfDirectory(atPath: contexts)) ?? [])
      .map { members(ofFile: "\(contexts)/\($0)/meta.json") }
      .first { $0["Name"]?.string == name }
    return context?["Endpoints"]?.members["docker"]?.members["Host"]?.string
  }

  /// The host behind a name that may be an alias of ssh; nil if it is behind a proxy or jump host.
  ///
  /// `ssh -G` prints the settings and does not connect.
  private static func sshHost(_ name: String, _ environment: [String: String]) -> String? {
    let ssh = DockerProgram(environment: environment.merging(["LOGTRIAGE_DOCKER": "ssh"]) { $1 })
    guard isHost(name), let output = try? ssh.output(of: ["-G", name], seconds: 5, limit: 1 << 20)
    else { return nil }
    return host(inSSHSettings: String(decoding: output, as: UTF8.self))
  }

  /// The `hostname` in the output of `ssh -G`; nil with a line such as `proxyjump gate`.
  static func host(inSSHSettings text: String) -> String? {
    let lines = text.split(separator: "\n").map { $0.split(separator: " ", maxSplits: 1) }
    let isProxied = lines.contains { words in
      (words.first == "proxyjump" || words.first == "proxycommand") && words.last != "none"
    }
    return isProxied ? nil : lines.first { $0.first == "hostname" }?.last.map(String.init)
  }
}
