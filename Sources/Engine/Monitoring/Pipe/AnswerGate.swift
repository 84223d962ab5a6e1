/// Decides when a followed pipe shows a new answer: once it has held.
struct AnswerGate {
  /// The time for which an answer must hold; it covers a second diagnosis.
  private static let holdTime: Duration = .milliseconds(1500)
  /// A stack that never settles still gets an answer after this time.
  static let maxWait: Duration = .seconds(30)

  private var shown: [String]?
  private var latest: (gist: [String], since: ContinuousClock.Instant)?
  private var waitingSince: ContinuousClock.Instant?

  /// Whether a new answer has yet to show that it holds.
  var isWaiting: Bool { waitingSince != nil }

  var shownVerdict: String? { shown?.first }

  /// Takes the gist of the present answer, which begins with its verdict.
  mutating func admits(_ gist: [String], at now: ContinuousClock.Instant) -> Bool {
    // The cause of a new fault may change with each line, which must not hold its verdict back.
    let isSame =
      latest?.gist == gist || latest?.gist.first == gist.first && shown?.first != gist.first
    let since = isSame ? latest?.since ?? now : now
    latest = (gist, since)
    let isSettled = shown == nil || now - since >= Self.holdTime
    if gist != shown { waitingSince = waitingSince ?? now }
    guard isSettled || gist != shown && now - (waitingSince ?? now) >= Self.maxWait else {
      return false
    }
    waitingSince = nil
    return exchange(&shown, with: gist) != gist
  }
}
