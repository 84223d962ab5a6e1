import Basics
import Builds
import ComposeFile
import Diagnosis
import Findings
import StackModel

extension RemedyPlanner {
  /// The remedy of a correction: its edit, and then the build or the start that it needs.
  func remedy(_ correction: FileCorrection, of service: String?, for cause: FoundCause) -> Remedy {
    let files = correction.files
    var step = Remedy.Step(
      correction.action, command: correction.command.flatMap(ShellWord.line(_:in:)))
    var remedy = Remedy(cause: cause.id, title: correction.action)
    if !files.isEmpty {
      step.kind = .edit
      step.diff = .below
      step.withoutDiff = correction.action
      attach(files, note: "", to: &remedy)
    }
    remedy.steps = [step]
    if let task = correction.remainingTask { remedy.steps.append(Remedy.Step(task)) }
    remedy.steps += nextSteps(after: correction, of: service)
    if let note = correction.note { remedy.effect.add(RemedyEffect.Concern(note: note)) }
    if let caution = correction.caution {
      remedy.effect.add(RemedyEffect.Concern(caution))
    } else if !files.isEmpty {
      remedy.effect.requireAnswer(
        because: "the edit changes what a service runs or reads, and only you know what was meant")
    }
    // A build or a start that now succeeds has proven the edit, whatever the program does next.
    remedy.effect.isProvenByFiles = correction.breaksBuild || service == nil
    remedy.effect.setsFirstLogin = correction.setsFirstLogin
    decide(&remedy, files, for: cause)
    return remedy
  }

  /// The first of some services that gets one of the edited files through its image.
  func serviceToBuild(after files: [String: [UInt8]], among services: [String]) -> String? {
    services.first { service in
      files.keys.contains { path in evidence.model.isBuilt(into: service, path) }
    }
  }

  private func nextSteps(after correction: FileCorrection, of name: String?) -> [Remedy.Step] {
    guard !evidence.hasNamesake else { return [] }
    guard let name else {
      return correction.files.isEmpty ? [] : startingProject(with: correction.files)
    }
    guard let service = evidence.model.service(named: name) else { return [] }
    if correction.breaksBuild, evidence.planned != nil {
      return [step("Build \(name)", .build, [name])] + startingProject(with: correction.files)
    }
    // With the build as a step of its own, a rollback does not try the one that fails.
    if correction.breaksBuild, !evidence.containers.isEmpty {
      return [
        step("Build \(name)", .build, [name]), step("Recreate \(name)", .recreate(.named), [name]),
      ]
    }
    let names = ([name] + correction.otherServices).distinct().sorted()
    let all = Phrase.list(names)
    guard correction.files.isEmpty || correction.breaksBuild else {
      let built = names.filter { other in
        (other == name || !evidence.standing(of: other).isIdle)
          && serviceToBuild(after: correction.files, among: [other]) != nil
      }
      return activation.steps(for: correction.files, building: built)
    }
    guard correction.needsBuild, service.build != nil else {
      return [step("Recreate \(all)", .recreate(correction.needsPull ? .newest : .named), names)]
    }
    // A failed build keeps Compose from starting any service, and its output does not show if they run.
    let othersMayBeDown = correction.breaksBuild && evidence.model.services.count > 1
    let remark = othersMayBeDown ? " (at a first start, repeat your up command instead)" : ""
    return [step("Build and recreate \(all)\(remark)", .recreate(.built), names)]
  }

  /// Starts a project that has no container; a log alone does not show that.
  private func startingProject(with files: [String: [UInt8]]) -> [Remedy.Step] {
    guard let planned = evidence.planned else { return [] }
    let active = text.project(with: files).services.filter { service in
      service.profiles.isEmpty
        || service.profiles.map(\.value).contains(where: planned.profiles.contains)
    }
    return [step("Start the project", .create, active.map(\.name))]
  }

  private func step(_ task: String, _ action: ContainerOperation.Action, _ services: [String])
    -> Remedy.Step
  {
    let operations = services.map { name in
      var operation = evidence.stack.operation(action, on: name)
      operation.invocation = evidence.planned ?? operation.invocation
      return operation
    }
    return Remedy.Step(task, operations: operations)
  }
}
