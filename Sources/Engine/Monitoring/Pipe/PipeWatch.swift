package import Analysis
import Collecting
package import Diagnosis
package import EvidenceFiles
import Failures
import Findings
import Intake
package import Live
import Platform
import ReportModel
import Synchronization
import Viewing
import WeaviateTriage

/// Answers while a pipe stays open, on a thread beside the pipe's analysis.
///
/// It judges a copy of the lines. Where they prove a project, its analysis refines that.
package final class PipeWatch: Sendable {
  private let knowledge: Background<TriageKnowledge>
  private let environment: [String: String]
  private let origin: PipeOrigin?
  private let analyzeProject: @Sendable () -> BundleReading?
  private let show: @Sendable (BundleReading) -> Void
  private let announce: @Sendable (String) -> Void
  private let shown = Mutex(ShownFaults())
  private let headline = Mutex(HeadlineHold())
  /// Compose prints short logs first, so the start of a long input is kept too.
  private let unread = Mutex(LineWindow(kept: (first: 512 << 10, newest: 1 << 20)))
  private let thread = Mutex<Background<Void>?>(nil)
  private let isStopped = Atomic(false)

  /// The shortest time between two diagnoses of the lines.
  private static let pause = Duration.milliseconds(600)

  /// Creates a watch; `show` receives each new answer, and `announce` a verdict without a report.
  package init(
    _ knowledge: Background<TriageKnowledge>, _ environment: [String: String], origin: PipeOrigin?,
    analyzeProject: @escaping @Sendable () -> BundleReading?,
    show: @escaping @Sendable (BundleReading) -> Void,
    announce: @escaping @Sendable (String) -> Void
  ) {
    (self.knowledge, self.environment, self.origin) = (knowledge, environment, origin)
    (self.analyzeProject, self.show, self.announce) = (analyzeProject, show, announce)
  }

  /// Takes the next bytes, and never makes the reader wait for a diagnosis.
  package func take(_ bytes: UnsafeRawBufferPointer, _ pace: PipeSource.Pace) {
    unread.withLock { $0.append(bytes) }
    guard pace.isFollowed else { return }
    thread.withLock { $0 = $0 ?? Background { self.run() } }
  }

  /// Ends the thread, and waits for it.
  package func stop() {
    isStopped.store(true, ordering: .relaxed)
    thread.withLock { $0.take() }?.value
  }

  /// A sentence for each fault that was shown, and that is not a present one of the last report.
  package func notes(beside assessment: Assessment) -> [String] {
    shown.withLock { $0.notes(beside: assessment) }
  }

  private func run() {
    var logs = LiveLogs(knowledge.value.index)
    logs.readsAsAnalysis = true
    logs.zones = origin?.zones
    var (gate, restarts) = (AnswerGate(), Restarts())
    var project = ProjectAnswers()
    var lines: LineAnswer?
    var held = HeldBack<LineAnswer>()
    var (pace, hasNewLines, hasDiagnosis) = (DiagnosisPace(), false, false)
    var due = ContinuousClock.now + Self.pause
    while !isStopped.load(ordering: .relaxed) {
      Poller.sleep(seconds: 0.1)
      let (now, history) = (ContinuousClock.now, origin?.history)
      if now >= due {
        let (bytes, known) = (unread.withLock { $0.take() }, logs.records)
        for offset in stride(from: 0, to: bytes.count, by: 1 << 16) {
          bytes[offset...].prefix(1 << 16).withUnsafeBytes { logs.takeCombined($0) }
        }
        logs.flushIdle()
        let labelsDue = logs.labelsDue(at: now)
        // The exits before the first diagnosis are history, and the engine knows stops from crashes.
        for exit in logs.takeEnds() where hasDiagnosis && history == nil {
          restarts.add(exit: exit.status, of: exit.service, at: now)
        }
        // At most a quarter of the time goes to reading, so that a fast log is not slowed.
        let rest = max(Self.pause, (.now - now) * 3)
        if !bytes.isEmpty || logs.records > known { hasNewLines = true }
        pace.take(logs.news.check(at: now))
        if gate.isWaiting { pace.confirm() }
        if hasNewLines, pace.isDue(at: now) {
          if let answer = diagnose(&logs, &pace) {
            held.add(answer, until: labelsDue)
            hasDiagnosis = true
          }
          hasNewLines = false
        }
        // An answer quotes lines, and waits as they do; all lines up to `now` have been read.
        while let answer = held.next(at: now) { lines = answer }
        due = .now + rest
      }
      guard let lines else { continue }
      if let stop = history?.lastStop { restarts.add(stop: stop) }
      let analysis = history.flatMap { project.answer(beside: lines, $0, analyze: analyzeProject) }
      var reading = analysis ?? lines.reading
      reading.outcome.secrets += logs.secrets
      if history != nil, analysis == nil {
        reading.outcome.report.assessment.leaveOutagesUncounted()
      }
      offer(
        reading, stopped: analysis == nil ? lines.stopped : [],
        isRestarting: restarts.areUnderWay(at: now), to: &gate)
    }
  }

  private func diagnose(_ logs: inout LiveLogs, _ pace: inout DiagnosisPace) -> LineAnswer? {
    let start = Threads.processorTime
    guard let lines = answer(of: logs) else { return nil }
    let verdict = lines.reading.outcome.report.assessment.verdict
    if pace.takeDiagnosis(verdict, cost: Threads.processorTime - start, at: .now) {
      logs.news.forgetRates()
    }
    return lines
  }

  private func answer(of logs: LiveLogs) -> LineAnswer? {
    guard logs.records > 0 else { return nil }
    var evidence = StackEvidence()
    logs.describe(in: &evidence)
    let pass = logs.pass
    let outcome = TriageConclusion(knowledge.value).outcome(
      of: evidence, pass, product: WeaviateAnalyzer())
    var reading = BundleReading(intake: EvidenceIntake(paths: []), outcome: outcome)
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
    let stopped = pass.containers.filter { $0.value.allSatisfy(\.activity.endsWithStop) }
    return (reading, stopped.keys.sorted())
  }

  private func offer(
    _ reading: BundleReading, stopped: [String], isRestarting: Bool, to gate: inout AnswerGate
  ) {
    let assessment = reading.outcome.report.assessment
    let verdict = assessment.verdict.rawValue
    let answer = HeadlineHold.Answer(assessment, hasProject: !reading.outcome.containers.isEmpty)
    if isRestarting || !assessment.isBroken { headline.withLock { $0.show(nil) } }
    guard headline.withLock({ $0.admits(answer, at: .now) }) else { return }
    if assessment.isBroken, isRestarting {
      // The cause on the screen says more than this notice, also while it is being repaired.
      guard gate.shownVerdict != verdict, gate.admits([verdict], at: .now) else { return }
      announce(
        "\(verdict.uppercased())  Containers are stopping or restarting; the cause will follow shortly."
      )
    } else if !assessment.isBroken, !stopped.isEmpty {
      guard gate.admits(["stopped"] + stopped, at: .now) else { return }
      announce(
        "STOPPED  \(SanitizedText.line(Phrase.list(stopped, max: 3))) exited, and logged nothing since."
      )
    } else if gate.admits(reading.outcome.gist + assessment.remedies.compactMap(\.danger), at: .now)
    {
      shown.withLock { $0.take(reading, at: .systemTime) }
      headline.withLock { $0.show(answer) }
      show(reading)
    }
  }
}

/// What the lines of a pipe say by themselves, and the services whose logs all end with a stop.
typealias LineAnswer = (reading: BundleReading, stopped: [String])

extension TriageRun.Outcome {
  /// What makes an answer another one; counts, times and the phases of a crash loop do not.
  var gist: [String] {
    let assessment = report.assessment
    let causes = assessment.causes.filter { $0.confidence > .possible }
    let basis = containers.isEmpty ? "lines" : "project"
    let roots: [String] = assessment.incidents.map(\.root).sorted()
    // A headline names the route of its error, if that has only one.
    let routes: [String] = roots.compactMap { root in
      let error = report.errors.entries.first { entry in
        entry.service == root && entry.status == .current && !entry.work.isEmpty
      }
      return error?.work.count == 1 ? error?.work.first : nil
    }
    // The headline of a recovered stack counts its outages.
    let outages = assessment.verdict == .recovered ? ["\(assessment.recovered.count)"] : []
    return [assessment.verdict.rawValue, basis] + roots + routes + outages
      + causes.map { $0.id + $0.title.filter(\.isLetter) }.sorted()
  }
}

extension Assessment {
  /// Only the engine tells a deployment from an outage, so the lines of a project state no count.
  mutating func leaveOutagesUncounted() {
    if verdict == .recovered { judgement.summary = "Nothing is broken now." }
  }
}
