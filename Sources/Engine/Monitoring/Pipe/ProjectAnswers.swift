import Analysis
import Diagnosis
import ReportModel

/// Analyses the project of a pipe in the background, so that no answer waits for the engine.
struct ProjectAnswers {
  /// The threads only read it.
  private struct Result: @unchecked Sendable {
    let reading: BundleReading?
    let began: ContinuousClock.Instant
  }

  private let background = BackgroundReading<Result>()
  private var latest: Result?
  private var discarded = 0
  private var due = ContinuousClock.now
  private var analysed: (gist: [String], changes: Int) = ([], 0)
  /// Whether the lines show a fault, what they show as stopped, and when that last changed.
  private var lines: (isBroken: Bool, stopped: [String], since: ContinuousClock.Instant)?

  /// The shortest time between analyses of a stack in which nothing changes, broken or not.
  private static let pause: (broken: Duration, well: Duration) = (.seconds(4), .seconds(20))
  /// A stack in which containers are made all the time still gets answers.
  private static let maxDiscarded = 2

  /// The newest analysis, unless the lines have turned against it since it began.
  mutating func answer(
    beside answer: LineAnswer, _ history: ProjectHistory,
    analyze: @escaping @Sendable () -> BundleReading?
  ) -> BundleReading? {
    let (outcome, lastStop) = (answer.reading.outcome, history.lastStop)
    let (now, isBroken) = (ContinuousClock.now, outcome.report.assessment.isBroken)
    if lines?.isBroken != isBroken || lines?.stopped != answer.stopped {
      (lines, due) = ((isBroken, answer.stopped, now), now)
    }
    if let result = background.take() { take(result, lastStop: lastStop) }
    // A crash loop has events all the time.
    let isRested = now >= (latest?.began ?? now) + Self.pause.broken
    let isSettled = lastStop.map { now >= $0 + Self.pause.broken } ?? true
    let isNew = analysed.gist != outcome.gist || analysed.changes != history.changes && isRested
    if isSettled, now >= due || isNew,
      background.begin({ Result(reading: analyze(), began: now) })
    {
      analysed = (outcome.gist, history.changes)
    }
    guard let latest, let reading = latest.reading else { return nil }
    let agrees = reading.outcome.report.assessment.isBroken == (isBroken || !answer.stopped.isEmpty)
    return agrees || latest.began >= lines?.since ?? now ? reading : nil
  }

  /// An analysis that a deployment has overtaken has seen half of each state.
  private mutating func take(_ result: Result, lastStop: ContinuousClock.Instant?) {
    if let lastStop, lastStop > result.began, discarded < Self.maxDiscarded {
      (discarded, due) = (discarded + 1, .now)
      return
    }
    (latest, discarded) = (result, 0)
    let isBroken =
      lines?.isBroken == true || result.reading?.outcome.report.assessment.isBroken == true
    due = .now + max(isBroken ? Self.pause.broken : Self.pause.well, (.now - result.began) * 5)
  }
}
