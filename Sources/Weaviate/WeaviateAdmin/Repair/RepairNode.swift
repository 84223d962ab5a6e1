import BuiltInPatterns
import JSON
import StackModel
import Weaviate

/// One Weaviate node of the stack that is repaired.
package struct RepairNode: Equatable, Sendable {
  /// Its compose service, or its container where there is no compose project.
  package var service: String
  package var environment: [String: String]
  var image: String
  /// The port of the REST API inside the container.
  var innerPort: Int
  /// `http://HOST:PORT`; nil if the REST API is not published.
  var base: String?
  var ports: [PublishedPort]
  /// The named volume at the data path, as the compose file calls it.
  var volume: String?
  /// Where relative paths start; nil where the compose file leaves that to the image.
  var workingDirectory: String?

  var name: String? { environment["CLUSTER_HOSTNAME"] }
  /// The absolute path of its data.
  var dataPath: String {
    WeaviateNode.dataPath(environment["PERSISTENCE_DATA_PATH"], in: workingDirectory)
  }
  /// The absolute path of its backups, where it keeps them in files.
  var backupPath: String? {
    environment["BACKUP_FILESYSTEM_PATH"].flatMap { $0.hasPrefix("/") ? $0 : nil }
  }
  var hasJoin: Bool { environment["CLUSTER_JOIN"]?.isEmpty == false }
  var port: String? { base?.split(separator: ":").last.map(String.init) }
  /// The file in which `set-aside` saves its schema.
  var schemaFile: String { "schema-\(port ?? service).json" }

  /// The node with the data path of an existing container.
  func withDataPath(_ path: String) -> RepairNode {
    var node: RepairNode = self
    node.environment["PERSISTENCE_DATA_PATH"] = path
    return node
  }

  /// An unexpected response, for a message.
  func answer(_ response: HTTPResponse, to method: HTTPRequest.Method, _ path: String) -> String {
    "\(service) answers \(method.rawValue) \(path) with \(response.status): \(response.message)"
  }

  /// Whether a variable has a value that the server reads as true.
  func isOn(_ variable: String) -> Bool { Self.isTrue(environment[variable]) }

  static func isTrue(_ value: String?) -> Bool {
    ["true", "on", "enabled", "1"].contains(value?.lowercased() ?? "")
  }

  /// The keys that its settings give a user; they pair by position, and a single user owns all.
  func staticKeys(of user: String) -> Set<Substring> {
    let users: [Substring] = environment["AUTHENTICATION_APIKEY_USERS"]?.split(separator: ",") ?? []
    let keys: [Substring] =
      environment["AUTHENTICATION_APIKEY_ALLOWED_KEYS"]?.split(separator: ",") ?? []
    if users == [user[...]] { return Set(keys) }
    return Set(zip(users, keys).filter { $0.0 == user }.map(\.1))
  }

  /// The users who may do everything under RBAC.
  var rootUsers: [String] {
    ["AUTHORIZATION_RBAC_ROOT_USERS", "AUTHORIZATION_ADMIN_USERS"]
      .flatMap { environment[$0]?.split(separator: ",") ?? [] }.map(String.init)
  }

  /// The use of its disk, in percent, from which it refuses writes; nil if that guard is off.
  var readOnlyPercentage: Int? {
    let limit: Int = environment["DISK_USE_READONLY_PERCENTAGE"].flatMap { Int($0) } ?? 90
    return (1...100).contains(limit) ? limit : nil
  }

  /// Whether a service of `docker compose config` runs Weaviate, and not a client in its image.
  static func isServer(_ service: JSONValue) -> Bool {
    func words(_ name: String) -> [String] { (service[name]?.elements ?? []).compactMap(\.string) }
    return isWeaviate(image: service["image"]?.string ?? "")
      && WeaviateNode.runsServer(
        entrypoint: words("entrypoint"), command: words("command"),
        variables: Array((service["environment"]?.members ?? [:]).keys))
  }

  /// Whether an image is Weaviate, from any registry.
  package static func isWeaviate(image: String) -> Bool {
    ImageCatalog.builtIn.has("weaviate", in: image, atLeast: .repackaged)
  }
}

extension RepairNode {
  /// Reads one service of `docker compose config --format json`.
  init(service: String, config: JSONValue) {
    self.service = service
    // Compose prints a dollar sign as it has to be written in a compose file.
    environment = (config["environment"]?.members ?? [:]).compactMapValues {
      $0.string?.replacing("$$", with: "$")
    }
    image = config["image"]?.string ?? ""
    workingDirectory = config["working_dir"]?.string
    innerPort = Self.port(of: [config["entrypoint"], config["command"]], environment)
    ports = PublishedPort.all(inService: config)
    let published = config["ports"]?.elements.first { $0["target"]?.integer == innerPort }
    base = Self.base(published?["host_ip"], published?["published"])
    volume =
      config["volumes"]?.elements.first { $0["target"]?.string == dataPath }?["source"]?.string
  }

  /// Reads one element of `docker inspect`.
  init(container: String, inspection: JSONValue) {
    service = container
    environment = [:]
    for entry in (inspection["Config"]?["Env"]?.elements ?? []).compactMap(\.string) {
      let name = entry.prefix { $0 != "=" }
      environment[String(name)] = String(entry.dropFirst(name.count + 1))
    }
    image = inspection["Config"]?["Image"]?.string ?? ""
    workingDirectory = inspection["Config"]?["WorkingDir"]?.string
    innerPort = Self.port(
      of: [inspection["Config"]?["Entrypoint"], inspection["Config"]?["Cmd"]], environment)
    ports = PublishedPort.all(inContainer: inspection)
    let binding = inspection["HostConfig"]?["PortBindings"]?["\(innerPort)/tcp"]?.elements.first
    base = Self.base(binding?["HostIp"], binding?["HostPort"])
  }

  private static func port(of commandParts: [JSONValue?], _ environment: [String: String]) -> Int {
    let command: [String] = commandParts.flatMap { $0?.elements ?? [] }.compactMap(\.string)
    return WeaviateNode.httpPort(command: command, portVariable: environment["PORT"])
      ?? WeaviateNode.defaultHTTPPort
  }

  static func base(_ address: JSONValue?, _ port: JSONValue?) -> String? {
    guard let port = port?.integer, port > 0 else { return nil }
    let bound = address?.string ?? ""
    let host = ["", "0.0.0.0", "::"].contains(bound) ? "localhost" : bound
    return host.contains(":") ? "http://[\(host)]:\(port)" : "http://\(host):\(port)"
  }
}
