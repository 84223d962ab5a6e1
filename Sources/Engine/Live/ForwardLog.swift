import Findings
import LogStream

/// Reads a log whose driver does not allow `--tail`, so that a timeout costs only old lines.
///
/// Most logs end within seconds. A slower one pauses while its newest lines are secured with
/// `--since`, for which the engine reads forward too, but delivers only those lines.
struct ForwardLog {
  let id: String
  let program: DockerProgram
  let limit: Int
  /// The timeout.
  let seconds: Double

  /// The first period that is asked for and the last, in seconds, and the factor between two.
  private static let periods = (first: 4, last: 400 * 86_400, growth: 8)

  func read(since: String?, progress: @escaping (Int) -> Void, stream: (any ByteSource) -> Void)
    -> LogTail.Part
  {
    let start = ContinuousClock.now
    let whole = run(since: since, until: start + .seconds(seconds / 12), progress: progress)
    stream(whole)
    guard !whole.readAvailable() else { return whole.finish() }
    let recent = newest(after: whole.lastTime, until: start + .seconds(seconds / 2))
    whole.deadline = start + .seconds(seconds)
    let part = whole.finish()
    guard part.end == .timeout, var secured = recent else { return part }
    secured.problem = Coverage.shortenedLog + " in time"
    secured.isStreamed = false
    return secured
  }

  /// The longest recent period that arrives in time; nil if none has a line.
  private func newest(after known: Int64?, until deadline: ContinuousClock.Instant) -> LogTail.Part?
  {
    var best: LogTail.Part?
    var (short, long): (Int, Int?) = (0, nil)
    var period = Self.periods.first
    while .now < deadline, period > short, period <= Self.periods.last {
      let end = min(deadline, .now + .seconds(seconds / 10))
      let part = run(since: "\(period)s", until: end) { _ in }.finish()
      // A period that reaches the lines already read may begin before the user's `--since`.
      if part.end == .complete, part.firstTime ?? .max > known ?? .min {
        short = period
        if !part.bytes.isEmpty { best = part }
        if part.total > limit { break }
      } else {
        long = period
      }
      period = long.map { (short + $0) / 2 } ?? period * Self.periods.growth
    }
    return best
  }

  private func run(
    since: String?, until deadline: ContinuousClock.Instant, progress: @escaping (Int) -> Void
  ) -> LogRun {
    LogRun(
      .logs(id, since: since, tail: nil, isFollowed: false), program, limit: limit,
      deadline: deadline, progress: progress)
  }
}
