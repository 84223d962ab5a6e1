import Analysis
import Diagnosis
import Findings
import ReportModel

/// Analyses the project of a pipe in the background, so that no answer waits for the engine.
struct ProjectAnswers {
  /// The threads only read it.
  private struct SharedReading: @unchecked Sendable {
    let reading: BundleReading?
  }

  private typealias Result = RepeatedAnalysis<SharedReading>.Result

  /// What the lines alone show.
  private struct LineState: Equatable {
    let isBroken: Bool
    let stopped: [String]

    var showsTrouble: Bool { isBroken || !stopped.isEmpty }
  }

  private var analysis = RepeatedAnalysis<SharedReading>()
  /// The analysis that is shown; once the present has overtaken it, it never comes back.
  private var latest: Result?
  private var discarded = 0

  private var lines: LineState?
  /// When the state of the lines last changed, and when it did before that.
  private var lastTurn = ContinuousClock.now
  private var turnBefore = ContinuousClock.now

  /// What the lines and the engine's events were when the last analysis began.
  private var analysedGist: [String] = []
  private var analysedChanges = 0

  /// The shortest time between analyses of a stack in which nothing changes, broken or not.
  private static let pause: (broken: Duration, well: Duration) = (.seconds(4), .seconds(20))
  /// A stack in which containers are made all the time still gets answers.
  private static let maxDiscarded = 2

  /// The newest analysis, unless the lines or a deployment have overtaken it.
  mutating func answer(
    beside answer: LineAnswer, _ history: ProjectHistory,
    analyze: @escaping @Sendable () -> BundleReading?
  ) -> BundleReading? {
    let outcome = answer.reading.outcome
    follow(LineState(isBroken: outcome.report.assessment.isBroken, stopped: answer.stopped))
    if let result = analysis.take() { take(result, lastStop: history.lastStop) }
    if let latest, isOvertaken(latest, by: outcome.report, lastStop: history.lastStop) {
      self.latest = nil
      analysis.schedule(by: .now + Self.pause.broken)
    }
    beginIfDue(gist: outcome.gist, history, analyze)
    return latest?.value.reading
  }

  private mutating func follow(_ state: LineState) {
    guard state != lines else { return }
    lines = state
    turnBefore = lastTurn
    lastTurn = .now
    analysis.schedule(by: .now)
  }

  private func isOvertaken(
    _ result: Result, by present: TriageReport, lastStop: ContinuousClock.Instant?
  ) -> Bool {
    guard let outcome = result.value.reading?.outcome else { return false }
    let assessment = outcome.report.assessment
    // An analysis may have seen the last turn of the lines coming, but not two of them.
    let agrees = assessment.isBroken == lines?.showsTrouble
    guard result.began >= (agrees ? turnBefore : lastTurn) else { return true }
    // Without a fault in the lines, only the next analysis can tell that a deployment has helped.
    if let lastStop, lastStop > result.ended, present.assessment.isBroken { return true }
    let validity = AnalysisValidity(
      analysed: assessment, end: outcome.logs.compactMap(\.last).max(),
      errors: outcome.report.errors.entries)
    return validity.isOvertaken(by: present.assessment, with: present.errors.entries)
  }

  private mutating func beginIfDue(
    gist: [String], _ history: ProjectHistory, _ analyze: @escaping @Sendable () -> BundleReading?
  ) {
    let now = ContinuousClock.now
    // A crash loop has events all the time.
    let hasNewEvents =
      analysedChanges != history.changes && now >= analysis.lastStart + Self.pause.broken
    let isSettled = history.lastStop.map { stop in now >= stop + Self.pause.broken } ?? true
    guard isSettled, analysis.isDue || analysedGist != gist || hasNewEvents,
      analysis.begin({ SharedReading(reading: analyze()) })
    else { return }
    analysedGist = gist
    analysedChanges = history.changes
  }

  /// An analysis that a deployment has overtaken has seen half of each state.
  private mutating func take(_ result: Result, lastStop: ContinuousClock.Instant?) {
    if let lastStop, lastStop > result.began, discarded < Self.maxDiscarded {
      discarded += 1
      analysis.schedule(by: .now)
      return
    }
    latest = result
    discarded = 0
    let assessment = result.value.reading?.outcome.report.assessment
    let mayChangeSoon =
      lines?.isBroken == true || assessment?.isBroken == true
      || assessment?.starts.all.isEmpty == false
    analysis.schedule(after: result, pause: mayChangeSoon ? Self.pause.broken : Self.pause.well)
  }
}
