import Essentials
import Collecting
import Diagnosis
import Findings
import Fixing
import Live
import Platform
import Redaction
import StackModel
import WeaviateAdmin

/// A compose project on this machine, as the site of `fix --apply`.
final class LocalRepairSite: RepairSite {
  private let project: ProjectSite
  private let source: FixSource
  private let commandContext: CommandContext
  private let user: any RepairUser
  private let timeout: Double?
  private let redactor: Redactor
  /// The command that continues the repair of a cluster.
  private let again: String
  private let start = ContinuousClock.now
  private(set) var outputOfLastFailure: String = ""
  /// The script of the snapshot from before the repair of a cluster, once there is one.
  private(set) var wayBack: WayBack?
  /// The warnings of the plan, which no step repeats.
  private var planned: [String] = []

  private static let keptLines = 30

  init(
    _ diagnosis: FixDiagnosis, _ source: FixSource, _ commandContext: CommandContext,
    user: any RepairUser, timeout: Double?
  ) throws(FixFailure) {
    project = try ProjectSite(
      diagnosis.containers, planned: diagnosis.planned, commandContext.environment)
    (self.source, self.commandContext) = (source, commandContext)
    (self.user, self.timeout, redactor) = (user, timeout, diagnosis.redactor)
    // The refusal of a repair during a restore has that script itself.
    wayBack = diagnosis.wayBack?.isRestoring == false ? diagnosis.wayBack : nil
    again =
      diagnosis.assessment.remedies.first(where: \.isClusterRepair).map {
        diagnosis.command(applying: $0, by: source.commandLine)
      } ?? source.commandLine + " --apply"
  }

  var name: String { project.name }
  var folder: String { project.folder }

  func resolvedPath(of path: String) -> String? { project.resolvedPath(of: path) }

  func diagnose(isTrial: Bool) throws(FixFailure) -> FixDiagnosis {
    try source.diagnose(isReviewed: !isTrial, followsRepair: true)
  }

  func review(_ remedy: Remedy) throws(FixFailure) -> Remedy {
    let renews = remedy.operations.contains { $0.endsProcess || $0.action == .update }
    guard renews || remedy.isApplicable else { return remedy }
    let now: FixDiagnosis = try diagnose(isTrial: true)
    var present = try ProjectSite(now.containers, planned: now.planned, commandContext.environment)
    present.patchFile = source.patchFile
    return RepairReview(present, isStrict: true).review([remedy]).remedies[0]
  }

  func warnings(about remedy: Remedy) -> [String] {
    // The forecast of a split's first step covers the others.
    let calls = remedy.steps.flatMap { $0.clusterCalls ?? [] }
      .filter { !remedy.joinsCluster || $0.verb == .setAside }.map(withWaiver)
    planned = calls.isEmpty ? [] : inFolder { ClusterStep.warnings(calls, commandContext) } ?? []
    guard remedy.isClusterRepair, !remedy.joinsCluster else { return planned }
    return planned + [ClusterVerb.withoutSnapshot]
  }

  private func withWaiver(_ call: ClusterCall) -> ClusterCall {
    call.verb == .setAside && source.waivesSnapshots ? call.adding(["--no-backup"]) : call
  }

  func accept(editsOf remedy: Remedy) -> String? {
    OwnEdits.record(
      remedy.files.filter { file in !file.isSaved }, areReloaded: !remedy.reloaded.isEmpty,
      in: folder,
      environment: commandContext.environment)
    return project.refusal(of: remedy.operations)
  }

  func configuration(of invocation: ComposeInvocation) -> String? {
    project.configuration(of: invocation)
  }

  func run(_ call: [String]) -> String? {
    let result = project.run(call)
    guard result.status != 0 else { return nil }
    FailedBuildStore(of: folder, commandContext.environment)?.keep(
      result.output, redactor: redactor)
    let lines = result.output.split(separator: 0x0a).suffix(Self.keptLines)
    outputOfLastFailure = String(decoding: Array(lines.joined(separator: [0x0a])), as: UTF8.self)
    return result.lastLine
  }

  func output(of call: [String], variables: [String: String], seconds: Double) -> String? {
    project.text(of: call, variables: variables, seconds: seconds)
  }

  func check(_ snapshot: Snapshot) -> SnapshotCheck {
    SnapshotStore(commandContext.environment).check(snapshot)
  }

  func take(_ snapshot: Snapshot) -> SnapshotStore.Result {
    SnapshotStore(commandContext.environment).take(snapshot) { line in user.show(line) }
  }

  func run(cluster call: ClusterCall, announce: (() -> Void)?) -> OperationResult {
    let call: ClusterCall = withWaiver(call)
    let heading: StepHeading? = announce.map {
      StepHeading(commandContext.terminal, after: planned, show: $0)
    }
    // The check changes nothing, and takes long.
    if call.verb == .verify { heading?.show() }
    let ended = inFolder { ClusterStep.run(call, timeout: timeout, commandContext, under: heading) }
    heading?.showProgress("")
    guard let result = ended else {
      return .failed("\(folder) cannot be entered.", hasAdvice: false)
    }
    var redactor = redactor
    if !result.output.text.isEmpty || result.failure != nil { heading?.show() }
    if !result.output.text.isEmpty { user.show(redactor.redact(result.output.text)) }
    wayBack = result.output.wayBack ?? wayBack
    if let failure = result.failure {
      return .failed(
        "error: \(failure.reason)\nnext: \(failure.nextStep(again: again))", hasAdvice: true)
    }
    return result.output.verdict.map {
      $0.isWhole ? .verified($0.line) : .verifiedWithLoss($0.closingWords)
    }
      ?? .done
  }

  /// The cluster commands keep their journal and archives in the current folder.
  private func inFolder<Value>(_ work: () -> Value) -> Value? {
    let origin = FileManager.default.currentDirectoryPath
    guard FileManager.default.changeCurrentDirectoryPath(folder) else { return nil }
    defer { _ = FileManager.default.changeCurrentDirectoryPath(origin) }
    return work()
  }

  func line(_ call: [String]) -> String { project.line(call) ?? "docker" }

  var engineTime: Timestamp {
    let output = project.run(["info", "--format", "{{.SystemTime}}"]).output
    let times = output.split(separator: 10).compactMap {
      Timestamp(rfc3339: String(decoding: $0, as: UTF8.self))
    }
    return times.first ?? .systemTime
  }

  var seconds: Double { (ContinuousClock.now - start) / .seconds(1) }

  func pause() { Poller.sleep(seconds: 1) }

  func holdSignals() { Interruption.holdEverySignal() }

  var isInterrupted: Bool { Interruption.isRequested }
}
