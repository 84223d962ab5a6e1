package import ComposeFile
package import Docker

/// A container as the engine describes it.
package struct RunningContainer: Sendable {
  package var service: String
  package var image = ""
  /// The entrypoint with its arguments.
  package var command: [String] = []
  package var entrypoint: [String] = []
  package var user: String?
  package var mounts: [ObservedService.Mount]?
  /// Its published ports, each as `port(address:published:target:)` writes it.
  package var ports: [String]?
  /// The folder in which its product keeps data, if nothing is mounted that could hold it.
  package var unmountedData: String?
  package var environment: [String: String] = [:]
  package var workingDirectory: String?
  /// The names of its volumes, by the path that they are mounted at.
  package var volumes: [String: String] = [:]
  /// Whether it was never started, or has ended with an error.
  package var isDown = false

  package init(service: String) {
    self.service = service
  }

  /// A port mapping in one spelling: `127.0.0.1:8080:80/tcp`, or `:80/tcp` for any host port.
  package static func port(address: String, published: String, target: String) -> String {
    (["", "0.0.0.0"].contains(address) ? "" : address + ":")
      + "\(published == "0" ? "" : published):\(target)"
  }
}

extension RunningContainer {
  /// Takes what remedies need from the engine's description of a container.
  package init(_ inspection: ContainerInspection, written: ComposeService?) {
    self.init(service: inspection.service)
    image = inspection.image
    entrypoint = inspection.entrypoint
    command = inspection.entrypoint + inspection.command
    environment = Dictionary(inspection.assignments) { $1 }
    user = inspection.user
    workingDirectory = inspection.workingDirectory.isEmpty ? nil : inspection.workingDirectory
    for mount in inspection.mounts { volumes[mount.destination] = mount.name }
    mounts = inspection.mounts.map {
      ObservedService.Mount(
        kind: $0.type, source: $0.identity, target: $0.destination, isReadOnly: !$0.isWritable)
    }
    ports = inspection.publishedPorts.map {
      Self.port(address: $0.hostAddress, published: $0.hostPort, target: $0.containerPort)
    }
    if let data = DataLocation(written, inspection), !data.hasDeclaredVolume,
      inspection.mount(holding: data.path) == nil, !inspection.mounts.contains(where: \.isWritable)
    {
      unmountedData = data.path
    }
    let state = inspection.state
    isDown = state.status == "created" || state.status == "exited" && state.exitCode != 0
  }
}
