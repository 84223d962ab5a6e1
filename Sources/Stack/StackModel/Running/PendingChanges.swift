import Basics
package import ComposeFile
package import Docker

/// The settings in which a new container would differ from the present one before any repair.
package struct PendingChanges: Sendable {
  /// One setting with its old and new value; nil where there is none.
  package struct Change: Equatable, Sendable {
    /// The setting below the service: `image`, `environment.RAFT_JOIN`, `volumes./data`.
    package var path: String
    package var old: String?
    package var new: String?
    /// The line that proves the new value, whichever shell started the container.
    var origin: SettingOrigin?
    /// Whether a named volume is replaced by another.
    package var replacesVolume = false

    package init(_ path: String, old: String?, new: String?, at origin: SettingOrigin? = nil) {
      (self.path, self.old, self.new, self.origin) = (path, old, new, origin)
    }

    /// The setting as a sentence names it.
    package var setting: String {
      String(path.trimmingPrefix("environment.")).replacing("volumes./", with: "mount at /")
    }
  }

  package let service: String
  package var changes: [Change] = []
  /// A warning if the new container would run an older image on the data of the present one.
  package private(set) var downgrade: String?
  /// The data folder of a known server, and what a new container would do to its files.
  package private(set) var data: (place: DataPlace, fate: DataPlace.Fate)?
  private let container: ContainerInspection

  /// Compares a container with the project that compose would make it from.
  ///
  /// Variables that only the container has are ignored, since the image may set them.
  package init(of container: ContainerInspection, in project: ComposeProject) {
    (service, self.container) = (container.service, container)
    guard let written = project[service: service] else { return }
    changes = variables(written) + image(written) + process(written)
    changes += mounts(written, project) + removedMounts(written) + ports(written)
    downgrade = written.image.flatMap { downgrade(to: $0.value) }
    guard let path = DataLocation(written, container)?.path else { return }
    let present = container.place(of: path)
    let next = project.place(after: present, of: container, written)
    data = (present, present.fate(in: next))
    guard data?.fate == .kept, present.storage == .volume, written.dataPath != path,
      let moved = changes.firstIndex(where: {
        $0.path == "volumes.\(written.dataMount?.target ?? "")"
      })
    else { return }
    // The volume with the data has only moved to another path.
    changes[moved].replacesVolume = changes[moved].old != nil
  }

  /// The data folder, if it has files on a mount that a new container would start without.
  package var dataLeftBehind: String? {
    let isInMemory = data?.fate == .deletedAtStop && container.state.isRunning
    return data?.fate == .leftBehind || isInMemory ? data?.place.path : nil
  }

  private func image(_ written: ComposeService) -> [Change] {
    func fullName(_ image: String) -> String {
      // Podman puts `localhost/` before the name of an image that no registry gave.
      let name = String(
        image.trimmingPrefix("localhost/").trimmingPrefix("docker.io/").trimmingPrefix("library/"))
      return name.lastPathPart?.contains(":") == true ? name : name + ":latest"
    }
    guard let image = written.image, !container.image.isEmpty,
      !container.image.hasPrefix("sha256:"), fullName(image.value) != fullName(container.image)
    else { return [] }
    return [Change("image", old: container.image, new: image.value, at: image.origin)]
  }

  private func downgrade(to image: String) -> String? {
    let change = ImageChange(
      from: String(container.image.trimmingPrefix("localhost/")),
      to: String(image.trimmingPrefix("localhost/")))
    let hasData = container.mounts.contains { $0.isWritable && $0.type != "tmpfs" }
    guard change != .other, hasData else { return nil }
    return "\(image) \(change == .older ? "is" : "may be") older than \(container.image), and may "
      + "refuse or damage data that the newer version wrote. Back up the volumes first, or keep "
      + "the present image."
  }

  private func variables(_ written: ComposeService) -> [Change] {
    let present = Dictionary(container.assignments) { $1 }
    guard !present.isEmpty else { return [] }
    let set = written.environment.map { variable in
      let isInFiles = variable.origin.kind != .shell && variable.unsetVariables.isEmpty
      return Change(
        "environment.\(variable.name)", old: present[variable.name], new: variable.value,
        at: isInFiles ? variable.origin : nil)
    }
    let unset = written.unsetPassThroughs.map {
      Change("environment.\($0.value)", old: present[$0.value], new: nil)
    }
    return (set + unset).filter { $0.old != $0.new }
  }

  private func process(_ written: ComposeService) -> [Change] {
    func change(_ path: String, _ old: [String], _ new: [String]?, at origin: SettingOrigin? = nil)
      -> Change?
    {
      guard let new, !old.isEmpty, old != new else { return nil }
      return Change(
        path, old: old.joined(separator: " "), new: new.joined(separator: " "), at: origin)
    }
    let folder = [container.workingDirectory].filter { !$0.isEmpty }
    return [
      change("command", container.command, written.command?.value, at: written.command?.origin),
      change("entrypoint", container.entrypoint, written.entrypoint?.value),
      change("user", [container.user], written.user.map { [$0.value] }),
      change("working_dir", folder, written.workingDirectory.map { [$0.value] }),
    ].compactMap { $0 }
  }

  private func mounts(_ written: ComposeService, _ project: ComposeProject) -> [Change] {
    func text(_ source: String?, _ target: String, isReadOnly: Bool) -> String {
      [source, target, isReadOnly ? "ro" : nil].compactMap { $0 }.joined(separator: ":")
    }
    // The engine lists no tmpfs of the short form among the mounts.
    return written.volumes.filter { $0.kind != .tmpfs }.compactMap { mount in
      let source = project.volumes.first { $0.name == mount.source }?.givenName ?? mount.source
      let found = container.mounts.first {
        $0.destination.split(separator: "/") == mount.target.split(separator: "/")
      }
      if let found, found.isWritable != mount.isReadOnly, found.fits(mount.kind, source) {
        return nil
      }
      var change = Change(
        "volumes.\(mount.target)",
        old: found.map { text($0.identity, $0.destination, isReadOnly: !$0.isWritable) },
        new: text(source, mount.target, isReadOnly: mount.isReadOnly), at: mount.origin)
      change.replacesVolume = mount.kind == .volume
      return change
    }
  }

  /// The folders and named volumes that the files no longer mount.
  private func removedMounts(_ written: ComposeService) -> [Change] {
    // Compose mounts these too, at paths that the service need not spell out.
    let hasOthers = ["secrets", "configs", "volumes_from"].contains { written.node[$0] != nil }
    return (hasOthers ? [] : container.mounts).filter { mount in
      mount.type != "tmpfs" && !mount.isAnonymous
        && written.mount(holding: mount.destination) == nil
    }.map { Change("volumes.\($0.destination)", old: $0.identity, new: nil) }
  }

  private func ports(_ written: ComposeService) -> [Change] {
    // How the engine lists a range differs between releases.
    guard written.ports.allSatisfy({ $0.target.count == 1 && $0.published?.count ?? 1 == 1 })
    else { return [] }
    let wanted = written.ports.map { port in
      PublishedPort(
        containerPort: "\(port.target.lowerBound)/\(port.networkProtocol)",
        hostAddress: port.hostAddress ?? "", hostPort: "\(port.published?.lowerBound ?? 0)")
    }
    func text(_ ports: [PublishedPort]) -> String? {
      ports.isEmpty ? nil : Set(ports.map(\.mapping)).sorted().joined(separator: " ")
    }
    let change = Change("ports", old: text(container.publishedPorts), new: text(wanted))
    return change.old == change.new ? [] : [change]
  }
}

extension PublishedPort {
  /// One spelling: `127.0.0.1:8080:80/tcp`, or `:80/tcp` for any host port.
  fileprivate var mapping: String {
    (["", "0.0.0.0"].contains(hostAddress) ? "" : hostAddress + ":")
      + "\(hostPort == "0" ? "" : hostPort):\(containerPort)"
  }
}
