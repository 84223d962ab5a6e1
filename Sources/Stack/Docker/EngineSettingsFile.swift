import JSON

/// The file in which the engine keeps the settings of a container, beside its log.
package enum EngineSettingsFile {
  /// Its name in the container's folder (moby `daemon/container/container.go`, `configFileName`).
  package static let name = "config.v2.json"

  /// The file beside it that holds `HostConfig`.
  package static let hostName = "hostconfig.json"

  package static let maxBytes = 1 << 20

  /// The compose service of the container, or else its name.
  ///
  /// - Returns: Nil where the bytes are no such file.
  package static func container(json bytes: [UInt8]) -> String? {
    guard bytes.count <= maxBytes, let settings = JSONValue(bytes) else { return nil }
    let service = settings["Config"]["Labels"]["com.docker.compose.service"].text
    let name = settings["Name"].text.map { String($0.drop { $0 == "/" }) }
    return [service, name].compactMap { $0 }.first { !$0.isEmpty }
  }

  /// The container as `docker inspect` describes it, which puts the two files together.
  package static func inspection(json bytes: [UInt8], host: [UInt8]) -> ContainerInspection? {
    guard var members = JSONValue(bytes)?.members, let host = JSONValue(host) else { return nil }
    let mounts = (members["MountPoints"]?.members ?? [:]).sorted { $0.key < $1.key }
    members["Mounts"] = .array(mounts.map(\.value))
    members["Id"] = members["ID"]
    members["HostConfig"] = host
    return ContainerInspection(json: .object(members))
  }
}
