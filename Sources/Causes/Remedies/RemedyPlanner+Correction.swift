import Basics
import Builds
import ComposeFile
import Diagnosis
import StackModel

extension RemedyPlanner {
  /// The remedy of a correction: its edit, and then the build or the start that it needs.
  func remedy(_ correction: FileCorrection, of service: String?, for cause: FoundCause) -> Remedy {
    let files = correction.files
    var step = Remedy.Step(correction.action)
    var remedy = Remedy(cause: cause.id, title: correction.action)
    if !files.isEmpty {
      step.kind = .edit
      step.diff = .below
      step.withoutDiff = correction.action
      attach(files, note: "", to: &remedy)
    }
    remedy.steps = [step] + nextSteps(after: correction, of: service)
    if let caution = correction.caution {
      remedy.effect.add(RemedyEffect.Concern(caution))
    } else if !files.isEmpty {
      // Another command or another image does other things, which only the user can agree to.
      remedy.effect.raise(to: .needsAnswer)
    }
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
    let services = evidence.model.services
    func starting(_ task: String, _ names: [String]) -> [Remedy.Step] {
      guard !names.isEmpty, evidence.hasNoContainer else { return [] }
      return [
        Remedy.Step(
          task, operations: names.map { name in evidence.stack.operation(.create, on: name) })
      ]
    }
    guard let name else {
      guard !correction.files.isEmpty else { return [] }
      return starting(
        "Start the project",
        text.project(with: correction.files).services.filter(\.profiles.isEmpty).map(\.name))
    }
    guard let service = services.first(where: { service in service.name == name }) else {
      return []
    }
    let needsBuild =
      correction.files.isEmpty
      ? correction.needsBuild && service.build != nil
      : serviceToBuild(after: correction.files, among: [name]) != nil
    guard needsBuild || !correction.files.isEmpty else {
      return [
        Remedy.Step(
          "Recreate \(name)", operations: [evidence.stack.operation(.recreate(.named), on: name)])
      ]
    }
    // A failed build has kept Compose from creating any container.
    guard correction.isOfFailedBuild, evidence.hasNoContainer else {
      return activation.steps(for: correction.files, rebuilt: needsBuild ? name : nil)
    }
    let build = Remedy.Step(
      "Build \(name)", operations: [evidence.stack.operation(.build, on: name)])
    return [build] + starting("Start the project", services.map(\.name))
  }
}
