import Basics
package import Findings

/// The steps that repair one cause, in an order that loses no data.
package struct Remedy: Equatable, Sendable {
  /// One step; `command` and `verify` are shell text for a person to read and run.
  package struct Step: Equatable, Sendable {
    package var action: String
    package var why: String?
    package var command: String?
    package var verify: String?
    /// The action in words, for a step whose diff could not be made or shown.
    package var withoutDiff: String?
    /// What `fix --apply` does for the step.
    package var operation = Operation.manual

    package init(
      _ action: String, why: String? = nil, command: String? = nil, verify: String? = nil
    ) {
      self.action = action
      self.why = why
      self.command = command
      self.verify = verify
    }
  }

  /// How a step is carried out.
  package enum Operation: Equatable, Sendable {
    /// A person has to do it, so the remedy is not automatic.
    case manual
    /// Advice for later; the repair does not depend on it.
    case optional
    /// The remedy's edits are written.
    case edit
    /// `docker compose` is run on the project, once for each list of arguments.
    case compose([[String]])
  }

  /// The id of the cause that it removes.
  package var cause: String
  package var title: String
  /// A warning about what the obvious repair would lose or break; nil if nothing.
  package var danger: String?
  package var steps: [Step]
  /// The settings to change; the compose module turns them into a diff.
  package var changes: [SettingChange]
  /// A unified diff with paths relative to the input folder, once it was made.
  package var patch: String?
  /// The file that the diff changes first.
  package var file: String?
  /// The lines that the diff changes.
  package var edits: [Edit] = []
  /// Whether `fix --apply` carries it out.
  package var isAutomatic = false
  /// The edited files with their secrets, for `fix --apply`; a redacted report has none.
  package var files: [EditedFile] = []

  package init(
    cause: String, title: String, danger: String? = nil, steps: [Step] = [],
    changes: [SettingChange] = [], patch: String? = nil, file: String? = nil
  ) {
    self.cause = cause
    self.title = title
    self.danger = danger
    self.steps = steps
    self.changes = changes
    self.patch = patch
    self.file = file
  }

  /// Points the steps to the identical diff of an earlier remedy.
  package mutating func referToDiffAbove() {
    for index in steps.indices {
      steps[index].replaceDiffSuffix(with: "it is in the diff of the fix above")
    }
  }

  /// Replaces references to the diff with prose, for a diff that cannot be made or shown.
  package mutating func replaceDiff() {
    for index in steps.indices {
      guard let action = steps[index].withoutDiff.take() else { continue }
      steps[index].action = action
    }
  }
}

extension Remedy.Step {
  /// The end of an action whose change is in the diff.
  package static let diffSuffix: String = "apply the diff below"

  mutating func replaceDiffSuffix(with text: String) {
    if action.hasSuffix(Self.diffSuffix) { action = action.dropLast(Self.diffSuffix.count) + text }
  }

  /// Merges steps that differ only in their commands.
  static func joined(_ steps: [Remedy.Step]) -> [Remedy.Step] {
    guard let first = steps.first, steps.allSatisfy({ $0.action == first.action }) else {
      return steps
    }
    var one = first
    one.command = lines(steps.compactMap(\.command))
    one.verify = lines(steps.compactMap(\.verify))
    one.operation = steps.dropFirst().reduce(first.operation) { joined, step in
      guard case .compose(let before) = joined, case .compose(let more) = step.operation else {
        return joined == step.operation ? joined : .manual
      }
      return .compose(before + more.filter { !before.contains($0) })
    }
    return [one]
  }

  private static func lines(_ texts: [String]) -> String? {
    texts.isEmpty ? nil : texts.distinct().joined(separator: "\n")
  }
}
