package import Findings

/// Writes the steps of a remedy with the stack's own names.
package struct StepWriter {
  let scope: StepScope
  /// Evaluates the condition of a step.
  let applies: (Cause.Condition) -> Bool
  /// The changes that findings propose.
  private let fixes: [SettingChange]
  /// The settings to change: those that findings brought, and those of the steps.
  package private(set) var changes: [SettingChange]
  /// The placeholders that steps need and that have no value.
  package private(set) var missing: [String] = []

  private static let maxRows = 40

  package init(
    _ scope: StepScope, changes: [SettingChange] = [],
    applies: @escaping (Cause.Condition) -> Bool = { _ in true }
  ) {
    self.scope = scope
    fixes = changes
    self.changes = []
    self.applies = applies
  }

  package mutating func steps(_ templates: [StepTemplate]) -> [Remedy.Step] {
    // Where no step says which settings it changes, all steps are about the diff.
    if !templates.contains(where: \.changesSettings) { changes = fixes }
    return templates.flatMap { template in
      applies(template.condition) ? steps(template) : []
    }
  }

  private mutating func steps(_ template: StepTemplate) -> [Remedy.Step] {
    switch written(template) {
    case .success(let steps): return steps
    case .failure(let unknown):
      guard let others = template.otherwise else { return [sentence(for: template, unknown)] }
      for other in others where applies(other.condition) {
        if case .success(let steps) = written(other) { return steps }
      }
      guard let last = others.last else { return [] }
      let canFillAction = StepText(template.action).names.allSatisfy { scope[$0] != nil }
      return [sentence(for: canFillAction ? template : last, unknown)]
    }
  }

  private mutating func written(_ template: StepTemplate) -> Result<[Remedy.Step], UnknownName> {
    guard let list = template.list else { return step(template, scope).map { [$0] } }
    let rows = scope.rows(list).prefix(Self.maxRows)
    guard !rows.isEmpty else { return .failure(UnknownName(name: list)) }
    var steps: [Remedy.Step] = []
    for row in rows {
      switch step(template, scope.about(row)) {
      case .success(let step): steps.append(step)
      case .failure(let unknown): return .failure(unknown)
      }
    }
    return .success(Remedy.Step.joined(steps))
  }

  private mutating func step(
    _ template: StepTemplate, _ scope: StepScope
  ) -> Result<Remedy.Step, UnknownName> {
    if template.settings != nil { return changing(template, scope) }
    var step = Remedy.Step(
      StepText(template.action).prose(scope), why: template.why.map { StepText($0).prose(scope) })
    if let command = template.command {
      switch StepText(command).command(scope) {
      case .success(let text): step.command = text
      case .failure(let unknown): return .failure(unknown)
      }
    } else if let unknown = StepText(template.action).names.first(where: { scope[$0] == nil }) {
      return .failure(UnknownName(name: unknown))
    }
    step.verify = verification(template, scope)
    if template.isOptional {
      step.operation = .optional
    } else if template.mayRunUnattended, let calls = step.command.flatMap(composeCalls) {
      step.operation = .compose(calls)
    }
    return .success(step)
  }

  /// The arguments of each line after `docker compose` and its project; nil for other shell text.
  private func composeCalls(_ command: String) -> [[String]]? {
    let parsed = ShellCommands(command)
    let prefix = scope.stack.compose
    guard parsed.isReadable, parsed.written.isEmpty,
      parsed.commands.count == command.split(separator: "\n").count,
      parsed.commands.allSatisfy({ $0.starts(with: prefix) })
    else { return nil }
    return parsed.commands.map { Array($0.dropFirst(prefix.count)) }
  }

  /// The check with its expected output as a shell comment, so that both can be pasted.
  private func verification(_ template: StepTemplate, _ scope: StepScope) -> String? {
    let expected = template.expected.map { StepText($0).prose(scope) }
    guard let check = template.check else { return expected }
    guard case .success(let command) = StepText(check).command(scope) else { return nil }
    guard let expected else { return command }
    return command + (command.contains("\n") ? "\n# expected: " : "   # expected: ") + expected
  }

  // MARK: Settings

  /// An edit step; without a compose file it describes the change in prose.
  private mutating func changing(
    _ template: StepTemplate, _ scope: StepScope
  ) -> Result<Remedy.Step, UnknownName> {
    guard let owner = scope.service(as: template.owner) else {
      return .failure(UnknownName(name: template.owner ?? "service"))
    }
    if let unknown = StepText(template.action).names.first(where: { scope[$0] == nil }) {
      return .failure(UnknownName(name: unknown))
    }
    var wanted = fixes
    for setting in template.settings ?? [] {
      guard let path = Self.text(setting.path, scope) else {
        return .failure(UnknownName(name: setting.path))
      }
      if fixes.contains(where: { $0.path == path }) { continue }
      let value = setting.value.map { Self.text($0, scope) }
      if case .some(nil) = value { return .failure(UnknownName(name: setting.value ?? "")) }
      wanted.append(SettingChange(service: owner.service, path: path, value: value ?? nil))
    }
    guard !wanted.isEmpty else { return .failure(UnknownName(name: "setting")) }
    let action = StepText(template.action).prose(scope)
    var step = Remedy.Step(
      action, why: template.why.map { StepText($0).prose(scope) },
      verify: verification(template, scope))
    let inWords = Self.inWords(action, wanted, scope.stack)
    if scope.stack.composeFile == nil || !owner.isComposed {
      step.action = inWords
    } else {
      step.action = "\(action): apply the diff below"
      step.withoutDiff = inWords
      step.operation = .edit
      changes += wanted.filter { !changes.contains($0) }
    }
    return .success(step)
  }

  /// Fills the placeholders of a setting's path or value; nil if one is unknown.
  private static func text(_ template: String, _ scope: StepScope) -> String? {
    let text = StepText(template)
    return text.names.contains { scope[$0] == nil } ? nil : text.prose(scope)
  }

  /// The changes as a sentence.
  private static func inWords(
    _ action: String, _ changes: [SettingChange], _ stack: KnownStack
  ) -> String {
    let words = changes.map { change in
      change.value.map { "set \(change.service).\(change.path) to \($0)" }
        ?? "take out \(change.service).\(change.path)"
    }.joined(separator: ", ")
    return "\(action): \(words) in \(stack.composeFile ?? "the compose file")"
  }

  // MARK: What is not known

  /// The step as a plain sentence, since its command would hold a guess.
  private mutating func sentence(for template: StepTemplate, _ unknown: UnknownName) -> Remedy.Step
  {
    let last = unknown.name.split { ".:/".contains($0) }.last.map(String.init) ?? unknown.name
    if !missing.contains(last) { missing.append(last) }
    var step = Remedy.Step(StepText(template.action).prose(scope))
    if template.isOptional { step.operation = .optional }
    return step
  }
}
