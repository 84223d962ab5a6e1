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
    result.remedies = written.remedies.map(adapted)
    for (index, cause) in written.causes.enumerated() {
      result.causes[index].facts += [limit(behind: cause)].compactMap { $0 }
    }
    for (index, risk) in written.risks.enumerated() {
      result.risks[index].command = risk.command.map(commands.rewritten)
    }
    if let wording = SiteWording(at: site) {
      result.causes = result.causes.map(wording.reworded)
      result.nextCheck?.why = wording.reworded(written.nextCheck?.why ?? "")
      for (index, risk) in written.risks.enumerated() {
        result.risks[index].explanation = wording.reworded(risk.explanation)
      }
    }
    if let check = written.nextCheck {
      let command = commands.rewritten(check.command)
      result.nextCheck?.command =
        command + (commands.machine(for: command).map { "   # \($0)" } ?? "")
    }
    return result
  }

  package func adapted(_ written: Remedy) -> Remedy {
    var remedy = site.hasFiles ? written : withoutFiles(written)
    remedy = SiteWording(at: site)?.reworded(remedy) ?? remedy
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

  /// The limit of the engine's machine that a cause may have met.
  private func limit(behind cause: FoundCause) -> String? {
    guard let machine = machineSettings else {
      return site.isRemote && cause.failureClass == .diskFull
        ? "This refers to the disk of the remote Docker host." : nil
    }
    let owner = "the virtual machine of \(machine.name)"
    if cause.failureClass == .diskFull {
      return
        "Volumes and images are on the disk of \(owner), whose size is limited \(machine.disk)."
    }
    guard cause.failureClass == .outOfMemory, let bytes = site.memoryBytes,
      stack[cause.service ?? cause.incident ?? ""]?.inspection?.limits.memory ?? bytes > bytes / 2
    else { return nil }
    return
      "All containers share the \(bytes >> 20) MiB of \(owner); raise that in \(machine.memory)."
  }

  /// The product that provides the engine's virtual machine, and what sets its limits.
  private var machineSettings: (name: String, memory: String, disk: String)? {
    if site.isWSL == true {
      return ("WSL", "the .wslconfig of your Windows user", "by the drive of Windows")
    }
    let setting = site.virtualMachine == .colima ? "colima start --edit" : "its settings"
    return site.virtualMachine.map { ($0.rawValue, setting, "in " + setting) }
  }
}
