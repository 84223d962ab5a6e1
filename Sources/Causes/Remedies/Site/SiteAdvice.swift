import Basics
package import Diagnosis
import Docker
import Findings
package import StackModel

/// Adapts the remedies and checks of an assessment to the site of its stack.
package struct SiteAdvice {
  private let stack: Deployment
  private let model: Stack

  private var site: Site { stack.site }
  private var commands: SiteCommands { SiteCommands(site: site) }

  package init(_ stack: Deployment, _ model: Stack) { (self.stack, self.model) = (stack, model) }

  package func adapted(_ written: Assessment) -> Assessment {
    var result = written
    result.remedies = written.remedies.map { remedy in
      let cause = written.causes.first { written.remedy(of: $0) == remedy }
      return cause.flatMap { ofSharedFolder(remedy, $0) } ?? adapted(remedy)
    }
    for (index, cause) in written.causes.enumerated() {
      result.causes[index].facts += [limit(behind: cause)].compactMap { $0 }
    }
    for (index, risk) in written.risks.enumerated() {
      result.risks[index].command = risk.command.map(commands.rewritten)
    }
    if let check = written.nextCheck {
      let command = commands.rewritten(check.command)
      result.nextCheck?.command =
        command + (commands.machine(for: command).map { "   # \($0)" } ?? "")
    }
    return result
  }

  private func adapted(_ written: Remedy) -> Remedy {
    var remedy = site.hasFiles ? written : withoutFiles(written)
    remedy.obstacles += SiteObstacles(stack: stack, model: model).obstacles(to: remedy)
    remedy.steps = remedy.steps.map(commands.rewritten)
    remedy.trials = remedy.trials.map(adapted)
    return remedy
  }

  /// The remedy as steps for a person, which say where each change is made.
  private func withoutFiles(_ written: Remedy) -> Remedy {
    var remedy = written
    let places = remedy.files.map { file in
      file.path == DescribedProject.source
        ? site.settingsPlace
        : "\(site.settingsFolder ?? ".")/\(file.path)" + (site.isRemote ? " on the server" : "")
    }
    remedy.replaceDiff()
    for index in remedy.steps.indices where remedy.steps[index].kind == .edit {
      remedy.steps[index].kind = .manual
      if !places.isEmpty { remedy.steps[index].task += ", in " + places.listed(max: 3) }
    }
    (remedy.patch, remedy.file, remedy.files, remedy.trials) = (nil, nil, [], [])
    remedy.obstacles.removeAll { $0.kind == .otherChanges }
    remedy.isApplicable = false
    return remedy
  }

  // MARK: Virtual machines

  /// The advice that replaces a remedy where the fault lies in the sharing of a folder.
  private func ofSharedFolder(_ remedy: Remedy, _ cause: CauseScore) -> Remedy? {
    guard site.virtualMachine != nil, let service = stack[cause.service ?? cause.incident ?? ""]
    else { return nil }
    func advice(_ text: String) -> Remedy {
      Remedy(cause: remedy.cause, title: text, steps: [Remedy.Step(text)])
    }
    for operation in remedy.operations where cause.supporting.contains("shell/chown-failed") {
      guard case .changeOwner(_, let path) = operation.action,
        ["", "0", "root"].contains(service.inspection?.user),
        let mount = service.mount(holding: path), mount.isOfHost
      else { continue }
      return advice(
        "Copy the files of \(mount.source) into a named volume, and mount that at \(mount.target). "
          + "In a folder that is shared with the virtual machine, even root cannot change owners")
    }
    let error = service.inspection?.state.error ?? ""
    guard StartFailure(error) == .mountNotDirectory, site.virtualMachine == .colima,
      let file = service.written.map(model.mountedFiles)?.first(where: {
        error.contains("\"\($0.target)\"") && $0.target.lastPathPart?.contains(".") == true
      })
    else { return nil }
    return advice(
      "\(file.path) is a file here, and Colima does not see it. Add its folder to the mounts of "
        + "colima start --edit, or move the project into your home folder; then recreate \(service.service)"
    )
  }

  /// The limit of the engine's machine that a cause may have met.
  private func limit(behind cause: CauseScore) -> String? {
    guard let machine = site.virtualMachine else {
      return site.isRemote && cause.failureClass == .diskFull
        ? "The disk is that of the server." : nil
    }
    let setting = machine == .colima ? "colima start --edit" : "its settings"
    let owner = "the virtual machine of \(machine.rawValue)"
    if cause.failureClass == .diskFull {
      return "Volumes and images are on the disk of \(owner), whose size is limited in \(setting)."
    }
    guard cause.failureClass == .outOfMemory, let bytes = site.memoryBytes,
      stack[cause.service ?? cause.incident ?? ""]?.inspection?.limits.memory ?? bytes > bytes / 2
    else { return nil }
    return "All containers share the \(bytes >> 20) MiB of \(owner); raise that in \(setting)."
  }
}
