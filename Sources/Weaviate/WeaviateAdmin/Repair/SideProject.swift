import JSON
import Weaviate

/// A compose project that is changed so that `compose run` works beside a node.
///
/// As it is, `run` gets new anonymous volumes, asks for the node's fixed address, and with the
/// node's `hostname` takes requests that are meant for the node.
enum SideProject {
  private static let addresses: [String] = ["ipv4_address", "ipv6_address", "mac_address"]

  /// Whether `compose run` of a service may lack the data or collide with the node.
  static func isNeeded(for service: JSONValue, dataPath: String) -> Bool {
    if service["hostname"] != nil { return true }
    let networks = (service["networks"]?.members ?? [:]).values
    if networks.contains(where: { network in addresses.contains { network[$0] != nil } }) {
      return true
    }
    let covering: [JSONValue] = (service["volumes"]?.elements ?? []).filter {
      contains($0["target"]?.string ?? "", dataPath)
    }
    return covering.isEmpty || covering.contains { $0["source"] == nil }
  }

  /// Whether a path is a folder or lies below it; the image's working folder is `/`.
  static func contains(_ folder: String, _ path: String) -> Bool {
    let outer = folder.split(separator: "/")
    return !outer.isEmpty && path.split(separator: "/").drop { $0 == "." }.starts(with: outer)
  }

  /// The project without the service's addresses, and with the anonymous volumes of its container.
  ///
  /// `mounts` are those of `docker inspect`. All services stay, so that none counts as an orphan.
  static func changing(_ name: String, in config: JSONValue, mounts: [JSONValue]) -> JSONValue {
    var project = config.members
    var services = project["services"]?.members ?? [:]
    var service = services[name]?.members ?? [:]
    var volumes = project["volumes"]?.members ?? [:]
    var listed: [JSONValue] = service["volumes"]?.elements ?? []
    for mount in mounts where mount["Type"]?.string == "volume" {
      guard let volume = mount["Name"]?.string, let target = mount["Destination"] else { continue }
      let external: JSONValue = .object(["name": .string(volume), "external": .bool(true)])
      let declared: JSONValue? = listed.first { $0["target"] == target }
      if let source = declared?["source"]?.string {
        if volumes[source]?["name"]?.string == volume { volumes[source] = external }
      } else if declared != nil || volume.count == 64 && volume.allSatisfy(\.isHexDigit) {
        volumes[volume] = external
        listed.removeAll { $0["target"] == target }
        listed.append(
          .object(["type": .string("volume"), "source": .string(volume), "target": target]))
      }
    }
    service["volumes"] = .array(listed)
    (service["mac_address"], service["hostname"]) = (nil, nil)
    service["networks"] = service["networks"].map { networks in
      .object(
        networks.members.mapValues { .object($0.members.filter { !addresses.contains($0.key) }) })
    }
    services[name] = .object(service)
    project["services"] = .object(services)
    project["volumes"] = .object(volumes)
    return .object(project)
  }
}

extension ClusterRepair {
  /// Calls `compose run` for a node, with its volumes and without its fixed addresses.
  @discardableResult
  func composeRun(
    _ node: RepairNode, _ flags: [String], _ command: [String] = [], input: String? = nil
  ) throws -> String {
    let run: [String] = ["run"] + noPull + ["--no-deps"] + flags + [node.service] + command
    let service: JSONValue = config["services"]?[node.service] ?? .null
    guard SideProject.isNeeded(for: service, dataPath: node.dataPath),
      let mounts = try inspection(of: node)?["Mounts"]?.elements
    else { return try docker(["compose"] + options.compose + run, input: input) }
    let file = ".logtriage-project.json"
    defer { host.remove(file) }
    try host.write(SideProject.changing(node.service, in: config, mounts: mounts).line, to: file)
    let mode: [String] = options.compose.filter { $0 == "--compatibility" }
    let start: [String] = ["compose", "-p", project, "-f", file] + mode
    return try docker(start + run, input: input)
  }
}
