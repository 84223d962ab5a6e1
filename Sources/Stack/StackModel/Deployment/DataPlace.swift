/// Where a container keeps one folder, and so whether a new container would have its files.
///
/// Reports and the guards of repairs all ask this type. They differ only in where their facts come
/// from: saved evidence and compose files, or the engine and a look into the container.
package struct DataPlace: Sendable {
  /// What holds the files.
  package enum Storage: Sendable {
    /// The container's writable layer, which is deleted with the container.
    case containerLayer
    /// Memory, which each stop empties.
    case tmpfs
    case volume
    case hostFolder

    /// Whether the files still exist after the container is removed.
    package var outlivesContainer: Bool { self == .volume || self == .hostFolder }
  }

  /// A mount of an existing container, or of one that compose would make.
  package struct Mount: Sendable {
    package let storage: Storage
    /// The engine's name of the volume, or the folder on the host; nil where a file names none.
    package let source: String?
    /// The path in the container.
    package let target: String
    /// Whether it may be only a part of its volume.
    package let mayBeSubpath: Bool

    package init(_ storage: Storage, source: String?, at target: String, mayBeSubpath: Bool = false)
    {
      (self.storage, self.source) = (storage, source)
      (self.target, self.mayBeSubpath) = (target, mayBeSubpath)
    }
  }

  /// What happens to the files when another container replaces this one.
  package enum Fate: Sendable {
    case kept
    /// They are in memory, so the stop deletes them.
    case deletedAtStop
    /// They are in the writable layer.
    case deletedWithContainer
    /// They stay on their volume or host folder, where the new container does not look.
    case leftBehind
  }

  /// The folder in the container.
  package let path: String
  /// The innermost mount that holds it.
  package let mount: Mount?

  package var storage: Storage { mount?.storage ?? .containerLayer }

  /// Of two mounts at one path, the first counts.
  package init(of path: String, among mounts: [Mount]) {
    let parts = Self.parts(of: path)
    let holders = mounts.filter { mount in
      let target = Self.parts(of: mount.target)
      return !target.isEmpty && parts.starts(with: target)
    }
    self.path = path
    mount = holders.max { first, second in
      Self.parts(of: first.target).count < Self.parts(of: second.target).count
    }
  }

  /// What happens to the files if the next container keeps its data at `next`.
  ///
  /// - Parameters:
  ///   - next: The data folder of the new container.
  ///   - isSeenInMemory: Whether a look into the container has found a tmpfs that no mount shows,
  ///     such as `/dev/shm` or a volume of that type.
  /// - Returns: `kept` only if the new container finds the same files.
  package func fate(in next: DataPlace, isSeenInMemory: Bool = false) -> Fate {
    if isSeenInMemory { return .deletedAtStop }
    switch storage {
    case .tmpfs: return .deletedAtStop
    case .containerLayer: return .deletedWithContainer
    case .volume, .hostFolder: return isSameFolder(as: next) ? .kept : .leftBehind
    }
  }

  /// Whether `next` is the same folder of the same volume or host folder, at any path.
  package func isSameFolder(as next: DataPlace) -> Bool {
    guard let old = mount, let new = next.mount, folderOnMount == next.folderOnMount else {
      return false
    }
    let isSameTarget = Self.parts(of: old.target) == Self.parts(of: new.target)
    guard isSameTarget || !old.mayBeSubpath && !new.mayBeSubpath else { return false }
    // Compose passes a volume on to a mount without a source, at the same path.
    guard let source = new.source else {
      return old.storage == .volume && new.storage == .volume && isSameTarget
    }
    return old.source == source
  }

  private var folderOnMount: [Substring] {
    Array(Self.parts(of: path).dropFirst(Self.parts(of: mount?.target ?? "").count))
  }

  private static func parts(of path: String) -> [Substring] {
    Array(path.split(separator: "/").drop { part in part == "." })
  }
}
