import ComposeFile
package import Docker

extension ContainerInspection {
  /// Where the container keeps a folder.
  package func place(of path: String) -> DataPlace {
    let listed = mounts.map { mount in
      DataPlace.Mount(mount.storage, source: mount.identity, at: mount.destination)
    }
    // The engine lists no tmpfs of the short form among the mounts.
    let inMemory = tmpfsPaths.map { target in DataPlace.Mount(.tmpfs, source: nil, at: target) }
    return DataPlace(of: path, among: listed + inMemory)
  }
}

extension ComposeProject {
  /// Where a new container of a service would keep the data that `container` has at `present`.
  func place(
    after present: DataPlace, of container: ContainerInspection, _ written: ComposeService
  ) -> DataPlace {
    let holder = container.mounts.first { mount in mount.destination == present.mount?.target }
    let hasSubpath =
      written.node["volumes"]?.items.contains { item in item["volume"]?["subpath"] != nil } == true
    let mounts = written.volumes.map { mount in
      DataPlace.Mount(
        mount.storage, source: source(of: mount, after: holder), at: mount.target,
        mayBeSubpath: hasSubpath)
    }
    // An anonymous volume that the files lack is taken to be one that the image declares.
    let declared = container.mounts.filter(\.isAnonymous).map { mount in
      DataPlace.Mount(.volume, source: nil, at: mount.destination)
    }
    return DataPlace(of: written.dataPath ?? present.path, among: mounts + declared)
  }

  /// The engine's name for the source of a written mount, if that is `holder`; else the written one.
  private func source(of mount: VolumeMount, after holder: ContainerMount?) -> String? {
    guard mount.kind != .tmpfs, let name = mount.source else { return nil }
    let source = volumes.first { volume in volume.name == name }?.givenName ?? name
    // The sources of other kinds cannot be compared, so only an unchanged path speaks for them.
    let isComparable = [.volume, .bind].contains(mount.kind) || mount.target == holder?.destination
    guard let holder, isComparable, holder.fits(mount.kind, source) else { return source }
    return holder.identity
  }
}

extension ContainerMount {
  fileprivate var storage: DataPlace.Storage {
    type == "tmpfs" ? .tmpfs : type == "volume" ? .volume : .hostFolder
  }

  /// Whether it can be a written mount; the volume `data` becomes `stack_data`.
  func fits(_ kind: VolumeMount.Kind, _ written: String?) -> Bool {
    guard let written else { return type == "volume" }
    switch kind {
    case .volume: return type == "volume" && ("_" + identity).hasSuffix("_" + written)
    // Without its label, Docker Desktop gives only a hash of a source in WSL.
    case .bind where source.contains("/docker-desktop-bind-mounts/"): return true
    case .bind: return type == "bind" && identity.hasSuffix(written.drop { $0 == "." || $0 == "~" })
    case .tmpfs, .npipe, .cluster, .image, .anonymous: return true
    }
  }
}

extension VolumeMount {
  fileprivate var storage: DataPlace.Storage {
    switch kind {
    case .tmpfs: .tmpfs
    case .volume, .anonymous, .cluster, .image: .volume
    case .bind, .npipe: .hostFolder
    }
  }
}
