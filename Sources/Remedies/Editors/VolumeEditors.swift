import ComposeChecks
import ComposeFile
import Diagnosis
import Findings

/// Corrects the source of a bind mount that is missing or empty: `./site.yml` for `./site.yaml`.
enum MountSourceEditor: Editor {
  static func proposal(for fault: Fault) -> Proposal? {
    guard fault.isOf(.fileMissing, .startCommandBroken, .settingInvalid) else { return nil }
    let reported = fault.findings.filter { $0.kind != .compose }
      .flatMap { $0.samples.map(\.text) + $0.values.values.joined() }
    for service in fault.services {
      for mount in service.volumes where reported.contains(where: { $0.contains(mount.target) }) {
        guard let (wrong, right) = fault.text.intendedSource(of: mount),
          right.allSatisfy({ $0.isLetter || $0.isNumber || "/._-".contains($0) })
        else { continue }
        let changed = fault.text.lines(of: service).filter { $0.key == "volumes" }
          .compactMap { line -> SettingLine? in
            let range = line.ranges(of: "./" + wrong).first
            guard let range, line.text[range.upperBound...].prefix(2).allSatisfy(isEnd) else {
              return nil
            }
            return line.replacing([range], with: "./" + right)
          }
        guard changed.count == 1 else { continue }
        return Proposal(
          action: "Mount ./\(right) instead of ./\(wrong)", note: "missing or empty",
          files: fault.text.files(with: changed))
      }
    }
    return nil
  }

  /// Whether a character may follow a whole source, as in `./conf/:/etc`.
  private static func isEnd(_ character: Character) -> Bool {
    !character.isLetter && !character.isNumber
  }
}

/// Moves the data of a full tmpfs volume to a new volume on disk.
///
/// A new size in the compose file would make compose create the volume again, empty.
enum MemoryVolumeEditor: Editor {
  static func proposal(for fault: Fault) -> Proposal? {
    // The steps for a Weaviate node also repair its replicas.
    guard fault.isOf(.diskFull), !fault.isAbout("weaviate/") else { return nil }
    let full = fault.values("mount")
    for service in fault.services {
      let mounts = fault.project.memoryVolumes(of: service)
      let containers = fault.evidence.containers(of: service.name)
      guard mounts.count == 1, let mount = mounts.first, let name = mount.source,
        full.isEmpty || full.contains(mount.target),
        fault.project.services.flatMap(\.volumes).count(where: { $0.source == name }) == 1,
        !fault.project.volumes.contains(where: { $0.name == name + "-disk" }),
        containers.count == 1, !containers[0].isDown, let old = containers[0].volumes[mount.target],
        let command = move(old, to: mount.target, service, fault)
      else { continue }
      return Proposal(
        action: "Give \(service.name) a volume on disk instead of the tmpfs \(name)",
        note: "a tmpfs, and full",
        changes: [
          SettingChange(
            service: service.name, path: "volumes.\(mount.target)",
            value: "\(name)-disk:\(mount.target)")
        ],
        danger: "\(name) is in memory: do not stop or recreate \(service.name) before the copy. "
          + "What \(service.name) could not write to the full volume is not in the copy.",
        activation: Remedy.Step(
          "Copy the data to the new volume; only if that succeeds, recreate \(service.name)",
          command: command))
    }
    return nil
  }

  /// The command that copies the volume and recreates the service.
  ///
  /// A paused container writes nothing during the copy, and keeps the tmpfs mounted.
  private static func move(
    _ volume: String, to target: String, _ service: ComposeService, _ fault: Fault
  ) -> String? {
    guard let compose = fault.evidence.composeCommand,
      let name = ShellWord.quoted(service.name), let old = ShellWord.quoted(volume + ":/old:ro"),
      let new = ShellWord.quoted(target)
    else { return nil }
    return """
      \(compose) pause \(name) &&
      \(compose) run --rm --no-deps -T --user 0 -v \(old) --entrypoint cp \(name) -a /old/. \(new) </dev/null &&
      \(compose) up -d --no-deps \(name) ||
      \(compose) unpause \(name)
      """
  }
}
