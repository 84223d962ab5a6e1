/// One step as a cause states it, with names in braces for what differs from stack to stack.
package struct StepTemplate: Sendable {
  package var action: String
  package var why: String?
  package var command: String?
  /// A command that shows whether it worked, and what it answers then.
  package var check: String?
  package var expected: String?
  /// Settings of the compose file that it changes, by their path below the service.
  ///
  /// Those that findings brought are taken first. Nil: the step changes none.
  package var settings: [Setting]?
  /// Whose settings: the name of a part in the fault, such as `peer` or `postgres`.
  package var owner: String?
  /// The list that the step is repeated for.
  package var list: String?
  /// What stands in its place when a name is not known: the first that can be said.
  ///
  /// Nil: the action as a plain sentence. An empty list leaves the step out.
  package var otherwise: [StepTemplate]?
  package var condition = Cause.Condition()
  /// Whether `fix --apply` may run its command, which must be plain `docker compose` calls.
  package var isAutomatic = false
  /// Whether it is advice that the repair does not depend on.
  package var isOptional = false

  package struct Setting: Sendable {
    package var path: String
    /// Nil takes the setting away.
    package var value: String?

    package init(_ path: String, _ value: String?) {
      self.path = path
      self.value = value
    }
  }

  package init(
    _ action: String, why: String? = nil, command: String? = nil, check: String? = nil,
    expected: String? = nil, settings: [Setting]? = nil, owner: String? = nil, list: String? = nil,
    otherwise: [StepTemplate]? = nil, condition: Cause.Condition = Cause.Condition()
  ) {
    self.action = action
    self.why = why
    self.command = command
    self.check = check
    self.expected = expected
    self.settings = settings
    self.owner = owner
    self.list = list
    self.otherwise = otherwise
    self.condition = condition
  }

  /// Whether its command only starts, restarts or recreates a service, or is marked as automatic.
  var mayRunUnattended: Bool {
    guard let command else { return false }
    guard case .name(let name)? = StepText(command).parts.first, command == "{\(name)}" else {
      return isAutomatic
    }
    let verb = name.split(separator: ".").last.map(String.init) ?? name
    return isAutomatic || ["up", "recreate", "restart", "start", "start-all"].contains(verb)
  }

  /// Whether it, or what may take its place, says which settings change.
  var changesSettings: Bool {
    settings != nil || (otherwise ?? []).contains(where: \.changesSettings)
  }
}
