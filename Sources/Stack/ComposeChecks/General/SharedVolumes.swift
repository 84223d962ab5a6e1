import ComposeFile
import Findings
import StackModel

/// Volumes that two services use although only one may.
extension StackChecks {
  var sharedVolumes: [Finding] {
    var firstUser: [String: (service: ComposeService, mount: VolumeMount)] = [:]
    var found: [Finding] = []
    let spare = spare
    for service in stack.services where !stack.awaitedToEnd.contains(service.name) {
      guard let mount = service.dataMount else { continue }
      if mount.isReadOnly { found.append(readOnly(service, mount)) }
      if let finding = tiny(service, mount) { found.append(finding) }
      guard let source = mount.source, [.volume, .bind].contains(mount.kind) else { continue }
      // Different subfolders of one mount do not conflict.
      let subfolder = (service.dataPath ?? "").dropFirst(mount.target.count)
      let key = "\(mount.kind) \(source) \(subfolder)"
      if let first = firstUser[key] {
        found += [
          shared(service, mount, first, spare),
          shared(first.service, first.mount, (service, mount), spare),
        ]
      } else {
        firstUser[key] = (service, mount)
      }
    }
    return found
  }

  /// The only declared volume that is not mounted, which one of the two probably had before.
  private var spare: String? {
    let used = Set(stack.project.services.flatMap(\.volumes).compactMap(\.source))
    let unused = stack.project.volumes.map(\.name).filter { !used.contains($0) }
    return unused.count == 1 ? unused[0] : nil
  }

  private func shared(
    _ service: ComposeService, _ mount: VolumeMount,
    _ other: (service: ComposeService, mount: VolumeMount), _ spare: String?
  ) -> Finding {
    var values = ["volume": [mount.source ?? ""], "other": [other.service.name]]
    if let spare { values["spare"] = [spare] }
    return CheckRule("compose/volume-shared").finding(
      .error, service,
      "\(service.name) and \(other.service.name) keep their data on one volume, \(mount.source ?? "")",
      at: [mount.evidence, other.mount.evidence],
      values: values)
  }

  private func readOnly(_ service: ComposeService, _ mount: VolumeMount) -> Finding {
    CheckRule("compose/data-volume-read-only").finding(
      .error, service, "\(service.name)'s data in \(mount.target) is mounted read-only",
      at: [mount.evidence], values: ["path": [mount.target]])
  }

  private func tiny(_ service: ComposeService, _ mount: VolumeMount) -> Finding? {
    guard mount.kind == .volume, let name = mount.source,
      let volume = stack.project.volumes.first(where: { $0.name == name })
    else { return nil }
    let options = (volume.driverOptions["o"] ?? "").split(separator: ",")
    let size = options.first { $0.hasPrefix("size=") }.map { String($0.dropFirst(5)) }
    guard let size, let bytes = ByteSize.bytes(size), (0..<(256 << 20)).contains(bytes) else {
      return nil
    }
    return CheckRule("compose/volume-size-small").finding(
      .warning, service, "The data volume \(name) holds \(RuntimeSize.text(bytes))",
      at: [volume.origin.evidence(text: "\(name): size=\(size)"), mount.evidence],
      values: ["size": [size]])
  }
}

extension VolumeMount {
  /// The location of the mount, with its short form as the text.
  var evidence: Evidence {
    let parts = [source, target, isReadOnly ? "ro" : nil].compactMap { $0 }
    return origin.evidence(text: "volumes: " + parts.joined(separator: ":"))
  }
}
