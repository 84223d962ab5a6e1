import Intake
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
      guard var stack = try RunningStack.find([name], terminal) else { continue }
      stack.bringsPeers = false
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

extension RunningStack {
  /// The containers that some words name; nil also without a client, since they may be missing files.
  ///
  /// - Throws: Why the engine cannot be asked.
  static func find(_ words: [String], _ terminal: Terminal) throws(DockerProgram.Failure)
    -> RunningStack?
  {
    do {
      return try RunningStack(named: words, terminal.environment)
    } catch {
      // A word with an ending, such as `app.log`, more likely names a file.
      guard let outage = error.outage, outage.kind != .noClient,
        !words.contains(where: { word in word.contains(".") })
      else { return nil }
      guard !error.isDenied else { throw error }
      let names = words.map { word in "`\(word)`" }.joined(separator: " ")
      let reason =
        "\(outage.headline), so \(names) cannot be looked up as a container. \(outage.advice)."
      throw DockerProgram.Failure(reason: reason, outage: outage)
    }
  }
}
