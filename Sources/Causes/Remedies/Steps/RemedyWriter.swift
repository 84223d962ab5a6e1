import StackModel
import Basics
import Diagnosis
import Findings

/// Writes the remedy of a cause for the stack at hand.
struct RemedyWriter {
  /// The command of a check; nil if it lacks a name or would change something.
  func command(of check: Cause.Check, for score: FoundCause?, _ text: PassageContext)
    -> String?
  {
    let scope = StepScope(
      score?.supporting ?? [], subjects: score?.subjects ?? [], faulty: score?.service, text)
    guard let command = scope.command(check.command), ReadOnlyCommand.isReadOnly(command)
    else { return nil }
    return scope.values.apiKey?.prependingExport(to: command, scope) ?? command
  }

  func remedy(_ plan: Cause.RemedyPlan, for score: FoundCause, _ text: PassageContext)
    -> Remedy
  {
    let scope = StepScope(
      score.supporting, subjects: score.subjects, faulty: score.service, text)
    let fixes = text.findings(plan.fixesOf).flatMap(\.fixes).distinct { [$0.service, $0.path] }
    var writer = StepWriter(scope, changes: fixes, applies: text.holds)
    var steps = writer.steps(plan.steps)
    var changes = writer.changes
    let names = plan.steps.filter { $0.otherwise == nil && text.holds($0.condition) }
      .flatMap(\.commandNames)
    let stops =
      steps.flatMap(\.operations).contains { $0.action == .stop } || names.contains("compose")
      || plan.steps.contains { $0.commandNames.contains("cluster:set-aside") }
    if !writer.missing.isEmpty, stops {
      steps = [Self.gatheringStep(for: writer.missing, scope)]
      changes = []
    }
    if changes.isEmpty { steps = Self.keepingNewOwners(steps, scope.stack) }
    var title = text.filled(plan.title)
    let isFailureClassCause = score.group == .failureClass
    // Where the change cannot be named, the restart after it repairs nothing.
    if isFailureClassCause, steps.count < plan.steps.count { steps = [] }
    if isFailureClassCause, let first = steps.first, first.kind == .manual { title = first.action }
    let isComputed = steps.first.map { step in step.kind != .manual } ?? false || !changes.isEmpty
    steps = UnsavedData(text.base.stack).saved(steps, &changes)
    steps = Self.applyingDiffOnce(scope.values.apiKey?.prependingExport(to: steps, scope) ?? steps)
    let shared = score.failureClass == .pathNotPermitted ? scope.sharedFolderWarning : nil
    let danger = [shared ?? "", text.joined(plan.danger)].filter { !$0.isEmpty }
      .joined(separator: " ")
    var remedy = Remedy(
      cause: score.id, title: title, danger: danger.isEmpty ? nil : danger,
      steps: steps, changes: changes)
    if !isComputed { remedy.source = isFailureClassCause ? .failureClass : .cause }
    remedy.servicesInMemory = text.base.stack.services.filter(\.dataLoss.isInMemory).map(\.service)
    return remedy
  }

  /// Restarts a service whose folders get a new owner, in place of recreating it unchanged.
  ///
  /// With each new container, the engine gives an empty volume the owner that the image has there.
  static func keepingNewOwners(_ steps: [Remedy.Step], _ stack: Deployment) -> [Remedy.Step] {
    let changed: [String] = steps.flatMap(\.operations).compactMap { operation in
      switch operation.action {
      case .changeOwner, .changeMode: operation.service.service
      default: nil
      }
    }
    return steps.map { step in
      guard step.operations.count == 1, let operation = step.operations.first,
        operation.action == .recreate(.named, isForced: true), operation.service.container != nil,
        changed.contains(operation.service.service)
      else { return step }
      return Remedy.Step(
        "Restart \(operation.service.service)",
        operations: [stack.operation(.restart, on: operation.service)])
    }
  }

  /// The step that replaces an incomplete remedy, which could leave services stopped.
  private static func gatheringStep(for missing: [String], _ scope: StepScope) -> Remedy.Step {
    let names = missing.map { $0.replacing("-", with: " ") }.joined(separator: ", ")
    let why = "The steps stop services and move data, so none is given while this is not known: "
    guard scope.stack.site.usesCompose else {
      return Remedy.Step(
        "Run logtriage with the names of all containers of the stack", why: why + names + ".")
    }
    guard let file = scope.stack.composeFile, let command = scope.command("{compose} ps --all")
    else {
      return Remedy.Step(
        "Let logtriage see the whole stack: run this in the folder of the compose file",
        why: why + names + ".",
        command: "logtriage collect --output stack.tar.gz; logtriage analyze stack.tar.gz",
        verify: "the steps of this fix, with the names of the stack")
    }
    return Remedy.Step(
      "See what the stack lacks (\(names)), add it to \(file), and run logtriage again",
      why: why + names
        + ". A server that is repaired needs a published port, so that logtriage can query it.",
      command: command, verify: "PORTS names a port of this machine for each server")
  }

  /// Rewords later edit steps, since the first one applies the whole diff.
  private static func applyingDiffOnce(_ steps: [Remedy.Step]) -> [Remedy.Step] {
    var result = steps
    for index in steps.indices.filter({ steps[$0].diff == .below }).dropFirst() {
      result[index].diff = .earlierStep
    }
    return result
  }
}
