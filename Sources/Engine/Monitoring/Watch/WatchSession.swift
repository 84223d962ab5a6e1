package import Analysis
package import Collecting
import Diagnosis
import Docker
import Findings
import Intake
import Live
import Platform
package import Redaction
package import Rendering
import ReportModel
import Rules
import Viewing
import WeaviateTriage

/// One watch: it follows containers, reports findings as they come and updates the diagnosis.
///
/// Input from the engine is in `WatchSession+Engine`, output in `WatchSession+Output`.
package final class WatchSession {
  package let options: WatchOptions
  let source: LiveEvidence
  package let display: any WatchDisplay
  let notifications: NotificationRunner?
  let notifier: Notifier?
  /// Redacts all output; nil if redaction is off.
  package var redactor: Redactor?
  private let conclusion: TriageConclusion

  var logs: LiveLogs
  var stack = WatchedStack()
  var clock = EngineClock()
  var evidence = StackEvidence()
  /// The analyzer with the latest responses of the nodes.
  var product = WeaviateAnalyzer()
  var events: [ContainerEvent] = []
  /// The last input lines of services that compose reported as exited and that have not written since.
  var linesAtExit: [String: Int] = [:]

  let inspecting = BackgroundReading<Inspection>()
  let nodeQuery = BackgroundReading<LiveEvidence.Reading>()
  let measuring = BackgroundReading<[ContainerLoad]>()
  var fullAnalyses: FullAnalyses?
  /// The time of the last event, until the inspection that follows it.
  var lastEventTime: ContinuousClock.Instant?
  /// When the first container ended since the last diagnosis.
  var undiagnosedExit: ContinuousClock.Instant?
  var loads: [String: ContainerLoad] = [:]
  /// What is lost of each container's log, by id.
  var damagedLogs: [String: String] = [:]
  var wantsInspection = false
  var wantsNodes = true

  var reportedFindings = ReportedFindings()
  var entries = FindingEntries()
  var newest: [WatchFinding] = []
  package var present: PresentDiagnosis?
  var shown: WatchDiagnosis?
  var shownFingerprint = ""
  var headline = HeadlineHold()
  /// The roots of the last diagnosis that went into the history, and its time.
  var kept: (roots: [String], at: ContinuousClock.Instant) = ([], .now)
  var shownTroubles: Set<String> = []
  var quotedLines = QuotedLines()
  /// The last diagnosis in which a service was failing, not only recovering.
  var worst: WatchDiagnosis?
  package var history: [WatchEpisode] = []
  var traffic = (records: 0, at: ContinuousClock.now, rate: 0)
  /// What quotes lines and is not shown yet, since the next lines may label a secret in them.
  private var held = HeldBack<(WatchSession) -> Void>()
  /// The last records of each service that a full screen may show.
  private(set) var settledRecords: [String: RecentRecords] = [:]
  /// Whether a diagnosis that was shown has a cause of the confidence at which the watch ends.
  private var isConfident = false
  /// The error that kept the watch from completing.
  package var problem: String?

  /// The faults that were open before the watch began; nil until the first diagnosis.
  private var rememberedFaults: [KeptLog]?
  private var shownDisclosures: Set<String> = []

  private let began = ContinuousClock.now
  private var lastFindingsCheck = ContinuousClock.now
  private var lastSettling = ContinuousClock.now
  private var concluded = ContinuousClock.now
  /// The record count at the last diagnosis: requests may fail without any error line.
  private var concludedRecords = 0
  private var reportedErrors = -1
  private var isStale = true
  private var hasNewErrors = false
  private var pace = DiagnosisPace()
  private var inputEnded = false

  /// The minimum interval between checks for findings.
  private static let findingsEvery = Duration.milliseconds(200)
  private static let diagnosisEvery = Duration.seconds(2)
  /// The interval between diagnoses during a fault, whose state may change with time alone.
  private static let againEvery = Duration.seconds(5)
  private static let lastLinesWithin = Duration.milliseconds(500)

  package init(
    _ options: WatchOptions, _ knowledge: TriageKnowledge, source: LiveEvidence,
    display: any WatchDisplay, redactor: Redactor?
  ) {
    self.options = options
    self.source = source
    self.display = display
    self.redactor = redactor
    notifications = options.findingCommand.map {
      NotificationRunner($0, environment: source.environment)
    }
    notifier = Notifier(options, knowledge, source: source, note: display.note)
    conclusion = TriageConclusion(knowledge)
    logs = LiveLogs(knowledge.index)
    logs.zones = options.zonesOfInput(source.environment)
    if options.analyzesProjects { fullAnalyses = FullAnalyses(source, knowledge) }
  }

  /// The engine's time.
  var now: Timestamp { clock.time(.systemTime) }

  // MARK: The loop

  /// Follows the stack until `isEnded`; returns an error message if it cannot start.
  package func run(takeReportRequest: () -> Bool, isEnded: () -> Bool) -> String? {
    let follower = StackFollower(
      program: source.program, choice: options.choice, names: options.names, tail: options.tail,
      since: options.since)
    do {
      defer { follower.stop() }
      if !options.readsInput, let message = begin(try follower.start(), follower) { return message }
      loop(follower, takeReportRequest, isEnded)
    } catch {
      return "\(error.reason); for a saved log: logtriage analyze FILE"
    }
    finish()
    return nil
  }

  private func loop(
    _ follower: StackFollower, _ takeReportRequest: () -> Bool, _ isEnded: () -> Bool
  ) {
    let input = options.readsInput ? [FileDescriptor.standardInput] : []
    while !isEnded(), !display.isExitRequested, !isOver {
      let ready = follower.poll(100, others: input + [display.keys].compactMap { $0 }) { take($0) }
      if ready.contains(.standardInput) { readInput() }
      if let keys = display.keys, ready.contains(keys), display.readKeys() {
        writeRequestedReport()
      }
      logs.flushIdle()
      if !input.isEmpty { takeRunsOfInput() }
      update()
      if takeReportRequest() { writeReport() }
      if inputEnded { return }
    }
  }

  private var isOver: Bool {
    if let duration = options.duration, ContinuousClock.now - began >= .seconds(duration) {
      return true
    }
    if let until = options.until, Timestamp.systemTime >= until { return true }
    return isConfident
  }

  private func readInput() {
    var chunk = [UInt8](repeating: 0, count: 1 << 17)
    let count = chunk.withUnsafeMutableBytes {
      (try? FileDescriptor.standardInput.read(into: $0)) ?? 0
    }
    chunk[..<count].withUnsafeBytes { logs.takeCombined($0) }
    inputEnded = count == 0
  }

  private func update() {
    let now = ContinuousClock.now
    readEngine(now)
    logs.labelsDue(at: now)
    showHeld(dueAt: now)
    pace.take(logs.news.check(at: now))
    notifications?.poll(now)
    if logs.notableRecords != reportedErrors, now - lastFindingsCheck >= Self.findingsEvery {
      reportedErrors = logs.notableRecords
      lastFindingsCheck = now
      hasNewErrors = true
      hold { [findings = logs.pass.matcher.findings.all] session in session.notify(findings) }
    }
    if display.showsLoad, now - lastSettling >= Self.findingsEvery {
      lastSettling = now
      hold { [recent = logs.recent] session in session.settledRecords = recent }
    }
    if let pause = pauseToDiagnosis, now - concluded >= pause { conclude() }
    notifier?.poll()
    if let notes = fullAnalyses?.poll(projects: stack.inspections.compactMap(\.project)) {
      notes.forEach(display.note)
      markStale()
    }
    if display.isDue { showSnapshot(now) }
  }

  /// Delays output until the lines that were read so far may be shown.
  private func hold(_ output: @escaping (WatchSession) -> Void) {
    guard redactor != nil else { return output(self) }
    held.add(output, until: logs.labelsDue(at: .now))
  }

  /// Shows what is due; without a time, all that is held.
  func showHeld(dueAt now: ContinuousClock.Instant?) {
    logs.teach(&redactor)
    while let output = now.map({ now in held.next(at: now) }) ?? held.next() { output(self) }
  }

  /// How long after the last diagnosis the next one is due; nil while it has to wait.
  private var pauseToDiagnosis: Duration? {
    // The engine reports an exit before the last lines of the run, which name its cause.
    if let exit = undiagnosedExit, ContinuousClock.now - exit < Self.lastLinesWithin { return nil }
    if isStale { return Self.diagnosisEvery }
    guard pace.isDue(at: .now) else { return nil }
    if hasNewErrors { return Self.diagnosisEvery }
    // Work that has stalled may write no further line.
    let isQuiet = present?.assessment.verdict == .healthy && logs.records == concludedRecords
    return isQuiet ? Self.againEvery * 3 : Self.againEvery
  }

  func markStale() { isStale = true }

  /// Diagnoses the current state, exactly as `analyze` would.
  func conclude() {
    (concluded, concludedRecords) = (.now, logs.records)
    (isStale, hasNewErrors, undiagnosedExit) = (false, false, nil)
    logs.teach(&redactor)
    let start = Threads.processorTime
    evidence.engine.events = .init(events, source: "docker events")
    evidence.now = now
    if !options.readsInput {
      evidence.engine.inspections = .init(stack.inspections, source: "docker inspect")
      evidence.engine.checks = .init(fullAnalyses?.readings ?? [], source: ChecksFile.name)
    }
    logs.describe(in: &evidence)
    evidence.problems += damagedLogs.values.filter { !evidence.problems.contains($0) }.sorted()
    rememberedFaults = rememberedFaults ?? conclusion.openFaults(among: keptLogsOfContainers)
    let (pass, cuts) = wholeLogs
    var outcome = conclusion.outcome(of: evidence, pass, product: product)
    outcome.report.notes += cuts
    for note in cuts where present?.outcome.report.notes.contains(note) != true {
      display.note(note)
    }
    // A disclosure whose counts have only grown is not shown again.
    for text in outcome.report.disclosures
    where shownDisclosures.insert(text.filter(\.isLetter)).inserted {
      display.note(text)
    }
    let diagnosis = PresentDiagnosis(outcome: outcome)
    let cost = Threads.processorTime - start
    if pace.takeDiagnosis(diagnosis.assessment.verdict, cost: cost, at: .now) {
      logs.news.forgetRates()
    }
    let (before, isBetweenRuns) = (present, stack.isBetweenRuns(at: now))
    present = diagnosis
    if isBetweenRuns { markStale() }
    hold { session in session.announce(diagnosis, after: before, isBetweenRuns: isBetweenRuns) }
  }

  private func announce(
    _ diagnosis: PresentDiagnosis, after before: PresentDiagnosis?, isBetweenRuns: Bool
  ) {
    reportRecoveries(diagnosis, after: before)
    keepIncidentsIfDue()
    notify(diagnosis.outcome.report.findings)
    notifier?.take(diagnosis.outcome.report, containers: stack.inspections, redactor)
    if !isBetweenRuns { notify(diagnosis) }
    guard let wanted = options.exitConfidence else { return }
    isConfident = diagnosis.assessment.causes.contains { $0.confidence >= wanted }
  }

  /// The logs behind their remembered faults, and the notes on those that lack older lines.
  private var wholeLogs: (pass: LogPass, cuts: [String]) {
    var pass = logs.pass
    let cuts = markCutLogs(in: &pass)
    conclusion.resume(rememberedFaults ?? [], in: &pass, of: evidence)
    return (pass, cuts)
  }

  /// The present diagnosis with the incidents of the history, which only reports tell.
  var reportWithHistory: TriageReport? {
    guard let present else { return nil }
    var evidence = evidence
    evidence.history = historyKeeper?.history() ?? StackHistory()
    guard !evidence.history.isEmpty else { return present.outcome.report }
    let (pass, cuts) = wholeLogs
    var report = conclusion.outcome(of: evidence, pass, product: product).report
    report.notes += cuts
    return report
  }

  private func finish() {
    if let inspection = inspecting.take() { take(inspection) }
    conclude()
    showHeld(dueAt: nil)
    keepIncidents()
    display.close()
    notifications?.finish()
    notifier?.finish()
    reportNotificationProblem()
    writeReport()
  }
}
