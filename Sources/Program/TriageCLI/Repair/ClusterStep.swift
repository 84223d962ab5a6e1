import Basics
import Collecting
import Diagnosis
import Findings
import Fixing
import Live
import Platform
import ReportModel
import Weaviate
import WeaviateAdmin

/// Runs a `logtriage cluster` command of a repair, and gives its result as a value.
enum ClusterStep {
  struct Failure {
    var reason: String
    /// With the names of `RepairError.advice`.
    var next: String = "Run {command} again"
    var status: ExitStatus = .found
    /// Whether the next step leaves this cluster, so that the same repair is of no use afterwards.
    private var isFinal = false
    /// Whether the next step edits the settings of a node, which `fix` deploys only when told to.
    private var editsSettings = false

    init(_ error: any Error, isInterrupted: Bool) {
      switch error as? RepairError {
      case _ where isInterrupted: (reason, status) = ("interrupted", .incomplete)
      case .refused(let kind, let text, let way):
        (reason, next) = ("\(text) (\(kind.rawValue))", way)
        isFinal = kind == .noRepairInPlace
        editsSettings = kind == .rebuildDisabled
      case .failed(let text, let way): (reason, next) = (text, way)
      default: (reason, status) = ("\(error)", .incomplete)
      }
    }

    /// The next step for a user who ran `again`, and not the step itself.
    func nextStep(again command: String) -> String {
      let option = " --with-other-changes"
      let again: String = editsSettings ? command.replacing(option, with: "") + option : command
      let advice = RepairError.advice(next, resumedBy: again)
      return isFinal || advice != next ? "\(advice)." : "\(advice). Then run `\(again)`."
    }
  }

  static func run(
    _ call: ClusterCall, timeout: Double?, _ context: CommandContext, under heading: StepHeading?
  ) -> (output: StepOutput, failure: Failure?) {
    var output = StepOutput()
    do {
      let words = try parse(call, timeout: timeout)
      try perform(call.verb, words, context, under: heading) {
        try call.verb.run($0, words, output: &output)
      }
      return (output, nil)
    } catch {
      return (output, Failure(error, isInterrupted: context.isInterrupted()))
    }
  }

  /// What the user has to know before agreeing to these steps; it changes nothing.
  static func warnings(_ calls: [ClusterCall], _ context: CommandContext) -> [String] {
    let signOfLife = SignOfLife { CommandLineProgram.writeError($0 + "\n") }
    defer { signOfLife.end() }
    return calls.distinct(by: \.verb).flatMap { call -> [String] in
      guard let words = try? parse(call, timeout: nil) else { return [] }
      return (try? call.verb.forecast(repair(words, context, signOfLife), words)) ?? []
    }.distinct()
  }

  /// Does some work on the cluster that the options select.
  static func perform(
    _ verb: ClusterVerb, _ words: CommandWords, _ context: CommandContext,
    under heading: StepHeading? = nil, _ work: (ClusterRepair) throws -> Void
  ) throws {
    let signOfLife = SignOfLife { [isQuiet = words.has("--quiet")] line in
      guard !isQuiet else { return }
      heading?.show()
      CommandLineProgram.writeError(line + "\n")
    }
    defer { signOfLife.end() }
    let repair = try repair(words, context, signOfLife, under: heading)
    if let script = SnapshotStore(context.environment).interruptedScript(in: repair.project),
      let command = WayBack(script: script).command
    {
      throw RepairError.failed(
        "nothing was changed: the restore of a snapshot is unfinished", next: "Run `\(command)`")
    }
    if verb.needsOneCluster { try repair.requireOneCluster() }
    // From here on a signal ends the command between two calls, after its cleanup.
    Interruption.holdEverySignal()
    do { try work(repair) } catch {
      repair.logStoppedClients()
      throw error
    }
  }

  private static func parse(_ call: ClusterCall, timeout: Double?) throws -> CommandWords {
    let limit: [String] = timeout.map { ["--timeout", "\(Int($0))"] } ?? []
    return try CommandWords(limit + call.arguments, of: call.verb.syntax)
  }

  private static func repair(
    _ words: CommandWords, _ context: CommandContext, _ signOfLife: SignOfLife,
    under heading: StepHeading? = nil
  ) throws -> ClusterRepair {
    let environment: [String: String] = context.environment
    var options = try ClusterRepair.Options(words, context)
    options.isRemote = EngineLocation(environment: environment) != .local
    // A check of named containers reads no file of this machine, and changes nothing.
    let onlyLooks: Bool =
      (words.has("--check") || words.has("--check-others")) && !options.containers.isEmpty
    guard onlyLooks || !options.isRemote else {
      throw RepairError.refused(
        .remoteEngine, "the engine is remote", next: "Run this command on its machine")
    }
    let host = LocalRepairHost(
      commandContext: context, composeFiles: words.all("--file"), isQuiet: words.has("--quiet"),
      heading: heading, signOfLife: signOfLife)
    let transport = ContainerTransport(
      WebTransport(environment: environment, perHost: 16),
      engine: DockerProgram(environment: environment).name, environment: environment)
    return try ClusterRepair(
      options, host: host, transport: OwnLogins(environment).noting(transport))
  }
}
