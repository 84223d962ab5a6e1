import Diagnosis

/// Spaces the diagnoses of followed logs, so that their share of a core does not grow with the log.
///
/// Each pause is a multiple of the processor time of the last diagnosis, and news shortens it.
struct DiagnosisPace {
  private typealias Pause = (factor: Int, limit: Duration)

  private var last: (end: ContinuousClock.Instant, cost: Duration, verdict: Assessment.Verdict)?
  private var pause = Duration.zero
  private var isUrgent = false
  /// How many urgent diagnoses in a row have left the verdict as it was.
  private var fruitless = 0

  private static let routine: Pause = (200, .seconds(30))
  /// More trouble in a faulty stack can change only the cause.
  private static let worsening: Pause = (100, .seconds(10))
  /// By the number of fruitless diagnoses.
  private static let urgent: [Pause] = [(10, .seconds(1)), (30, .seconds(2)), (60, .seconds(5))]
  /// Shorter than the time for which an answer must hold.
  private static let confirming: Pause = (30, .milliseconds(700))

  func isDue(at now: ContinuousClock.Instant) -> Bool { last.map { now >= $0.end + pause } ?? true }

  /// News is urgent if it speaks against the last verdict.
  mutating func take(_ news: Set<LineNews.Trend>) {
    guard let verdict = last?.verdict else { return }
    let isWell = verdict == .healthy || verdict == .recovered
    if news.contains(.worse) && verdict != .faulty || news.contains(.better) && !isWell {
      isUrgent = true
      shorten(to: Self.urgent[min(fruitless, Self.urgent.count - 1)])
    } else if news.contains(.worse) {
      shorten(to: Self.worsening)
    }
  }

  /// Asks for one more diagnosis before a new answer is shown.
  mutating func confirm() { shorten(to: Self.confirming) }

  /// Begins the next pause; returns whether the verdict has changed.
  mutating func takeDiagnosis(
    _ verdict: Assessment.Verdict, cost: Duration, at now: ContinuousClock.Instant
  ) -> Bool {
    let hasChanged = verdict != last?.verdict
    fruitless = isUrgent && !hasChanged ? fruitless + 1 : 0
    (last, pause, isUrgent) = ((now, cost, verdict), Self.routine.limit, false)
    shorten(to: Self.routine)
    return hasChanged
  }

  private mutating func shorten(to shorter: Pause) {
    pause = min(pause, (last?.cost ?? .zero) * shorter.factor, shorter.limit)
  }
}
