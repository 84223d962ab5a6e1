package import ComposeFile
import Docker

/// The settings in which a new container would differ from the present one before any repair.
package struct PendingChanges: Sendable {
  /// One setting with its old and new value; nil where there is none.
  package struct Change: Equatable, Sendable {
    package var setting: String
    package var old: String?
    package var new: String?

    /// Whether a named volume is replaced by another.
    package var isOfVolume = false

    package init(_ setting: String, old: String?, new: String?) {
      (self.setting, self.old, self.new) = (setting, old, new)
    }
  }

  package let service: String
  package var changes: [Change] = []
  /// A warning if the new container would run an older image on the data of the present one.
  package private(set) var downgrade: String?

  /// Compares a container with the project that compose would make it from.
  package init(of container: RunningContainer, in project: ComposeProject) {
    service = container.service
    guard let written = project[service: service] else { return }
    let arguments = Array(container.command.dropFirst(container.entrypoint.count))
    let isNamed = !container.image.isEmpty && !container.image.hasPrefix("sha256:")
    let observed = ObservedService(
      service: service, image: isNamed ? container.image : nil,
      command: arguments.isEmpty ? nil : arguments, mounts: container.mounts)
    changes = project.differences(from: [observed]).map { difference in
      let setting = difference.path.replacing("volumes.", with: "mount at ")
      var change = Change(setting, old: difference.observed, new: difference.written)
      if let mount = written.volumes.first(where: { "volumes.\($0.target)" == difference.path }),
        mount.kind == .volume
      {
        change.isOfVolume = true
        let name = mount.source.flatMap { project.root[path: ["volumes", $0, "name"]]?.text }
        if let name { change.new = "\(name):\(mount.target)" + (mount.isReadOnly ? ":ro" : "") }
      }
      return change
    }
    changes += Self.variables(written, container) + Self.process(written, container)
    changes += Self.removedMounts(written, container) + Self.ports(written, container)
    downgrade = written.image.flatMap { Self.downgrade(of: container, to: $0.value) }
  }

  private static func downgrade(of container: RunningContainer, to image: String) -> String? {
    let change = ImageChange(from: container.image, to: image)
    let hasData = container.mounts?.contains { !$0.isReadOnly && $0.kind != "tmpfs" } ?? true
    guard change != .other, hasData else { return nil }
    return "\(image) \(change == .older ? "is" : "may be") older than \(container.image), and may "
      + "refuse or damage data that the newer version wrote. Back up the volumes first, or keep "
      + "the present image."
  }

  private static func variables(_ written: ComposeService, _ container: RunningContainer)
    -> [Change]
  {
    guard !container.environment.isEmpty else { return [] }
    let wanted: [(name: String, value: String?)] =
      written.environment.map { ($0.name, $0.value) }
      + written.unsetPassThroughs.map { ($0.value, nil) }
    return wanted.filter { container.environment[$0.name] != $0.value }.map {
      Change($0.name, old: container.environment[$0.name], new: $0.value)
    }
  }

  private static func process(_ written: ComposeService, _ container: RunningContainer)
    -> [Change]
  {
    let entrypoint = container.entrypoint.joined(separator: " ")
    return [
      Change(
        "entrypoint", old: entrypoint.isEmpty ? nil : entrypoint,
        new: written.entrypoint?.value.joined(separator: " ")),
      Change("user", old: container.user, new: written.user?.value),
      Change("working_dir", old: container.workingDirectory, new: written.workingDirectory?.value),
    ].filter { $0.old != nil && $0.new != nil && $0.old != $0.new }
  }

  /// The folders and named volumes that the files no longer mount.
  private static func removedMounts(
    _ written: ComposeService, _ container: RunningContainer
  )
    -> [Change]
  {
    // Compose mounts these too, at paths that the service need not spell out.
    let hasOthers = ["secrets", "configs", "volumes_from"].contains { written.node[$0] != nil }
    return (hasOthers ? [] : container.mounts ?? []).filter { mount in
      let isAnonymous = mount.source.count == 64 && mount.source.allSatisfy(\.isHexDigit)
      return mount.kind != "tmpfs" && !isAnonymous && written.mount(holding: mount.target) == nil
    }.map { Change("mount at \($0.target)", old: $0.source, new: nil) }
  }

  private static func ports(_ written: ComposeService, _ container: RunningContainer)
    -> [Change]
  {
    // How the engine lists a range differs between releases.
    guard let old = container.ports.map(Set.init),
      written.ports.allSatisfy({ $0.target.count == 1 && $0.published?.count ?? 1 == 1 })
    else { return [] }
    let new = Set(
      written.ports.map { port in
        RunningContainer.port(
          address: port.hostAddress ?? "",
          published: port.published.map { "\($0.lowerBound)" } ?? "",
          target: "\(port.target.lowerBound)/\(port.networkProtocol)")
      })
    func text(_ ports: Set<String>) -> String? {
      ports.isEmpty ? nil : ports.sorted().joined(separator: " ")
    }
    return old == new ? [] : [Change("set of ports", old: text(old), new: text(new))]
  }
}
