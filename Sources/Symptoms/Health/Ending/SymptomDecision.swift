/// What a symptom means at the end of the evidence.
package enum SymptomStatus: String, Sendable {
  /// It continues; only this status makes a service fail.
  case current
  /// Nothing shows that it is over, and nothing shows that it goes on.
  case unconfirmed
  /// Neither it nor a success has occurred since a restart.
  case awaitingRetry = "awaiting-retry"
  /// It is no fault by itself, but may be evidence for a cause.
  case minor
  /// The service works despite it.
  case background
  /// It came while the service started.
  case startup
  case past
  /// The user accepts it.
  case ignored

  /// Whether the diagnosis may use it as evidence of a present fault.
  package var isEvidence: Bool { [.current, .unconfirmed, .awaitingRetry, .minor].contains(self) }
}

/// The status of one symptom, and the reason for it.
package struct SymptomDecision: Equatable, Sendable {
  /// The five ways in which an error ends.
  ///
  /// Nothing else ends it: not time, other work or a restart alone.
  enum End: String {
    /// A rule or the user knows it as harmless or repaired, or the same work succeeds with it.
    case harmless
    /// It belongs to a stop that was asked for.
    case requestedStop = "requested-stop"
    /// A later run of the same program got past it.
    case laterRun = "later-run"
    /// It was about a connection, and that client has got through.
    case gotThrough = "got-through"
    /// Its own work has succeeded since, more often than chance allows.
    case workSucceeded = "work-succeeded"
  }

  /// What a symptom that has not ended is.
  enum Weight: String {
    /// A crash, a failed start, or work that is failing.
    case failing
    /// A client cannot connect to a server that has not finished starting.
    case serverStarting = "server-starting"
    /// A restart may have repaired it, and nothing has been tried since.
    case restarted
    /// An exception, a fatal line or failed work, and since then only other work.
    case notTriedAgain = "not-tried-again"
    /// An error or a known failure, after which the service shows no work.
    case noWorkSince = "no-work-since"
    /// Any other error line.
    case otherError = "other-error"
    /// A warning, a routine line, or a stray error of a service that has served for hours.
    case listed
  }

  package let status: SymptomStatus
  let end: End?
  let weight: Weight?

  /// The name by which `--explain` refers to the reason.
  package var rule: String { end?.rawValue ?? weight?.rawValue ?? "" }

  /// Whether it only shows that a server has not finished starting.
  package var awaitsServer: Bool { weight == .serverStarting }

  init(_ facts: SymptomFacts) {
    end = facts.end
    weight = end == nil ? facts.weight : nil
    status =
      switch weight {
      case nil: facts.statusAfterEnd
      case .failing: .current
      case .serverStarting: .startup
      case .restarted: .awaitingRetry
      case .notTriedAgain, .noWorkSince: .unconfirmed
      case .otherError, .listed: facts.isBesideWork ? .background : .minor
      }
  }
}
