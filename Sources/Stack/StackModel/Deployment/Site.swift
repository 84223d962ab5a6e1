import Basics
package import Docker

/// Where a stack runs: which engine and where, whether its files are here, and who deploys it.
///
/// The collector finds it and a bundle keeps it. The default is Compose with a local Docker engine.
package struct Site: Codable, Equatable, Sendable {
  /// What creates the containers, and so where their settings are changed.
  package enum Deployer: String, Codable, Sendable {
    case compose, podmanCompose, portainer, unraid
    /// `docker run` or `podman run`.
    case run
  }

  package var isPodman: Bool = false
  /// Whether mounted files, ports and disks are those of another computer.
  package var isRemote: Bool = false
  package var virtualMachine: VirtualMachine?
  /// The memory of the engine's machine.
  package var memoryBytes: Int?
  /// Whether WSL provides the engine's machine, with or without Desktop; nil if that is unknown.
  package var isWSL: Bool?
  /// Whether the user's commands run on macOS.
  package var isMac: Bool = false

  package var deployer: Deployer = .compose
  /// The folder from which the project was deployed, by its labels.
  package var deployedFolder: String?
  /// False where the containers alone describe the stack.
  package var hasFiles: Bool = true
  /// The project files that exist, and that the user has no permission to read.
  package var deniedFiles: [String] = []
  /// Without files: the sources of the bind mounts that are read as settings.
  package var mountedSettings: [String] = []
  /// Without files: the networks that also have containers of other projects.
  package var sharedNetworks: [String] = []

  /// What the containers and the engine say about the site.
  package init(_ containers: [ContainerInspection] = [], engine: EngineInfo? = nil) {
    let invocation = ProjectLabels(containers).invocation
    deployedFolder = invocation.flatMap { $0.folder.isEmpty ? nil : $0.folder }
    if invocation?.program == .podman {
      deployer = .podmanCompose
    } else if deployedFolder?.hasPrefix("/data/compose/") == true {
      deployer = .portainer
    } else if invocation == nil, let first = containers.first {
      deployer = first.labels["net.unraid.docker.managed"] == nil ? .run : .unraid
    }
    isPodman = engine?.isPodman == true || deployer == .podmanCompose
    (virtualMachine, memoryBytes) = (engine?.virtualMachine, engine?.memoryBytes)
    isWSL = engine?.kernel?.contains("microsoft-standard")
  }

  /// Whether the engine sees the project folder of this machine; Colima shares the home folder only.
  package var sharesProjectFolder: Bool {
    let isInHome = ["/Users/", "/home/"].contains { deployedFolder?.hasPrefix($0) != false }
    return !isRemote && (virtualMachine != .colima || isInHome)
  }

  /// Whether some kind of Compose creates the containers, even if its files are not here.
  package var usesCompose: Bool { ![.run, .unraid].contains(deployer) }

  /// The engine's program, as the user types it.
  package var client: String { isPodman ? "podman" : "docker" }

  /// The innermost folder around the mounted settings; it stands in for the project folder.
  package var settingsFolder: String? {
    let folders = mountedSettings.map { Array($0.split(separator: "/").dropLast()) }
    guard let first = folders.first else { return nil }
    let common = folders.reduce(first) { zip($0, $1).prefix { $0 == $1 }.map(\.0) }
    return "/" + common.joined(separator: "/")
  }

  /// Where the user changes the settings of a stack without files.
  package var settingsPlace: String {
    switch deployer {
    case .run: "the container's \(client) run command"
    case .unraid: "the container's template in Unraid"
    case .portainer: "the stack's editor in Portainer"
    case .compose, .podmanCompose:
      "the stack's files" + (deployedFolder.map { " in \($0)" } ?? "")
        + (isRemote ? " on the server" : deniedFiles.isEmpty ? ", or in its manager" : "")
    }
  }

  /// Why the compose files were not read; nil if the containers were made without any.
  package var reasonWithoutFiles: String? {
    guard deniedFiles.isEmpty else {
      return
        "you have no permission to read \(deniedFiles.listed(max: 2)) (ask its owner, or use sudo)"
    }
    return deployedFolder.map { "the compose files of \($0) cannot be read on this machine" }
  }
}
