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
  /// The product in whose virtual machine the engine runs; nil if none is recognised.
  package var virtualMachine: VirtualMachine?
  /// The release of the kernel, as `uname -r` gives it.
  package var kernel: String?
  package var isPodman: Bool
  /// The memory of the engine's machine.
  package var memoryBytes: Int?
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
    let (system, name) = (json["OperatingSystem"].text ?? "", hostName ?? "")
    virtualMachine =
      [.desktop, .orbStack].first { system.contains($0.rawValue) }
      ?? (name == "colima" || name.hasPrefix("colima-") ? .colima : nil)
    kernel = json["KernelVersion"].text ?? json["host"]["kernel"].text
    isPodman = !json["host"].members.isEmpty
    memoryBytes = json["MemTotal"].integer ?? json["host"]["memTotal"].integer
    isRootless =
      json["SecurityOptions"].texts.contains("name=rootless")
      || json["host"]["security"]["rootless"].flag
  }
}

/// A product that runs the engine in a virtual machine on the user's computer.
package enum VirtualMachine: String, Codable, Sendable {
  case desktop = "Docker Desktop"
  case orbStack = "OrbStack"
  case colima = "Colima"
  case other = "the engine"
}
