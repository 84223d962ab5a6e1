import Live
import Monitoring

/// Lets a command that reads logs take the name of a container, a service or a compose project.
enum StackOperands {
  /// Runs `body` with a temporary bundle substituted for each operand that names containers.
  static func resolving(
    _ words: CommandWords, from index: Int = 0, _ terminal: Terminal,
    _ body: (CommandWords) -> CommandLineProgram.Outcome
  ) -> CommandLineProgram.Outcome {
    guard index < words.operands.count else { return body(words) }
    let name = words.operands[index]
    // If the engine fails, the command reports the missing file.
    guard AnalyzeInput.mayBeName(name),
      let stack = try? RunningStack(named: name, terminal.environment)
    else { return resolving(words, from: index + 1, terminal, body) }
    do {
      return try stack.withBundle { bundle in
        var words = words
        words.operands[index] = bundle.path
        words.ruleLocations[bundle.path] = stack.composeFolders
        var outcome = resolving(words, from: index + 1, terminal, body)
        outcome.output.replace(bundle.path, with: name)
        outcome.errors.replace(bundle.path, with: name)
        outcome.errors += bundle.problems.warningLines
        return outcome
      }
    } catch {
      return ExitStatus.incomplete.error(error.reason)
    }
  }
}
