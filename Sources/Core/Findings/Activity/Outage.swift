/// The period of an incident: when the work of a stack suffered, and how badly.
package struct Outage: Equatable, Sendable {
  package enum Status: Sendable {
    /// The work that failed has not been seen to succeed again.
    case ongoing
    case over
    /// It is over, and took a moment around a deployment or a first start; it gets no cause.
    case interruption
  }

  /// What `failures` counts.
  package enum Measure: Sendable {
    /// The requests or jobs that failed, or were slow.
    case work
    case abandoned, skipped, errorLines
    /// The work that a gap lacks; it is an estimate, which no report states.
    case gap
  }

  /// What was seen of its root, beyond the basis of the incident.
  package enum RootSign: Equatable, Sendable {
    case exited(Int)
    case paused
    /// It neither got requests nor reached its own servers.
    case cutOff
    /// It answered no request of the front.
    case silent
    /// It was started or reloaded as the failures began.
    case changed
  }

  /// The slow work of one route or job.
  package struct SlowWork: Equatable, Sendable {
    package var service: String
    package var route: String
    package var bursts: [Burst]
    /// The median of the route's other work, in seconds.
    package var usual: Double

    package init(service: String, route: String, bursts: [Burst], usual: Double) {
      (self.service, self.route, self.bursts, self.usual) = (service, route, bursts, usual)
    }

    package var count: Int { bursts.map(\.count).reduce(0, +) }
    /// The sum of its durations, and their mean.
    package var wait: Double {
      bursts.map { ($0.spent?.mean ?? 0) * Double($0.count) }.reduce(0, +)
    }
    package var seconds: Double { wait / Double(count) }
  }

  package var kind: Incident.Kind = .failed
  /// The service in whose log the size is counted; for requests, the one nearest to the clients.
  package var front: String
  /// The first and the last failure in that log, and their number.
  package var failures: Burst
  package var measure: Measure
  /// How many of the failed requests got no answer before their clients gave up.
  package var abandoned: Int = 0
  package var rootSign: RootSign?
  /// The seconds of each gap in the work; a program that is killed twice has two.
  package var gaps: [Double] = []
  /// In all services, the longest total wait first.
  package var slowWork: [SlowWork] = []
  package var unit: WorkUnit = .request
  /// The number of all requests from the first failure to the last, where the log shows it exactly.
  package var requests: Int?
  /// The route of the failed requests, if they have only one, and others were served meanwhile.
  package var route: String?
  /// The 4xx statuses or redirects that its requests got on routes that had been served before.
  package var refusalStatuses: Set<Int> = []
  package var status: Status = .ongoing
  /// How often the fault came, with successful work in between.
  package var episodes: Int = 1
  /// Whether another fault failed other work of the same front meanwhile.
  package var isConcurrent: Bool = false
  /// The faults that go on together in its root, each with its own work and line; empty for one fault.
  package var parts: [Outage] = []
  /// Whether it counts as over only by a restart or by time, since its route has had no success.
  package var isRouteUntried: Bool = false
  /// Whether the log of the front begins within it, so that it may be older and larger.
  package var isCut: Bool = false
  /// Whether that log was deleted after a look within it, so that it may be longer and larger.
  package var isEndLost: Bool = false
  /// The services whose work shows it.
  package var services: Set<String>
  /// The line that shows the cause, and the service that logged it.
  package var line: DecisiveLine?
  /// The services that started anew during it or at its end.
  package var restarted: [String] = []
  /// The services whose logs begin after it, since their containers were replaced.
  package var unlogged: [String] = []

  package init(front: String, failures: Burst, measure: Measure = .work) {
    self.front = front
    self.failures = failures
    self.measure = measure
    services = [front]
  }

  package var first: Timestamp? { failures.first.time }
  package var last: Timestamp? { failures.last.time }
  /// Whether clients wait for an answer, so that no error need show it.
  package var keepsClientsWaiting: Bool { kind != .failed || measure == .abandoned }
  package var consistsOfRefusals: Bool { !refusalStatuses.isEmpty }
  /// Whether the period itself is the symptom, since no line need have an error.
  package var isSilent: Bool { keepsClientsWaiting || consistsOfRefusals }

  /// Whether work shows it, and not only error lines.
  package var countsRequests: Bool { measure != .errorLines }
  package var failedRequests: Int? {
    kind == .failed && countsRequests && unit != .job ? failures.count : nil
  }

  /// Whether a period, widened by some seconds at both ends, overlaps that of the outage.
  package func overlaps(_ start: Timestamp?, _ end: Timestamp?, within seconds: Double) -> Bool {
    guard let first, let last, let start = start ?? end else { return false }
    return start.seconds(since: last) <= seconds && first.seconds(since: end ?? start) <= seconds
  }
}
