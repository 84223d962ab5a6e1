/// Decides when a followed pipe shows a new answer: once it has held, and no service restarts.
struct AnswerGate {
  enum Decision: Equatable {
    case show
    /// Say that the answer waits for the restarts.
    case announceRestarts
    case wait
  }

  /// The time for which an answer must hold; it covers two diagnoses.
  static let holdTime: Duration = .seconds(4)
  /// The time for which a stopped service counts as restarting: the default timeout of `docker stop`.
  static let restartTime: Duration = .seconds(10)
  /// A stack that never settles still gets an answer after this time.
  static let maxWait: Duration = .seconds(30)

  private var shown: [String]?
  private var latest: (gist: [String], since: ContinuousClock.Instant)?
  private var waitingSince: ContinuousClock.Instant?
  private var hasAnnounced = false

  /// Whether an answer is held back.
  var isWaiting: Bool { waitingSince != nil }

  /// Takes the gist of the present answer.
  mutating func take(_ gist: [String], isRestarting: Bool, at now: ContinuousClock.Instant)
    -> Decision
  {
    let since = latest.flatMap { $0.gist == gist ? $0.since : nil } ?? now
    latest = (gist, since)
    let isSettled = !isRestarting && (shown == nil && !hasAnnounced || now - since >= Self.holdTime)
    // Whoever was told to wait gets an answer, even the same one.
    guard gist != shown || hasAnnounced else {
      if isSettled { waitingSince = nil }
      return .wait
    }
    let start = waitingSince ?? now
    if isSettled || now - start >= Self.maxWait {
      (shown, waitingSince, hasAnnounced) = (gist, nil, false)
      return .show
    }
    waitingSince = start
    guard isRestarting, !hasAnnounced else { return .wait }
    hasAnnounced = true
    return .announceRestarts
  }
}
