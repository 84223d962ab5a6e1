/// The stops that a followed pipe has seen; errors during a restart suggest wrong repairs.
struct Restarts {
  /// From the first to the last of some stops that followed each other closely.
  private var period: ClosedRange<ContinuousClock.Instant>?

  /// The time for which a stopped service counts as restarting: the default timeout of `docker stop`.
  private static let restartTime: Duration = .seconds(10)

  mutating func add(stop time: ContinuousClock.Instant) {
    guard let known = period, time < known.upperBound + Self.restartTime else {
      return period = time...time
    }
    period = known.lowerBound...max(time, known.upperBound)
  }

  /// Whether causes have to wait; verdicts never do.
  func areUnderWay(at now: ContinuousClock.Instant) -> Bool {
    guard let period else { return false }
    return now < min(period.upperBound + Self.restartTime, period.lowerBound + AnswerGate.maxWait)
  }
}
