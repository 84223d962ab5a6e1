import Analysis
import Diagnosis
import ReportModel

/// Analyses the project of a pipe in the background, so that no answer waits for the engine.
struct ProjectAnswers {
  /// The reading passes from one thread to the other, and is never used by both.
  private struct Result: @unchecked Sendable {
    let reading: BundleReading?
    let began: ContinuousClock.Instant
  }

  private let analyze: @Sendable () -> BundleReading?
  private let background = BackgroundReading<Result>()
  private var latest: Result?
  private var due = ContinuousClock.now
  private var analysed: (gist: [String], changes: Int) = ([], 0)
  /// Whether the lines show a fault, and when that last changed.
  private var lines: (isBroken: Bool, since: ContinuousClock.Instant)?

  /// The shortest time between analyses of a stack in which nothing changes, broken or not.
  private static let pause: (broken: Duration, well: Duration) = (.seconds(4), .seconds(20))

  init(_ analyze: @escaping @Sendable () -> BundleReading?) { self.analyze = analyze }

  /// The newest analysis, unless the lines have turned against it since it began.
  ///
  /// `changes` counts the engine's events; the next analysis begins if it or the lines' answer is new.
  mutating func answer(beside outcome: TriageRun.Outcome, changes: Int) -> BundleReading? {
    let (now, isBroken) = (ContinuousClock.now, outcome.report.assessment.isBroken)
    if lines?.isBroken != isBroken { lines = (isBroken, now) }
    if let result = background.take() {
      latest = result
      let isWell = !isBroken && result.reading?.outcome.report.assessment.isBroken != true
      due = now + max(isWell ? Self.pause.well : Self.pause.broken, (now - result.began) * 5)
    }
    // A crash loop has events all the time.
    let isRested = now >= (latest?.began ?? now) + Self.pause.broken
    if now >= due || analysed.gist != outcome.gist || analysed.changes != changes && isRested,
      background.begin({ [analyze] in Result(reading: analyze(), began: now) })
    {
      analysed = (outcome.gist, changes)
    }
    guard let latest, let reading = latest.reading else { return nil }
    let agrees = reading.outcome.report.assessment.isBroken == isBroken
    return agrees || latest.began >= lines?.since ?? now ? reading : nil
  }
}
