/// Decides when a followed pipe shows a new answer: once it has held, and no service restarts.
struct AnswerGate {
  enum Decision: Equatable {
    case show
    /// Say that the answer waits for the restarts.
    case announceRestarts
    case wait
  }

  /// The time for which an answer must hold; it covers two diagnoses.
  static let holdTime: Duration = .seconds(2)
  /// The time for which a stopped service counts as restarting: the default timeout of `docker stop`.
  static let restartTime: Duration = .seconds(10)
  /// A stack that never settles still gets an answer after this time.
  static let maxWait: Duration = .seconds(30)

  private var shown: (gist: [String], isBroken: Bool)?
  private var latest: (gist: [String], isBroken: Bool, since: ContinuousClock.Instant)?
  private var waitingSince: ContinuousClock.Instant?
  /// Whether the stack was broken when restarts were announced; nil if none are.
  private var announced: Bool?

  /// Takes the gist of the present answer.
  mutating func take(
    _ gist: [String], isBroken: Bool, isRestarting: Bool, at now: ContinuousClock.Instant
  )
    -> Decision
  {
    // The cause of a new fault may change with each line, which must not hold its verdict back.
    let isSame = latest?.gist == gist || latest?.isBroken == isBroken && shown?.isBroken != isBroken
    let since = isSame ? latest?.since ?? now : now
    latest = (gist, isBroken, since)
    let hasAnnounced = announced != nil
    let isSettled = !isRestarting && (shown == nil && !hasAnnounced || now - since >= Self.holdTime)
    // Whoever was told to wait gets an answer, even the same one.
    guard gist != shown?.gist || hasAnnounced else {
      if isSettled { waitingSince = nil }
      return .wait
    }
    let start = waitingSince ?? now
    if isSettled || now - start >= Self.maxWait {
      (shown, waitingSince, announced) = ((gist, isBroken), nil, nil)
      return .show
    }
    waitingSince = start
    guard isRestarting, announced != isBroken else { return .wait }
    announced = isBroken
    return .announceRestarts
  }
}
