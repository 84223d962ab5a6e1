import Basics
import BuiltInPatterns

/// The paths that checks look at. All of them come from the engine or a product file, none from a log.
extension ContainerInspection {
  private static let maxCheckedMounts = 16

  /// Its volumes and bind mounts, without those that show the host's system to the container.
  package var checkedMounts: [ContainerMount] {
    let system = ["/proc", "/sys", "/dev", "/run", "/var/run"]
    let own = mounts.filter { mount in
      mount.destination.hasPrefix("/") && mount.source != "/"
        && !system.contains { mount.source.isWithin($0) }
    }
    return Array(own.sorted { $0.destination < $1.destination }.prefix(Self.maxCheckedMounts))
  }

  /// The folders that its product must write to and that lie inside a mount, each with that mount.
  package var writtenFoldersBelowMounts: [(path: String, mount: ContainerMount)] {
    ImageCatalog.builtIn.folders(ofImage: ownImage).filter(\.isWritten).compactMap { folder in
      guard let mount = mount(holding: folder.path), mount.destination != folder.path,
        mount.isWritable, mount.source.hasPrefix("/"), checkedMounts.contains(mount)
      else { return nil }
      return (folder.path, mount)
    }
  }

  /// Whether its product is a server that keeps its data in a mount.
  package func storesData(in mount: ContainerMount) -> Bool {
    let folders = ImageCatalog.builtIn.folders(ofImage: ownImage)
    return folders.contains { $0.isStore && $0.path.isWithin(mount.destination) }
  }

  /// Where it can write outside volumes and bind mounts: its root folder and each tmpfs.
  package var scratchPaths: [String] {
    let tmpfs = tmpfsPaths + mounts.filter { $0.type == "tmpfs" }.map(\.destination)
    return (hasReadOnlyRoot ? [] : ["/"])
      + tmpfs.filter { $0.hasPrefix("/") }.prefix(Self.maxCheckedMounts)
  }

  /// The file that it starts with; nil where the program is looked up in PATH.
  package var entrypointPath: String? {
    guard let program = (entrypoint + command).first, program.contains("/") else { return nil }
    return absolutePath(program)
  }

  /// Whether it ended with an error or could not be started.
  package var hasFailed: Bool {
    state.isRestarting || !state.isRunning && (state.exitCode != 0 || !state.error.isEmpty)
  }

  /// Whether it starts as root.
  package var isSetToRoot: Bool {
    ["0", "root"].contains(user.split(separator: ":").first ?? "root")
  }

  /// Whether its main process exists now.
  package var hasProcess: Bool { state.isRunning && !state.isRestarting }

  /// Resolves a path against the working directory.
  package func absolutePath(_ path: String) -> String {
    let whole = path.hasPrefix("/") ? path : workingDirectory + "/" + path
    return "/" + whole.split(separator: "/").filter { $0 != "." }.joined(separator: "/")
  }
}
