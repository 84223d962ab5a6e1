import Basics
import ComposeFile
package import Diagnosis
import Docker
import Findings
package import StackModel

extension RemedyPlanner {
  /// The steps that bring exposed data onto a volume; nil where they cannot be made safe.
  package func safeguard(for data: ExposedData, risk: String) -> Remedy? {
    let name = data.service
    guard let service = evidence.stack[name], let container = service.inspection,
      evidence.containers(of: name).count == 1, container.hasProcess, service.sharers.isEmpty,
      evidence.stack.site.deployer == .compose, let written = text.project[service: name]
    else { return nil }
    let move = move(of: data, in: container)
    var remedy = Remedy(cause: risk, title: "Move the data of \(name) onto a volume")
    if !data.isMountWritten {
      let volume = unusedVolumeName(for: name)
      let target = data.writtenPath
      remedy.changes = [
        SettingChange(service: name, path: "volumes.\(target)", value: "\(volume):\(target)")
      ]
      guard let files = try? files([:], remedy.changes), !files.isEmpty else { return nil }
      attach(files, note: "", to: &remedy)
      var edit = Remedy.Step("Mount the new volume \(volume) at \(target)")
      (edit.kind, edit.diff, edit.withoutDiff) = (.edit, .below, edit.task)
      remedy.steps = [edit]
    }
    func step(_ task: String, _ action: ContainerOperation.Action) -> Remedy.Step {
      Remedy.Step(task, operations: [evidence.stack.operation(action, on: service)])
    }
    remedy.steps += [
      step("Stop \(name), so that its files are consistent", .stop),
      step("Copy the data onto the mount, which must be empty, and compare it", .moveData(move)),
      step("Only if that has succeeded, recreate \(name)", .recreate(.same)),
    ]
    guard !remedy.steps.contains(where: { step in step.kind == .manual }) else { return nil }
    remedy.steps += [activation.reloadingProxies(of: [name])].compactMap(\.self)
    remedy.isApplicable = true
    remedy.effect.add(.init(endingSessionsOf: name))
    remedy.effect.add(
      .init("\(name) is down during the copy, and fix --undo does not move the data back."))
    if let warning = RecreationRisk(project: text.project, evidence: evidence).lostName(of: written)
    {
      remedy.obstacles = [Remedy.Obstacle(.site, service: name, warning, isDestructive: true)]
    }
    return remedy
  }

  private func move(of data: ExposedData, in container: ContainerInspection) -> DataMove {
    let mount = data.anonymousMount
    return DataMove(
      source: data.path, target: data.writtenPath,
      volume: mount?.identity ?? "\(container.name)-before-move-\(container.id.prefix(12))",
      folder: mount.map { mount in String(data.path.dropFirst(mount.destination.count)) })
  }

  private func unusedVolumeName(for service: String) -> String {
    var name = service + "-data"
    while text.project.volumes.contains(where: { volume in volume.name == name }) { name += "-new" }
    return name
  }
}
