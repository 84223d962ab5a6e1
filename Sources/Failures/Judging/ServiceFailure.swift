package import Findings

/// What is known of one service, for judging what its log says.
package struct ServiceSpeech: Sendable {
  /// What the engine says of its container.
  package enum State: Sendable {
    /// Its health check passes, or its API says that it is ready.
    case healthy
    /// The engine sees no trouble, and has no health check to ask.
    case running
    /// It ended with an error, starts again and again, or its health check fails.
    case troubled
    case unknown
  }

  package var service: String
  package var images: [String]
  /// The names by which others may call it.
  package var names: [String]
  package var state: State
  /// When the container was started last.
  package var started: Timestamp?
  package var tally: FailureTally
  /// The signatures whose findings are over, each with the time of its last line.
  package var resolved: [String: Timestamp] = [:]
  /// The stack's last time of failed requests, if that is over.
  package var outage: RequestOutage?

  package init(
    service: String, images: [String] = [], names: [String] = [], state: State = .unknown,
    started: Timestamp? = nil, tally: FailureTally
  ) {
    self.service = service
    self.images = images
    self.names = names
    self.state = state
    self.started = started
    self.tally = tally
  }

  /// Whether it logged errors, and all of them are over.
  package var areErrorsOver: Bool {
    let errors = tally.suspects.filter { $0.loudness >= .error }
    return !errors.isEmpty && errors.allSatisfy(isResolved)
  }

  /// Whether a line belongs to a finding that is over, or to requests of its own that work again.
  func isResolved(_ line: SpokenLine) -> Bool {
    guard let time = line.lastTime else { return false }
    if tally.requests.failures > 0, outage?.covers(time) == true { return true }
    return (line.signatures ?? []).compactMap { resolved[$0] }.contains { $0 >= time }
  }
}

/// What the log of one service says went wrong.
package struct ServiceFailure: Sendable {
  package var service: String
  /// The line that says it best.
  package var line: JudgedLine
  /// The lines that come near it.
  package var others: [JudgedLine] = []
  /// Whether a later line, or the engine, shows that the service works all the same.
  package var isSettled: Bool
  /// Whether the program went on for long without it: then it is no more than possible that it matters.
  package var isPassing: Bool
  /// Whether the container ended after it.
  package var hasEnded: Bool
  /// Whether its last words show that it does not work, also if its container runs.
  var isStuck = false
  /// Whether its container runs, and its last words leave open whether it works.
  package var isInDoubt = false
  /// Whether it is only the most alarming line of a program that works on: no fault is made of it.
  var isIncidental = false
  /// Whether the engine tells of its trouble too.
  var isToldByEngine = false
  /// The time of its last record, if its last words speak of no failure.
  var inPeaceUntil: Timestamp?
  /// The service whose own fault brought this one about.
  package var follows: String?

  /// Where the products that the service runs keep their data.
  package var data: [ProductKnowledge.DataFolder]

  var holds: Bool { !isSettled && !isIncidental }

  /// Whether the class is known well enough to act on.
  package var isKnown: Bool {
    line.ground >= .wording && line.isClear && line.loudness != .quiet && !isPassing && !isInDoubt
  }
}
