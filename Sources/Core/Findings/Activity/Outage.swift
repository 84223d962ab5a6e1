/// A period in which the work of a stack failed: when, how badly, and where it began.
package struct Outage: Equatable, Sendable {
  package enum Status: Sendable {
    /// The work that failed has not been seen to succeed again.
    case ongoing
    case over
    /// It is over, and took a moment around a deployment or a first start; it gets no cause.
    case interruption
  }

  /// What shows that the outage began in its root.
  package enum Basis: String, Sendable {
    /// The root's program ended or was paused when the failures began.
    case ended
    /// The errors of a client name the root.
    case named
    /// The root logged an error that the quiet times lack.
    case logged
    /// The failures ended when the root started anew.
    case restarted
    /// The root failed the requests that the front passed on to it.
    case failedRequests
    /// Nothing behind the front is known.
    case unknown
  }

  package var kind: Incident.Kind = .failed
  /// The service in whose log the size is counted; for requests, the one nearest to the clients.
  package var front: String
  /// The first and the last failure in that log, and their number.
  package var failures: Burst
  /// Whether the failures are requests or jobs; otherwise they are error lines.
  package var countsRequests: Bool
  package var unit: WorkUnit = .request
  /// The number of all requests from the first failure to the last, where the log shows it exactly.
  package var requests: Int?
  /// The route of the failed requests, if they have only one, and others were served meanwhile.
  package var route: String?
  package var status: Status = .ongoing
  /// Whether it counts as over only by a restart or by time, since its route has had no success.
  package var isRouteUntried: Bool = false
  /// Whether the log of the front begins within it, so that it may be older and larger.
  package var isCut: Bool = false
  package var root: String
  package var basis: Basis = .unknown
  /// The line that shows the cause, and the service that logged it.
  package var line: DecisiveLine?
  /// The services that started anew during it or at its end.
  package var restarted: [String] = []
  /// The services whose logs begin after it, since their containers were replaced.
  package var unlogged: [String] = []

  package init(front: String, failures: Burst, countsRequests: Bool = true) {
    self.front = front
    self.failures = failures
    self.countsRequests = countsRequests
    root = front
  }

  package var first: Timestamp? { failures.first.time }
  package var last: Timestamp? { failures.last.time }
  package var failedRequests: Int? { countsRequests && unit != .job ? failures.count : nil }

  /// Whether a period, widened by some seconds at both ends, overlaps that of the outage.
  package func overlaps(_ start: Timestamp?, _ end: Timestamp?, within seconds: Double) -> Bool {
    guard let first, let last, let start = start ?? end else { return false }
    return start.seconds(since: last) <= seconds && first.seconds(since: end ?? start) <= seconds
  }

  /// `19 of 102 requests to proxy failed, all of them GET /price`.
  package var size: String {
    guard countsRequests else { return "\(front) logged \(Phrase.count(failures.count, "error"))" }
    let share =
      (isCut ? nil : requests).map {
        "\(Phrase.number(failures.count)) of \(Phrase.count($0, unit.rawValue))"
      }
      ?? Phrase.count(failures.count, unit.rawValue)
    return "\(isCut ? "At least " : "")\(share) failed in the log of \(front)"
      + (route.map { ", all of them \($0)" } ?? "")
  }
}
