package import Basics

/// One service as compose would run it; nil or empty is "not written".
package struct ComposeService: Sendable {
  package var name: String
  /// The whole resolved service, for settings that have no field here.
  @Indirect package var node: ComposeNode

  package var image: Sourced<String>?
  @Indirect package var build: ComposeBuild?
  package var platform: Sourced<String>?
  /// A string is split like a shell does; an empty list clears that of the image.
  package var command: Sourced<[String]>?
  package var entrypoint: Sourced<[String]>?
  package var workingDirectory: Sourced<String>?
  package var user: Sourced<String>?
  package var containerName: Sourced<String>?
  package var hostname: Sourced<String>?
  package var restart: Sourced<String>?
  package var stopGracePeriod: Sourced<Duration>?
  package var stopSignal: Sourced<String>?

  /// What the container gets: `env_file` < `environment`, interpolated; sorted as written.
  package var environment: [EnvironmentVariable] = []
  package var environmentFiles: [EnvironmentFile] = []
  /// The files that it names under `label_file`.
  package var labelFiles: [EnvironmentFile] = []
  /// Variables written without a value that the shell does not set either: the container has none.
  package var unsetPassThroughs: [Sourced<String>] = []

  package var ports: [PortMapping] = []
  package var exposed: [Sourced<String>] = []
  package var networks: [NetworkAttachment] = []
  package var networkMode: Sourced<NetworkMode>?
  package var links: [Sourced<String>] = []
  /// `name` to address.
  package var extraHosts: [(name: String, address: Sourced<String>)] = []

  package var volumes: [VolumeMount] = []
  package var secrets: [FileGrant] = []
  package var configs: [FileGrant] = []

  package var dependencies: [ServiceDependency] = []
  @Indirect package var healthcheck: Healthcheck?
  /// Services without the profile are inactive; empty: always active.
  package var profiles: [Sourced<String>] = []
  /// Whether no profile is needed or one of them is active.
  package var isActive = true
  @Indirect package var logging: ServiceLogging?

  /// Bytes; from `mem_limit` or `deploy.resources.limits.memory`.
  package var memoryLimit: Sourced<Int>?
  /// Bytes; from `mem_reservation` or `deploy.resources.reservations.memory`.
  package var memoryReservation: Sourced<Int>?
  /// Bytes of memory and swap together; -1 is unlimited.
  package var memorySwapLimit: Sourced<Int>?
  /// Cores; from `cpus` or `deploy.resources.limits.cpus`.
  package var cpuLimit: Sourced<Double>?
  package var processLimit: Sourced<Int>?
  /// Bytes of `/dev/shm`; the engine's default is 64 MiB.
  package var sharedMemory: Sourced<Int>?
  package var ulimits: [Ulimit] = []
  /// `deploy.replicas` or `scale`.
  package var replicas: Sourced<Int>?

  package var addedCapabilities: [Sourced<String>] = []
  package var droppedCapabilities: [Sourced<String>] = []
  /// Kernel settings by name.
  package var sysctls: [String: Sourced<String>] = [:]
  package var isReadOnly: Sourced<Bool>?
  package var isPrivileged: Sourced<Bool>?

  /// The location of the service's key.
  package var origin: SettingOrigin { node.origin }

  /// The words of the entrypoint and the command, as far as the file sets them.
  package var commandWords: [String] { (entrypoint?.value ?? []) + (command?.value ?? []) }

  /// The value of an environment variable that the container gets; nil when it has none.
  package subscript(environment name: String) -> EnvironmentVariable? {
    environment.first { $0.name == name }
  }

  /// The mount that holds a path of the container: the one with the longest target above it.
  package func mount(holding path: String) -> VolumeMount? {
    volumes.filter { mount in
      let target = mount.target.hasSuffix("/") ? String(mount.target.dropLast()) : mount.target
      return mount.target == "/" || path.isWithin(target)
    }.max { $0.target.count < $1.target.count }
  }

  /// The project file that a bind mount puts at a path of the container.
  package func projectFile(mountedAt path: String) -> String? {
    guard let mount = mount(holding: path), mount.kind == .bind, let source = mount.source,
      !source.hasPrefix("/"), !source.hasPrefix("~")
    else { return nil }
    return ProjectPath.joined("", source + "/" + path.dropFirst(mount.target.count))
  }
}
