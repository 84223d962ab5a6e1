package import Findings

/// What to do about one cause, in an order that loses nothing.
package struct Remedy: Equatable, Sendable {
  /// One step; `command` and `verify` are shell text for a person to read and run.
  package struct Step: Equatable, Sendable {
    package var action: String
    package var why: String?
    package var command: String?
    package var verify: String?
    /// What stands in its place when the remedy's diff, which it speaks of, could not be made.
    package var withoutDiff: InWords?

    package struct InWords: Equatable, Sendable {
      package var action: String
      package var command: String
    }

    package init(
      _ action: String, why: String? = nil, command: String? = nil, verify: String? = nil
    ) {
      self.action = action
      self.why = why
      self.command = command
      self.verify = verify
    }
  }

  /// The id of the cause that it removes.
  package var cause: String
  package var title: String
  /// What is lost or broken when this is done in the obvious order; nil where nothing is.
  package var danger: String?
  package var steps: [Step]
  /// The settings to change; the compose module turns them into a diff.
  package var changes: [SettingChange]
  /// A unified diff with paths relative to the input folder, once it was made.
  package var patch: String?
  /// The file that the diff changes first.
  package var file: String?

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

  /// Leaves the diff to a remedy before this one that has the same.
  package mutating func referToDiffAbove() {
    let below = "apply the diff below"
    for place in steps.indices where steps[place].action.hasSuffix(below) {
      steps[place].action =
        String(steps[place].action.dropLast(below.count)) + "it is in the diff of the fix above"
    }
  }

  /// Says in words what the diff would have changed, where none could be made.
  ///
  /// The first such step gets the commands that make all changes, if there are any.
  package mutating func replaceDiff(by commands: String? = nil) {
    var commands = commands
    for place in steps.indices {
      guard let words = steps[place].withoutDiff else { continue }
      steps[place].action = words.action
      steps[place].command = commands.take() ?? words.command
      steps[place].withoutDiff = nil
    }
  }
}

extension Remedy.Step {
  /// One step for all where only the commands differ.
  static func joined(_ steps: [Remedy.Step]) -> [Remedy.Step] {
    guard let first = steps.first, steps.allSatisfy({ $0.action == first.action }) else {
      return steps
    }
    var one = first
    one.command = lines(steps.compactMap(\.command))
    one.verify = lines(steps.compactMap(\.verify))
    return [one]
  }

  private static func lines(_ texts: [String]) -> String? {
    var distinct: [String] = []
    for text in texts where !distinct.contains(text) { distinct.append(text) }
    return distinct.isEmpty ? nil : distinct.joined(separator: "\n")
  }
}
