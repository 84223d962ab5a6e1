import ComposeFile
import Diagnosis
import Docker
import Findings
import StackModel

/// Corrects the source of a bind mount that is missing or empty: `./site.yml` for `./site.yaml`.
enum MountSourceEditor: Editor {
  static func proposal(for fault: RepairCase) -> Proposal? {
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
        // `site.yml` is `site.yaml`, but `test/site.yml` may not be `prod/site.yml`.
        let isOtherSuffix =
          wrong.replacing(".yaml", with: ".yml") == right.replacing(".yaml", with: ".yml")
        let kind: EditKind = isOtherSuffix ? .keepsTarget : EditKind(renaming: wrong, to: right)
        return Proposal(
          kind: kind,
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
  static func proposal(for fault: RepairCase) -> Proposal? {
    // The steps for a Weaviate node also repair its replicas.
    guard fault.isOf(.diskFull), !fault.isAbout("weaviate/disk/no-space") else { return nil }
    let full = fault.values("mount")
    for service in fault.services {
      let mounts = fault.project.memoryVolumes(of: service)
      let containers = fault.evidence.containers(of: service.name)
      guard mounts.count == 1, let mount = mounts.first, let name = mount.source,
        full.isEmpty || full.contains(mount.target),
        fault.project.services.flatMap(\.volumes).count(where: { $0.source == name }) == 1,
        !fault.project.volumes.contains(where: { $0.name == name + "-disk" }),
        containers.count == 1, !containers[0].state.hasFailed,
        let old = containers[0].mounts.first(where: { $0.destination == mount.target })?.name,
        let known = fault.evidence.stack[service.name]
      else { continue }
      let move = Remedy.Step(
        "Copy the data to the new volume; only if the copy equals the original, recreate \(service.name)",
        operations: [
          fault.evidence.stack.operation(.moveVolume(old, path: mount.target), on: known)
        ])
      guard move.command != nil else { continue }
      return Proposal(
        kind: .unlisted,
        action: "Give \(service.name) a volume on disk instead of the tmpfs \(name)",
        note: "this volume is a tmpfs, and it is full",
        changes: [
          SettingChange(
            service: service.name, path: "volumes.\(mount.target)",
            value: "\(name)-disk:\(mount.target)")
        ],
        danger:
          "The volume \(name) is in memory: do not stop or recreate \(service.name) before the copy. "
          + "What \(service.name) could not write to the full volume is not in the copy.",
        activation: move)
    }
    return nil
  }
}
