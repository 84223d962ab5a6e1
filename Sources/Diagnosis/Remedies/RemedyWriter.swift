import Findings

/// Writes the remedy of a cause for the stack at hand.
struct RemedyWriter {
  let text: PassageText

  func remedy(_ plan: Cause.RemedyPlan, for score: CauseScore) -> Remedy {
    let scope = StepScope(
      score.supporting, subjects: score.subjects, faulty: score.service, text)
    var writer = StepWriter(scope, changes: fixes(plan), applies: text.holds)
    var steps = writer.steps(plan.steps)
    var changes = writer.changes
    let stops =
      steps.contains { $0.command?.contains(" stop ") ?? false }
      || plan.steps.contains { $0.command?.contains("{cluster:set-aside}") ?? false }
      || !scope.stack.isComposed
        && plan.steps.contains { $0.command?.contains("{compose} stop ") ?? false }
    if !writer.missing.isEmpty, stops {
      steps = [Self.lookFirst(for: writer.missing, scope)]
      changes = []
    }
    var title = text.filled(plan.title)
    // The product's own fix says more than the steps for all faults of the class.
    if let fix = scope.found["fix"]?.first,
      plan.steps.isEmpty && plan.fixesOf.isEmpty
        || score.id.hasPrefix("failure/") && steps.contains(where: { $0.operation == .manual })
    {
      steps = [ProductFix(fix).step(scope)]
      title = steps[0].action
    }
    let unsaved = UnsavedData(text)
    steps = unsaved.saved(steps, &changes)
    steps = Self.applyingDiffOnce(scope.stack.apiKey?.known(to: steps, scope) ?? steps)
    let danger = [unsaved.warning, text.joined(plan.danger)].filter { !$0.isEmpty }.joined(
      separator: " ")
    return Remedy(
      cause: score.id, title: title, danger: danger.isEmpty ? nil : danger,
      steps: steps, changes: changes)
  }

  /// The step that replaces an incomplete remedy, which could leave services stopped.
  private static func lookFirst(for missing: [String], _ scope: StepScope) -> Remedy.Step {
    let names = missing.map { $0.replacing("-", with: " ") }.joined(separator: ", ")
    let why = "The steps stop services and move data, so none is given while this is not known: "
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
      why: why + names + ". A server that is repaired needs a port of this machine, to be asked.",
      command: command, verify: "PORTS names a port of this machine for each server")
  }

  /// Rewords later edit steps, since the first one applies the whole diff.
  private static func applyingDiffOnce(_ steps: [Remedy.Step]) -> [Remedy.Step] {
    let suffix = "apply the diff below"
    let indices = steps.indices.filter { steps[$0].action.hasSuffix(suffix) }
    var result = steps
    for index in indices.dropFirst() {
      result[index].action =
        String(steps[index].action.dropLast(suffix.count)) + "the same diff does it"
    }
    return result
  }

  /// The setting changes that findings propose, without duplicates.
  private func fixes(_ plan: Cause.RemedyPlan) -> [SettingChange] {
    let observations = text.observations
    let fixes = plan.fixesOf.flatMap { observations.ids($0) }
      .flatMap { observations.current[$0] ?? [] }.flatMap(\.fixes)
    var changes: [SettingChange] = []
    for fix in fixes
    where !changes.contains(where: { $0.service == fix.service && $0.path == fix.path }) {
      changes.append(fix)
    }
    return changes
  }
}
