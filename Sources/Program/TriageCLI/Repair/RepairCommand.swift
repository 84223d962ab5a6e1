import Diagnosis
import Findings
import ReportModel
import WeaviateAdmin
import WeaviateTriage

/// A `logtriage cluster` command that is one step of a repair.
protocol RepairCommand: Command {
  static var verb: ClusterVerb { get }
}

enum ClusterWaitCommand: RepairCommand { static let verb = ClusterVerb.wait }
enum ClusterVerifyCommand: RepairCommand { static let verb = ClusterVerb.verify }
enum ClusterUpCommand: RepairCommand { static let verb = ClusterVerb.up }
enum ClusterStartCommand: RepairCommand { static let verb = ClusterVerb.start }
enum ClusterRestartCommand: RepairCommand { static let verb = ClusterVerb.restart }
enum ClusterRejoinCommand: RepairCommand { static let verb = ClusterVerb.rejoin }
enum ClusterReaddressCommand: RepairCommand { static let verb = ClusterVerb.readdress }
enum ClusterFillCommand: RepairCommand { static let verb = ClusterVerb.fill }
enum ClusterWritableCommand: RepairCommand { static let verb = ClusterVerb.writable }
enum ClusterSaveCommand: RepairCommand { static let verb = ClusterVerb.save }
enum ClusterLoadCommand: RepairCommand { static let verb = ClusterVerb.load }
enum ClusterSetAsideCommand: RepairCommand { static let verb = ClusterVerb.setAside }
enum ClusterRecoverCommand: RepairCommand { static let verb = ClusterVerb.recover }
enum ClusterCopyRaftCommand: RepairCommand { static let verb = ClusterVerb.copyRaft }
enum ClusterRepairShardsCommand: RepairCommand { static let verb = ClusterVerb.repairShards }
enum ClusterRepairDiskCommand: RepairCommand { static let verb = ClusterVerb.repairDisk }
enum ClusterRebuildIndexCommand: RepairCommand { static let verb = ClusterVerb.rebuildIndex }
enum ClusterServeOldCommand: RepairCommand { static let verb = ClusterVerb.serveOld }
enum ClusterRestoreNamesCommand: RepairCommand { static let verb = ClusterVerb.restoreNames }
enum ClusterRestoreVotersCommand: RepairCommand { static let verb = ClusterVerb.restoreVoters }
enum ClusterCopyCredentialsCommand: RepairCommand { static let verb = ClusterVerb.copyCredentials }
enum ClusterShrinkCommand: RepairCommand { static let verb = ClusterVerb.shrink }

/// What a step has to say.
struct StepOutput {
  var text: String = ""
  /// Only a full `verify` has one.
  var verdict: ClusterVerdict?
  /// How to take back the repair that the step belongs to.
  var wayBack: WayBack?

  var printed: String { text + (verdict.map { $0.line + "\n" } ?? "") }
}

extension RepairCommand {
  static var syntax: CommandSyntax { verb.syntax }

  static func run(_ words: CommandWords, _ commandContext: CommandContext) -> Outcome {
    var output = StepOutput()
    var wayBack: String { output.wayBack?.line.map { SanitizedText.line($0) + "\n" } ?? "" }
    do {
      try ClusterStep.perform(verb, words, commandContext) { repair in
        try verb.run(repair, words, output: &output)
        if let next = output.verdict?.next {
          throw RepairError.failed("the cluster is not whole", next: next)
        }
      }
      return (
        output.printed, [.setAside, .verify].contains(verb) ? wayBack : "",
        ExitStatus.nothingFound.rawValue
      )
    } catch let error as UsageError {
      return usageError("\(error)")
    } catch RepairError.notConfirmed(let plan) {
      return ("nothing was changed: add --yes to \(plan)\n", "", ExitStatus.found.rawValue)
    } catch {
      let failure = ClusterStep.Failure(error, isInterrupted: commandContext.isInterrupted())
      let next = RepairError.advice(failure.next)
      let errors = "error: \(failure.reason)\nnext: \(next).\n\(wayBack)"
      return (output.printed, errors, failure.status.rawValue)
    }
  }
}

extension ClusterRepair.Options {
  /// Reads the options that select the stack to repair.
  init(_ words: CommandWords, _ commandContext: CommandContext) throws {
    self.init()
    compose = words.options.flatMap { option -> [String] in
      switch option.name {
      case "--project-name": ["-p", option.value]
      case "--file": ["-f", option.value]
      case "--env-file", "--project-directory", "--profile": [option.name, option.value]
      case "--compatibility": [option.name]
      default: []
      }
    }
    services = words.list("--services")
    containers = words.list("--containers")
    isConfirmed = words.has("--yes")
    waivesSnapshot = words.has("--no-backup")
    answer.choice = words["--conflicts"].flatMap(ConflictChoice.init)
    answer.trusted = words.list("--trust")
    timeout = words["--timeout"].flatMap(Double.init)
    let keys = try ClusterKeyOptions(words, commandContext)
    self.keys = { [given = keys.key, usesOwn = keys.usesContainerKeys] node in
      [given, usesOwn ? ClusterKey.value { node.environment[$0] } : nil].compactMap { $0 }
    }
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
