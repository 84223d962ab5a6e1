package import Basics
package import StackModel
/// One thing that a repair does to a service.
///
/// Whether a repair is safe is decided on these values; shell text is only their printed form.
package struct ContainerOperation: Equatable, Sendable {
  /// The image that a new container gets.
  package enum Image: Sendable {
    /// The one that the engine has under the name; nothing is pulled or built.
    case same
    /// The one that the file names, which is pulled only if the engine lacks it.
    case named
    case built
    /// Pulled, or built, again.
    case newest
  }

  package enum Action: Equatable, Sendable {
    /// Applies the compose files to this service alone; forced, also if its settings are the same.
    case recreate(Image, isForced: Bool = false)
    /// Part of a command for the whole project, which recreates the service if its settings differ.
    case update
    /// Creates the missing containers of the service and its dependencies, and starts them.
    case create
    /// Builds the image of a service that has no container.
    case build
    case start, restart, stop, unpause
    /// Both apply to the path and to everything below it.
    case changeOwner(String, path: String), changeMode(String, path: String)
    /// Runs a program in the running container.
    case run([String])
    /// Saves a path as a tar file and compares the two.
    case copyOut(path: String, archive: String)
    /// Keeps a copy of a path, or of all files as a tar file; a new container does not get it.
    case keepCopy(path: String?, target: String)
    /// Copies a volume to the one that the edited file mounts at the path, compares, and recreates.
    case moveVolume(String, path: String)
    indirect case moveData(DataMove)
    /// Part of a command that works on the service's volumes from another container.
    case useVolumes
    /// Part of a command that checks the result of the repair.
    case verify

    /// These make a server read its files and resolve its upstreams again, and cut off no request.
    package static let reloadNginx: Action = .run(["nginx", "-s", "reload"])
    package static let reloadApache: Action = .run(["apachectl", "-k", "graceful"])
    package static let reloadHAProxy: Action = .run(["sh", "-c", "kill -USR2 1"])
  }

  package var action: Action
  @Indirect package var service: DeployedService
  /// Nil for a container that compose did not make.
  @Indirect package var invocation: ComposeInvocation?
  /// The engine's program in its printed command.
  package var client: String = "docker"
  /// Whether `fix --apply` takes the replicas one at a time, which no command of compose does.
  package var isRolling: Bool = false

  /// Whether the service's containers are replaced.
  package var recreates: Bool {
    switch action {
    case .recreate, .moveVolume: true
    default: false
    }
  }

  /// Whether the service's program ends, and loses what it holds in memory.
  package var endsProcess: Bool { recreates || action == .restart || action == .stop }

  /// Whether the service runs afterwards, started anew.
  package var starts: Bool { recreates || [.create, .start, .restart].contains(action) }

  /// The services that a start brings up; compose adds what the service depends on.
  package var startedIfDown: [String] {
    guard action == .start || action == .create else { return [] }
    return [service.service] + service.dependencies.subtracting(service.finishedJobs).sorted()
  }

  package var builds: Bool { action == .build || action == .recreate(.built) }

  package var reloads: Bool { [.reloadNginx, .reloadApache, .reloadHAProxy].contains(action) }

  package var keepsCopy: Bool { if case .keepCopy = action { true } else { false } }

  /// Whether the repair takes care of the service's data itself.
  package var savesData: Bool {
    switch action {
    case .copyOut, .moveVolume, .useVolumes: true
    default: false
    }
  }
}

extension Deployment {
  /// An operation on a service, with the compose options of that service's own container.
  package func operation(_ action: ContainerOperation.Action, on service: DeployedService)
    -> ContainerOperation
  {
    ContainerOperation(
      action: action, service: service,
      invocation: service.isComposed ? invocation(of: service) : nil, client: site.client)
  }

  package func operation(_ action: ContainerOperation.Action, on name: String) -> ContainerOperation
  {
    operation(action, on: self[name] ?? DeployedService(name))
  }
}
