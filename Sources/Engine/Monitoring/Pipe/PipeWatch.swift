package import Analysis
import Collecting
package import Diagnosis
package import EvidenceFiles
import Findings
import Intake
package import Live
import Redaction
import ReportModel
import Synchronization

/// Answers while a pipe stays open: a ``WatchSession`` on a thread beside the pipe's analysis.
///
/// The session judges a copy of the lines. Where they prove a project, its analysis refines that.
package final class PipeWatch: Sendable {
  private let knowledge: Background<TriageKnowledge>
  private let environment: [String: String]
  private let origin: PipeOrigin?
  private let analyzeProject: @Sendable () -> BundleReading?
  private let review: @Sendable (BundleReading) -> BundleReading
  private let show: @Sendable (BundleReading) -> Void
  private let announce: @Sendable (_ restarting: [String], _ isBroken: Bool) -> Void
  private let shown = Mutex(ShownFaults())
  /// Compose prints short logs first, so the start of a long input is kept too.
  private let unread = Mutex(LineWindow(kept: (first: 512 << 10, newest: 1 << 20)))
  private let thread = Mutex<Background<Void>?>(nil)
  private let isStopped = Atomic(false)

  /// Creates a watch; `show` receives each new answer, and `announce` the services that delay one.
  package init(
    _ knowledge: Background<TriageKnowledge>, _ environment: [String: String], origin: PipeOrigin?,
    analyzeProject: @escaping @Sendable () -> BundleReading?,
    review: @escaping @Sendable (BundleReading) -> BundleReading,
    show: @escaping @Sendable (BundleReading) -> Void,
    announce: @escaping @Sendable (_ restarting: [String], _ isBroken: Bool) -> Void
  ) {
    (self.knowledge, self.environment, self.origin) = (knowledge, environment, origin)
    (self.analyzeProject, self.review) = (analyzeProject, review)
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

  /// A sentence for each fault that was shown, and that is not a present one of the last report.
  package func notes(beside assessment: Assessment) -> [String] {
    shown.withLock { $0.notes(beside: assessment) }
  }

  private func run() {
    var options = WatchOptions()
    options.copiedInput = { self.unread.withLock { $0.take() } }
    options.readsInput = true
    let session = WatchSession(
      options, knowledge.value, source: LiveEvidence(environment: environment),
      display: SilentDisplay(), redactor: nil)
    var (gate, project) = (AnswerGate(), ProjectAnswers(analyze: analyzeProject, review: review))
    _ = session.run(takeReportRequest: { false }) {
      if isStopped.load(ordering: .relaxed) { return true }
      guard let lines = session.present?.outcome, !lines.logs.isEmpty else { return false }
      let history = origin?.history
      let analysis = history.flatMap { project.answer(beside: lines, $0) }
      let stops = session.pipedStops.merging(history?.stops ?? [:], uniquingKeysWith: max)
      let restarting = stops.filter { .now - $0.value < AnswerGate.restartTime }.keys.sorted()
      offer(analysis ?? reading(of: lines), restarting, to: &gate)
      return false
    }
  }

  private func reading(of lines: TriageRun.Outcome) -> BundleReading {
    var reading = BundleReading(intake: EvidenceIntake(paths: []), outcome: lines)
    reading.outcome.report.isLive = true
    if unread.withLock({ $0.hasDroppedLines }) {
      reading.outcome.report.markIncomplete(by: [
        "Only the final report has all lines of a long log"
      ])
    }
    reading.learnOtherSecrets = { [origin, environment] redactor in
      ProjectChoice(from: ".", environment)?.learn(into: &redactor, environment)
      origin?.history?.learn(into: &redactor)
    }
    return reading
  }

  private func offer(_ reading: BundleReading, _ restarting: [String], to gate: inout AnswerGate) {
    let isBroken = reading.outcome.report.assessment.isBroken
    let dangers = reading.outcome.report.assessment.remedies.compactMap(\.danger)
    switch gate.take(
      reading.outcome.gist + dangers, isBroken: isBroken, isRestarting: !restarting.isEmpty,
      at: .now)
    {
    case .show:
      shown.withLock { $0.take(reading, at: .systemTime) }
      show(reading)
    case .announceRestarts: announce(restarting, isBroken)
    case .wait: break
    }
  }
}

extension TriageRun.Outcome {
  /// What makes an answer another one; counts, times and the phases of a crash loop do not.
  var gist: [String] {
    let assessment = report.assessment
    let causes = assessment.causes.filter { $0.confidence > .possible }
    let basis = containers.isEmpty ? "lines" : "project"
    return [assessment.verdict.rawValue, basis] + assessment.incidents.map(\.root).sorted()
      + causes.map { $0.id + $0.title.filter(\.isLetter) }.sorted()
  }
}
