import Platform
import EvidenceFiles
import Essentials
import Analysis
import Diagnosis
import Docker
import Intake
import Live
import Collecting
import Fixing
import Remedies

/// The input of `fix`, which can be analysed repeatedly.
struct FixSource {
  private let input: AnalyzeInput
  /// What is read where the engine does not know the folder's project.
  private let fallback: [String]?
  /// The saved output of a failed build, which no container shows.
  private var buildLogs: [EvidenceSource] = []
  /// Whether a project without containers is an error, unless an edit lets it start.
  private var needsContainers = false
  /// Whether a patch or a model may have the edit that the rules lack.
  private let hasProposer: Bool
  private let knowledge: TriageKnowledge
  private let terminal: Terminal
  private let redacts: Bool
  private let allowsExec: Bool
  /// The options that decide on the plan, and those that name rules on this machine.
  private let planOptions: [String]
  private let ruleOptions: [String]
  let accepted: Set<Remedy.Obstacle.Kind>
  let consent: Consent
  let waivesSnapshots: Bool
  /// The absolute path of the file of `--patch`.
  let patchFile: String?
  /// The command that diagnoses the same input again.
  let commandLine: String
  /// Whether an env file that a bundle lacks may be read from beside it.
  var looksBesideBundle: Bool = true

  /// The time for the checks that a repair is planned with; a busy host must not shorten the plan.
  private static let checkSeconds: Double = 20

  /// The effects to which an option agrees.
  private static let optionalEffects: [RemedyEffect.Kind] = [
    .reverts, .interruptsCluster, .movesData,
  ]

  init(_ words: CommandWords, _ terminal: Terminal) throws {
    self.terminal = terminal
    redacts = !words.has("--no-redact")
    allowsExec = words.has("--exec")
    waivesSnapshots = words.has("--no-backup")
    hasProposer = words.has("--patch") || words.has("--ask")
    patchFile = words["--patch"].flatMap { path in FileSystem.resolved(path) }
    planOptions =
      ["--exec", "--revert", "--with-other-changes", "--discard-unsaved"].filter(words.has)
      + words.all("--ignore").flatMap { ["--ignore", $0] }
    ruleOptions = words.all("--patterns").flatMap { ["--patterns", FolderProject.resolved($0)] }
    accepted = Set([.otherChanges, .olderImage, .unsavedData].filter { words.has($0.option) })
    consent =
      words.has("--apply") && !words.has("--yes")
      ? .asked : .given(Set(Self.optionalEffects.filter { words.has($0.option) }))
    let options = ProjectChoice.Options(words)
    commandLine =
      FixInvocation(
        operands: words.operands, patterns: words.all("--patterns"), ignored: words.all("--ignore"),
        options)?
      .commandLine
      ?? "logtriage fix"
    // With --apply, standard input is for the confirmation, not for a log.
    let paths = words.operands.isEmpty && words.has("--apply") ? ["."] : words.operands
    let areBuildLogs = words.has("--apply") && Self.areBuildLogs(paths)
    if areBuildLogs { buildLogs = paths.map(EvidenceSource.path) }
    if paths.count == 1, options.isEmpty, FolderProject.isProject(paths[0]) {
      let folder = URL(filePath: paths[0]).absoluteURL.standardized.path(percentEncoded: false)
      // Without an operand, the shell's variables choose the project, as they do for compose.
      let chosen = words.operands.isEmpty ? ProjectChoice(from: folder, terminal.environment) : nil
      var stack = RunningStack(chosen ?? .init(folder: folder), terminal.environment)
      stack.acceptsUnstarted = words.has("--apply")
      needsContainers = stack.acceptsUnstarted && !RepairJournals.isOpen(in: folder)
      input = .running(stack, composeFile: nil)
      fallback = words.has("--apply") ? nil : paths
    } else {
      fallback = nil
      do {
        var terminal = terminal
        if words.has("--apply") { terminal.inputIsPiped = false }
        input = try AnalyzeInput.of(areBuildLogs ? [] : words.operands, terminal, options: options)
      } catch {
        throw FixFailure(reason: error.description, kind: .usage)
      }
    }
    var knowledge = try TriageKnowledge(
      terminal.environment, adding: words.all("--patterns"),
      inputs: input.ruleLocations(operands: words.operands))
    knowledge.ignored = words.all("--ignore")
    knowledge.ownLogins = OwnLogins(terminal.environment).all
    self.knowledge = knowledge
  }

  private static func areBuildLogs(_ paths: [String]) -> Bool {
    guard paths.allSatisfy({ path in FileSystem.kind(of: path) == .file }),
      case let files = EvidenceIntake(paths: paths).files
    else { return false }
    return !files.isEmpty && files.allSatisfy { file in file.failedBuild != nil }
  }

  /// The diagnosis with which `fix` begins; after a repair, the output of an earlier build says nothing.
  ///
  /// Ctrl-C ends only its wait for a start, so the caller has to ask whether that was pressed.
  func firstDiagnosis() throws(FixFailure) -> FixDiagnosis {
    let diagnosis = try diagnose(isReviewed: true, holdsInterruption: true, adding: buildLogs)
    if hasProposer && diagnosis.isBroken || Interruption.isRequested { return diagnosis }
    let hasEdit = diagnosis.assessment.remedies.contains { remedy in !remedy.files.isEmpty }
    guard needsContainers, diagnosis.containers.isEmpty, !hasEdit else { return diagnosis }
    throw FixFailure(
      reason:
        "the project in this folder has no container; run logtriage to see what it needs to start")
  }

  /// Analyses the input; the review asks the engine what the remedies would change besides.
  ///
  /// It waits for services that are starting, unless it follows a repair, which watches its own starts.
  func diagnose(
    isReviewed: Bool, followsRepair: Bool = false, holdsInterruption: Bool = false,
    adding logs: [EvidenceSource] = []
  ) throws(FixFailure) -> FixDiagnosis {
    switch input {
    case .paths(let paths):
      let sources = SavedLogProject.sources(paths, terminal.environment)
      return diagnosis(of: try reading(of: sources, terminal), isRunning: false)
    case .running(var stack, _):
      stack.allowsExec = allowsExec
      if isReviewed { stack.checkSeconds = Self.checkSeconds }
      var isRunning = true
      let last = try terminal.afterStart(
        isAwaited: !followsRepair, reportsAtInterruption: holdsInterruption
      ) { terminal throws(FixFailure) in
        let collected = collect(stack, isReviewed: isReviewed, terminal)
        isRunning = (try? collected.get()) != nil
        return try look(at: collected, adding: logs, judgesStarts: !followsRepair, terminal)
      }
      if holdsInterruption, Interruption.isRequested {
        return self.diagnosis(of: last.reading, isRunning: true)
      }
      let diagnosis = diagnosis(
        of: last.reading, isRunning: isRunning, isReviewed: isReviewed && isRunning)
      // Without the engine's description of the containers, no repair can be planned.
      guard !diagnosis.containers.isEmpty || last.problems.isEmpty else {
        throw FixFailure(reason: last.problems.joined(separator: "; "), kind: .unavailable)
      }
      return diagnosis
    }
  }

  private func collect(_ stack: RunningStack, isReviewed: Bool, _ terminal: Terminal)
    -> Result<CollectedStack, DockerProgram.Failure>
  {
    // While a repair waits, a line of progress would overwrite its question.
    defer { if isReviewed { terminal.showProgress("") } }
    do {
      var collected =
        try isReviewed ? stack.collect(progress: terminal.showProgress) : stack.collect()
      // A restart silences many faults, so what a repair sees while it waits is no good state.
      if !isReviewed { collected.remember = nil }
      return .success(collected)
    } catch {
      return .failure(error)
    }
  }

  /// Analyses the containers, or else the files that stand in for them.
  private func look(
    at collected: Result<CollectedStack, DockerProgram.Failure>, adding logs: [EvidenceSource],
    judgesStarts: Bool, _ terminal: Terminal
  ) throws(FixFailure) -> Terminal.Look {
    switch collected {
    case .success(let stack):
      let sources = [.collected(stack)] + logs
      return (try reading(of: sources, judgesStarts: judgesStarts, terminal), stack.problems)
    case .failure(let failure):
      guard let fallback else { throw FixFailure(reason: failure.reason) }
      var files = try reading(of: fallback.map(EvidenceSource.path), terminal)
      files.lead(with: failure)
      return (files, [])
    }
  }

  private func reading(
    of sources: [EvidenceSource], judgesStarts: Bool = true, _ terminal: Terminal
  ) throws(FixFailure) -> BundleReading {
    var options = AnalysisOptions()
    options.looksBesideBundle = looksBesideBundle
    options.judgesStarts = judgesStarts
    do {
      return try knowledge.analyze(sources, options, terminal: terminal)
    } catch {
      let reason = error.messages.joined(separator: "; ")
      throw FixFailure(reason: reason, kind: error.status == .usage ? .usage : .unavailable)
    }
  }

  private func diagnosis(of analysed: BundleReading, isRunning: Bool, isReviewed: Bool = false)
    -> FixDiagnosis
  {
    var reading = analysed
    if isReviewed { reading.keepIncidents(terminal.environment) }
    if isReviewed, let wayBack = reading.wayBack(terminal.environment) {
      reading.outcome.report.add(wayBack)
    }
    reading.offerSafeguards()
    if isReviewed { reading.reviewRemedies(terminal.environment, isStrict: true) }
    var diagnosis = FixDiagnosis(reading, isRunning: isRunning, redacts: redacts)
    diagnosis.untrusted = knowledge.untrustedCauses(among: diagnosis.assessment.causes)
      .union(reading.outcome.sendersCauses)
    (diagnosis.accepted, diagnosis.consent) = (accepted, consent)
    diagnosis.options = planOptions + (isRunning ? ruleOptions : [])
    if isReviewed { reading.trackRepair(terminal.environment) }
    if isReviewed { diagnosis.unfinished = reading.unfinishedRepair(terminal.environment) }
    return diagnosis
  }
}
