import JSON

/// What `docker info` or `podman info` says about the machine and the mode of the engine.
package struct EngineInfo: Equatable, Sendable {
  /// The name of the engine's machine.
  package var hostName: String?
  /// The folder with images, containers and volumes.
  package var dataFolder: String?
  /// Whether the engine runs in the virtual machine of Docker Desktop.
  package var isDesktop: Bool
  package var isRootless: Bool

  /// Reads the JSON form; what it does not say stays empty.
  package init(json bytes: [UInt8]) {
    let json = JSONValue(bytes) ?? .null
    hostName = json["Name"].text ?? json["host"]["hostname"].text
    dataFolder = json["DockerRootDir"].text ?? json["store"]["graphRoot"].text
    isDesktop = json["OperatingSystem"].text?.contains("Docker Desktop") == true
    isRootless =
      json["SecurityOptions"].texts.contains("name=rootless")
      || json["host"]["security"]["rootless"].flag
  }
}
