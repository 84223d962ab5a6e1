package import Analysis
import Collecting
import Diagnosis
package import EvidenceFiles
import Findings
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
  /// Compose prints short logs first, so the start of a long input is kept too.
  private let unread = Mutex(LineWindow(kept: (first: 512 << 10, newest: 1 << 20)))
  private let thread = Mutex<Background<Void>?>(nil)
  private let isStopped = Atomic(false)
  private let shown = Mutex<[String]>([])

  /// Creates a watch; `show` receives each answer that differs from the one before.
  package init(
    _ knowledge: Background<TriageKnowledge>, _ environment: [String: String], origin: PipeOrigin?,
    analyzeProject: @escaping @Sendable () -> BundleReading?,
    show: @escaping @Sendable (BundleReading) -> Void
  ) {
    (self.knowledge, self.environment, self.origin) = (knowledge, environment, origin)
    self.analyzeProject = analyzeProject
    self.show = show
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
    watch(options, until: { project != nil }) { outcome in
      if .now - asked >= pause {
        (project, asked, pause) = (origin?.provenName(), .now, min(pause * 2, .seconds(30)))
      }
      guard project == nil, !outcome.logs.isEmpty else { return }
      var outcome = outcome
      outcome.report.isLive = true
      if unread.withLock({ $0.hasDroppedLines }) {
        outcome.report.markIncomplete(by: ["Only the final report has all lines of a long log"])
      }
      showIfNew(BundleReading(intake: EvidenceIntake(paths: []), outcome: outcome))
    }
    return project
  }

  /// The session tells when to look; the answer is a whole analysis, with files and checks.
  private func follow(_ project: String) {
    var options = WatchOptions()
    options.choice = ContainerChoice(project: project)
    var (seen, due): ([String], ContinuousClock.Instant) = ([], .now)
    func answer() {
      let start = ContinuousClock.now
      let reading = analyzeProject()
      if let reading { showIfNew(reading) }
      if seen.isEmpty { seen = reading?.outcome.gist ?? [] }
      // The two may see a change at different times, and only the analysis knows the good state.
      let pause = Duration.seconds(reading?.outcome.gist == seen ? 20 : 2)
      due = .now + max(pause, (.now - start) * 10)
    }
    shown.withLock { $0 = [] }
    answer()
    watch(options, until: { false }) { outcome in
      guard outcome.gist != seen || due <= .now else { return }
      seen = outcome.gist
      answer()
    }
  }

  private func watch(
    _ options: WatchOptions, until isDone: () -> Bool, _ body: (TriageRun.Outcome) -> Void
  ) {
    let session = WatchSession(
      options, knowledge.value, source: LiveEvidence(environment: environment),
      display: SilentDisplay(), redactor: nil)
    var last = session.concluded
    _ = session.run(takeReportRequest: { false }) {
      if !isEnded, session.concluded != last, let present = session.present,
        !session.stack.isBetweenRuns(at: session.now)
      {
        last = session.concluded
        body(present.outcome)
      }
      return isEnded || isDone()
    }
  }

  private func showIfNew(_ reading: BundleReading) {
    let gist = reading.outcome.gist
    if !isEnded, shown.withLock({ exchange(&$0, with: gist) }) != gist { show(reading) }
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
