/// The state of one service at the end of the evidence, and why it has that state.
package struct ServiceStatus: Equatable, Sendable {
  /// The raw values appear in the JSON report.
  package enum State: String, CaseIterable, Sendable {
    /// The service has crashed, fails its health check, or fails at its work.
    case failing
    /// The service logs errors, and nothing shows whether it works.
    case suspect
    /// The service fails because a service that it depends on fails or is stopped.
    case blocked
    /// The service should run and does not, although it did not crash.
    case stopped
    /// The service runs, and its first health check has not passed yet.
    case starting
    /// The errors have stopped, and nothing has shown yet that the service works again.
    case recovering
    case recovered
    case healthy
    /// A job has ended with status 0.
    case completed
    case unknown
  }

  /// The rules of health on which other modules act; the raw value is the rule's name.
  package enum Basis: String, Sendable {
    case startFailed = "start-failed"
    case crashLoop = "crash-loop"
    case crashed
    case notRunning = "not-running"
    /// A server's log ends with an exit that nothing asked for, while the other services continue.
    case exitedAlone = "exited-alone"
    /// A server has refused every request, perhaps rightly.
    case neverServed = "never-served"
    /// It runs or serves, but has logged an error that nothing has ended.
    case loggedErrors = "logged-errors"
    /// Only the period of an incident shows its fault, and no error of its own.
    case inOutage = "in-outage"
    case noSign = "no-sign"
    /// It runs, and neither its log nor a health check shows whether it works.
    case logUnread = "log-unread"
    /// Its errors have stopped, and only other work has run since.
    case onlyOtherWork = "only-other-work"
    /// A cause proves a fault of which the service shows no symptom.
    case causeProven = "cause-proven"
    /// The service is in an incident although no dependency or address links it.
    case guessedLink = "fails-beside-service"
  }

  /// Why a service has its state.
  package struct Reason: Equatable, Sendable {
    package var text: String
    /// Whether the text is the title of a finding or a cause, and no phrase that follows the name.
    package var isFaultTitle: Bool
    /// Whether it only says that a line was logged, which a quote of that line shows better.
    package var isAboutLine: Bool = false
    /// The number of failed requests or jobs, if it says nothing else.
    package var failedWork: Int?

    package init(_ text: String, isFaultTitle: Bool = false) {
      (self.text, self.isFaultTitle) = (text, isFaultTitle)
    }
  }

  package var name: String
  package var state: State
  package var why: Reason
  /// When the service entered the state, where that is known.
  package var since: Timestamp?
  /// The name of the row in the health table that decided.
  package var rule: String
  /// The services that it needs, by `depends_on` and by addresses in its settings and its log.
  package var dependsOn: [String]
  /// What is worth saying beside the state, each a phrase that follows the name.
  package var notes: [String]

  /// The rule that decided, if it is one on which other modules act.
  package var basis: Basis? { Basis(rawValue: rule) }

  /// The reason as a phrase that follows the name: `keeps crashing: 3 restarts, exit status 1`.
  package var reason: String { why.isFaultTitle ? "has a fault: " + why.text : why.text }

  /// The title of the finding or cause for which the service fails, where that is its reason.
  package var faultTitle: String? { why.isFaultTitle ? why.text : nil }

  package init(
    name: String, state: State, reason: String, isFaultTitle: Bool = false,
    since: Timestamp? = nil, rule: String = "", dependsOn: [String] = [], notes: [String] = []
  ) {
    self.name = name
    self.state = state
    why = Reason(reason, isFaultTitle: isFaultTitle)
    self.since = since
    self.rule = rule
    self.dependsOn = dependsOn
    self.notes = notes
  }
}
