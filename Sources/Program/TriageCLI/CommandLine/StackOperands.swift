import Analysis
import Live
import Collecting

/// Lets a command that reads logs take the name of a container, a service or a compose project.
enum StackOperands {
  /// Collects the containers that operands name, and runs `body` with them.
  static func resolving(
    _ words: CommandWords, _ terminal: Terminal,
    _ body: (CommandWords) -> CommandLineProgram.Outcome
  ) throws(DockerProgram.Failure) -> CommandLineProgram.Outcome {
    var words = words
    var problems: [String] = []
    for name in words.operands where AnalyzeInput.mayBeName(name) {
      // If the engine fails, the command reports the missing file.
      guard let stack = try? RunningStack(named: name, terminal.environment) else { continue }
      let collected = try stack.collect()
      (words.stacks[name], words.ruleLocations[name]) = (collected, stack.composeFolders)
      problems += collected.problems
    }
    var outcome = body(words)
    outcome.errors += problems.warningLines
    return outcome
  }
}

extension CommandWords {
  /// What the operands name: collected containers, or else paths.
  var sources: [EvidenceSource] {
    operands.map { stacks[$0].map(EvidenceSource.collected) ?? .path($0) }
  }
}
