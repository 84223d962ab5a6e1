/// The key that an API of the stack wants, and where it stands; its value is never written.
package struct APIKey: Equatable, Sendable {
  /// The variable of the terminal that commands take it from.
  package var variable: String
  /// The service in whose settings it stands, and the setting, a list of keys.
  package var service: String
  package var setting: String
  /// Which of the keys may do everything, counted from 1.
  package var place: Int

  package init(variable: String, service: String, setting: String, place: Int = 1) {
    self.variable = variable
    self.service = service
    self.setting = setting
    self.place = place
  }

  /// A command that gives the variable its value and shows nothing.
  ///
  /// The dot stands for `=`, behind which redaction would take the rest of the command for the key.
  func command(_ scope: StepScope) -> String? {
    let settings = "docker inspect --format '{{range .Config.Env}}{{println .}}{{end}}' {container}"
    return scope.about(["service": [service]]).command(
      "export \(variable)=\"$(\(settings) | sed -n 's/^\(setting).//p' | cut -d , -f \(place))\"")
  }

  /// Whether a command needs it: `cluster copy` takes it from the same variable.
  private func isNeeded(by command: String) -> Bool {
    command.contains("$\(variable)") || command.contains("logtriage cluster copy ")
  }

  /// The steps with one before them that makes the key known, where one needs it.
  func known(to steps: [Remedy.Step], _ scope: StepScope) -> [Remedy.Step] {
    guard
      steps.contains(where: { [$0.command, $0.verify].compactMap { $0 }.contains(where: isNeeded) }
      ),
      let command = command(scope)
    else { return steps }
    let step = Remedy.Step(
      "Put the API key of the cluster into a shell variable",
      why: "It is taken from \(setting) of \(service) and not shown.", command: command,
      verify: "[ -n \"$\(variable)\" ] && echo known   # expected: known")
    return [step] + steps
  }

  /// A single command with the one before it that makes the key known.
  func known(to command: String, _ scope: StepScope) -> String {
    guard isNeeded(by: command), let first = self.command(scope) else { return command }
    return first + "\n" + command
  }
}
