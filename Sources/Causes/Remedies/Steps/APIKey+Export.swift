import Diagnosis

extension APIKey {
  /// A command that exports the key without printing it.
  ///
  /// The dot matches `=`, after which redaction would take the rest of the command for the key.
  func command(_ scope: StepScope) -> String? {
    let settings = "docker inspect --format '{{range .Config.Env}}{{println .}}{{end}}' {container}"
    return scope.with(row: ["service": [service]]).command(
      "export \(variable)=\"$(\(settings) | sed -n 's/^\(setting).//p' | cut -d , -f \(position))\""
    )
  }

  /// Whether a command needs it: `cluster copy` takes it from the same variable.
  private func isNeeded(by command: String) -> Bool {
    command.contains("$\(variable)") || command.contains("logtriage cluster copy ")
  }

  /// Prepends a step that exports the key, if any step needs it.
  func prependingExport(to steps: [Remedy.Step], _ scope: StepScope) -> [Remedy.Step] {
    let commands = steps.flatMap { [$0.command, $0.verify] }.compactMap { $0 }
    guard commands.contains(where: isNeeded), let command = command(scope) else { return steps }
    let step = Remedy.Step(
      "Put the API key of the cluster into a shell variable",
      why: "It is taken from \(setting) of \(service) and not shown.", command: command,
      verify: "[ -n \"$\(variable)\" ] && echo known   # expected: known")
    return [step] + steps
  }

  /// Prepends the export of the key to a command that needs it.
  func prependingExport(to command: String, _ scope: StepScope) -> String {
    guard isNeeded(by: command), let first = self.command(scope) else { return command }
    return first + "\n" + command
  }
}
