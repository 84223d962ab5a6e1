import WeaviateAdmin
import WeaviateTriage

/// A `logtriage cluster` command that is one step of a repair.
protocol RepairCommand: Command {
  /// False if it treats each node by itself, and so also serves independent servers.
  static var needsOneCluster: Bool { get }

  /// Runs the step; `output` goes to standard output, also after a failure.
  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout StepOutput) throws

  /// What the user has to know before agreeing to the step; it changes nothing.
  static func forecast(_ repair: ClusterRepair, _ words: CommandWords) throws -> [String]
}

/// What a step has to say.
struct StepOutput {
  var text: String = ""
  /// Only a full `verify` has one.
  var verdict: ClusterVerdict?

  var printed: String { text + (verdict.map { $0.line + "\n" } ?? "") }
}

extension RepairCommand {
  typealias Output = StepOutput

  static var needsOneCluster: Bool { true }

  static func forecast(_ repair: ClusterRepair, _ words: CommandWords) throws -> [String] { [] }

  /// The syntax of a step.
  static func step(_ verb: String, operands: OperandSyntax = .none) -> CommandSyntax {
    CommandSyntax("cluster", verb, operands: operands, refused: ClusterArguments.refused)
  }

  static func run(_ words: CommandWords, _ commandContext: CommandContext) -> Outcome {
    var output = StepOutput()
    do {
      try ClusterStep.perform(self, words, commandContext) { repair in
        try run(repair, words, output: &output)
        if let next = output.verdict?.next {
          throw RepairError.failed("the cluster is not whole", next: next)
        }
      }
      return (output.printed, "", ExitStatus.nothingFound.rawValue)
    } catch let error as UsageError {
      return usageError("\(error)")
    } catch RepairError.notConfirmed(let plan) {
      return ("nothing was changed: add --yes to \(plan)\n", "", ExitStatus.found.rawValue)
    } catch {
      let failure = ClusterStep.Failure(error, isInterrupted: commandContext.isInterrupted())
      let next = RepairError.advice(failure.next)
      return (output.printed, "error: \(failure.reason)\nnext: \(next).\n", failure.status.rawValue)
    }
  }
}

/// The options that select the stack to repair.
enum RepairOptions {
  static func read(_ words: CommandWords, _ commandContext: CommandContext) throws
    -> ClusterRepair.Options
  {
    var options = ClusterRepair.Options()
    options.compose = words.options.flatMap { option -> [String] in
      switch option.name {
      case "--project-name": ["-p", option.value]
      case "--file": ["-f", option.value]
      case "--env-file", "--project-directory", "--profile": [option.name, option.value]
      case "--compatibility": [option.name]
      default: []
      }
    }
    options.services = words.list("--services")
    options.containers = words.list("--containers")
    options.isConfirmed = words.has("--yes")
    options.timeout = words["--timeout"].flatMap(Double.init)
    let keys = try ClusterKeyOptions(words, commandContext)
    options.keys = { [given = keys.key, usesOwn = keys.usesContainerKeys] node in
      [given, usesOwn ? ClusterKey.value { node.environment[$0] } : nil].compactMap { $0 }
    }
    return options
  }
}

extension CommandWords {
  /// The values of an option that are separated by commas.
  func list(_ name: String) -> [String] {
    all(name).flatMap { $0.split(separator: ",") }.map(String.init)
  }

  /// The value of an option that must be given.
  func required(_ name: String) throws -> String {
    guard let value = self[name] else { throw UsageError("\(name) is required") }
    return value
  }
}
