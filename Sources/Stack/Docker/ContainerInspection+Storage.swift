import Basics

extension ContainerInspection {
  /// What holds a path of a container, and so how long the files there last.
  package enum Storage: Sendable {
    /// The container's writable layer, which is deleted with the container.
    case containerLayer
    /// Memory, which each stop empties.
    case tmpfs
    /// A volume without a name, which a new mount at its path replaces.
    case anonymousVolume
    /// A named volume or a host folder.
    case persistent

    /// Whether the files still exist after the container is removed.
    package var outlivesContainer: Bool { self == .anonymousVolume || self == .persistent }
  }

  /// The storage of a path, which the innermost mount decides.
  package func storage(of path: String) -> Storage {
    let holder = mount(holding: path)
    let depth = holder?.destination.utf8.count ?? 0
    // The engine lists no tmpfs of the short form among the mounts.
    let isInMemory = tmpfsPaths.contains { tmpfs in
      path.isWithin(tmpfs) && tmpfs.utf8.count > depth
    }
    if isInMemory || holder?.type == "tmpfs" { return .tmpfs }
    guard let holder else { return .containerLayer }
    return holder.isAnonymous ? .anonymousVolume : .persistent
  }
}
