import Findings
import JSON

/// The host and mode of the engine, from `docker info` or `podman info`.
package struct EngineInfo: Equatable, Sendable {
  /// The name of the engine's machine.
  package var hostName: String?
  /// The version of the engine, as `docker version` gives it for the server.
  package var version: String?
  /// The folder with images, containers and volumes.
  package var dataFolder: String?
  /// Whether the engine runs in the virtual machine of Docker Desktop.
  package var isDesktop: Bool
  package var isRootless: Bool
  /// The engine's clock in RFC 3339; Podman does not give it.
  package var systemTime: String?

  /// Parses the JSON form; missing fields stay empty.
  package init(json bytes: [UInt8]) {
    let json = JSONValue(bytes) ?? .null
    hostName = json["Name"].text ?? json["host"]["hostname"].text
    version = json["ServerVersion"].text.flatMap { $0.isEmpty ? nil : $0 }
    systemTime = json["SystemTime"].text.flatMap { Timestamp(rfc3339: $0) == nil ? nil : $0 }
    dataFolder = json["DockerRootDir"].text ?? json["store"]["graphRoot"].text
    isDesktop = json["OperatingSystem"].text?.contains("Docker Desktop") == true
    isRootless =
      json["SecurityOptions"].texts.contains("name=rootless")
      || json["host"]["security"]["rootless"].flag
  }
}
