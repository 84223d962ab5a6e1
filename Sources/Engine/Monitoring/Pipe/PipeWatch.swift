package import Analysis
import Collecting
import Diagnosis
import Docker
package import EvidenceFiles
import Findings
import Intake
package import Live
import ReportModel
import Synchronization

/// Answers while a pipe stays open: a ``WatchSession`` on a thread beside the pipe's analysis.
///
/// The session follows the pipe's project if that is proven, and else a copy of the lines.
package final class PipeWatch: Sendable {
  private let knowledge: Background<TriageKnowledge>
  private let environment: [String: String]
  private let origin: PipeOrigin?
  private let analyzeProject: @Sendable () -> BundleReading?
  private let show: @Sendable (BundleReading) -> Void
  private let announce: @Sendable (_ restarting: [String]) -> Void
  /// Compose prints short logs first, so the start of a long input is kept too.
  private let unread = Mutex(LineWindow(kept: (first: 512 << 10, newest: 1 << 20)))
  private let thread = Mutex<Background<Void>?>(nil)
  private let isStopped = Atomic(false)

  /// Creates a watch; `show` receives each new answer, and `announce` the services that delay one.
  package init(
    _ knowledge: Background<TriageKnowledge>, _ environment: [String: String], origin: PipeOrigin?,
    analyzeProject: @escaping @Sendable () -> BundleReading?,
    show: @escaping @Sendable (BundleReading) -> Void,
    announce: @escaping @Sendable (_ restarting: [String]) -> Void
  ) {
    (self.knowledge, self.environment, self.origin) = (knowledge, environment, origin)
    self.analyzeProject = analyzeProject
    (self.show, self.announce) = (show, announce)
  }

  /// Takes the next bytes, and never makes the reader wait for a diagnosis.
  package func take(_ bytes: UnsafeRawBufferPointer, _ pace: PipeSource.Pace) {
    unread.withLock { $0.append(bytes) }
    guard pace.isFollowed else { return }
    thread.withLock { $0 = $0 ?? Background { self.run() } }
  }

  /// Ends the session, and waits for it.
  package func stop() {
    isStopped.store(true, ordering: .relaxed)
    thread.withLock { $0.take() }?.value
  }

  private var isEnded: Bool { isStopped.load(ordering: .relaxed) }

  private func run() {
    if let project = origin?.provenName() ?? followLines() { follow(project) }
  }

  /// Follows the lines until they end, or until they prove a project, which it returns.
  private func followLines() -> String? {
    var options = WatchOptions()
    options.copiedInput = { self.unread.withLock { $0.take() } }
    options.readsInput = true
    var project: String?
    var (asked, pause) = (ContinuousClock.now, Duration.seconds(1))
    var gate = AnswerGate()
    watch(options, until: { project != nil }) { outcome, isNew, restarting in
      guard isNew || gate.isWaiting else { return }
      if .now - asked >= pause {
        (project, asked, pause) = (origin?.provenName(), .now, min(pause * 2, .seconds(30)))
      }
      guard project == nil, !outcome.logs.isEmpty else { return }
      var outcome = outcome
      outcome.report.isLive = true
      if unread.withLock({ $0.hasDroppedLines }) {
        outcome.report.markIncomplete(by: ["Only the final report has all lines of a long log"])
      }
      offer(
        BundleReading(intake: EvidenceIntake(paths: []), outcome: outcome), restarting, to: &gate)
    }
    return project
  }

  /// The session tells when to look; the answer is a whole analysis, with files and checks.
  private func follow(_ project: String) {
    var options = WatchOptions()
    options.choice = ContainerChoice(project: project)
    var (seen, due): ([String], ContinuousClock.Instant) = ([], .now)
    var gate = AnswerGate()
    func answer(_ restarting: [String]) {
      let start = ContinuousClock.now
      let reading = analyzeProject()
      if let reading { offer(reading, restarting, to: &gate) }
      if seen.isEmpty { seen = reading?.outcome.gist ?? [] }
      // The two may see a change at different times, and only the analysis knows the good state.
      let pause = Duration.seconds(reading?.outcome.gist == seen ? 20 : 2)
      due = .now + (gate.isWaiting ? AnswerGate.holdTime : max(pause, (.now - start) * 10))
    }
    answer([])
    watch(options, until: { false }) { outcome, isNew, restarting in
      guard outcome.gist != seen || due <= .now && (isNew || gate.isWaiting) else { return }
      seen = outcome.gist
      answer(restarting)
    }
  }

  /// Runs a session, and calls `body` with its last diagnosis at each turn of its loop.
  private func watch(
    _ options: WatchOptions, until isDone: () -> Bool,
    _ body: (TriageRun.Outcome, _ isNew: Bool, _ restarting: [String]) -> Void
  ) {
    let session = WatchSession(
      options, knowledge.value, source: LiveEvidence(environment: environment),
      display: SilentDisplay(), redactor: nil)
    var last = session.concluded
    _ = session.run(takeReportRequest: { false }) {
      if !isEnded, let present = session.present {
        let isNew = exchange(&last, with: session.concluded) != session.concluded
        body(present.outcome, isNew, session.restarting)
      }
      return isEnded || isDone()
    }
  }

  private func offer(_ reading: BundleReading, _ restarting: [String], to gate: inout AnswerGate) {
    guard !isEnded else { return }
    switch gate.take(reading.outcome.gist, isRestarting: !restarting.isEmpty, at: .now) {
    case .show: show(reading)
    case .announceRestarts: announce(restarting)
    case .wait: break
    }
  }
}

extension WatchSession {
  /// The services that somebody has just stopped or created, by the engine or by compose's lines.
  fileprivate var restarting: [String] {
    let recent = events.reversed().prefix { event in
      event.time.map { .seconds(now.seconds(since: $0)) < AnswerGate.restartTime } ?? false
    }
    let byEngine = recent.filter { ["kill", "stop", "create"].contains($0.action) }.map(\.service)
    let byLines = pipedStops.filter { .now - $0.value < AnswerGate.restartTime }.keys
    return Set(byEngine + byLines).filter { !$0.isEmpty }.sorted()
  }
}

extension TriageRun.Outcome {
  /// What makes an answer another one; counts, times and the phases of a crash loop do not.
  var gist: [String] {
    let assessment = report.assessment
    let causes = assessment.causes.filter { $0.confidence > .possible }
    return [assessment.verdict.rawValue] + assessment.incidents.map(\.root).sorted()
      + causes.map { $0.id + $0.title.filter(\.isLetter) }.sorted()
  }
}
