/// A step as written in a cause file, with placeholders in braces.
package struct StepTemplate: Sendable {
  package var action: String
  package var why: String?
  /// Shell text, which only a person runs.
  package var command: String?
  /// What the step does to the service; `fix --apply` can carry it out.
  package var operation: OperationTemplate?
  /// A command that verifies the step, and its expected output.
  package var check: String?
  package var expected: String?
  /// Settings of the compose file that it changes, by their path below the service.
  ///
  /// Those that findings propose take precedence. Nil if the step changes none.
  package var settings: [Setting]?
  /// The role of the service that is changed, such as `peer` or `postgres`.
  package var owner: String?
  /// The list that the step is repeated for.
  package var list: String?
  /// Fallbacks for an unknown placeholder; the first that can be filled is used.
  ///
  /// Nil: the action as a plain sentence. An empty list leaves the step out.
  package var otherwise: [StepTemplate]?
  package var condition = Cause.Condition()
  /// Whether it is advice that the repair does not depend on.
  package var isOptional = false

  package struct Setting: Sendable {
    package var path: String
    /// Nil removes the setting.
    package var value: String?
  }

  /// The placeholders of its command.
  package var commandNames: [String] { command.map { StepText($0).names } ?? [] }

  /// Whether it or one of its fallbacks changes settings.
  package var changesSettings: Bool {
    settings != nil || (otherwise ?? []).contains(where: \.changesSettings)
  }
}

extension StepTemplate {
  package init(_ action: String, why: String? = nil, command: String? = nil) {
    self.init(action: action, why: why, command: command)
  }
}
