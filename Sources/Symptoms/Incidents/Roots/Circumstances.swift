import Findings
import Health

/// What happened in a stack during one period: new lines, stops, starts and changes.
struct Circumstances {
  let period: Outage
  let front: Service
  /// The services that may have a part in it, the innermost first.
  private(set) var suspects: [Service] = []
  /// Their new errors, the best explanation first.
  private(set) var lines: [NewLine] = []
  /// The new lines about long waits.
  let waits: [DecisiveLine]
  /// The services that started anew during it or at its end, the earliest first.
  private(set) var restarted: [Service] = []
  /// The services whose logs begin after it, since their containers were replaced.
  private(set) var unlogged: [Service] = []

  let stack: Stack
  /// The new errors of all services.
  private let errors: [NewLine]
  /// The other periods of its front.
  let neighbors: [Span]
  let earliest: Double
  private var depths: [String: Int] = [:]
  var span: Span { period.span }

  init?(_ period: Outage, among all: [Outage], in stack: Stack) {
    guard let front = stack[period.front] else { return nil }
    (self.period, self.front, self.stack) = (period, front, stack)
    neighbors = all.filter { other in
      other.front == period.front && other.failures != period.failures && other.kind != .slow
        && !(other.isConcurrent && period.isConcurrent)
    }.map(\.span)
    let contrast = Contrast(period, among: all, in: stack)
    earliest = contrast.earliest
    waits = period.keepsClientsWaiting ? contrast.waits : []
    let found = contrast.errors
    // A server whose failure a client passes on may log it in a form that no rule knows.
    let relays = found.filter(\.relaysFailure).map(\.service)
    let notes = relays.isEmpty || !found.allSatisfy(\.isAboutConnection) ? [] : contrast.notes
    errors =
      found
      + notes.filter { note in
        !note.service.isProxy && !(relays + [front]).contains { $0 === note.service }
      }
    let servers = stack.servers(behind: front.name)
    let witnesses = stack.witnesses(of: period)
    let starts = witnesses.compactMap { service in lastStart(of: service).map { (service, $0) } }
    restarted = starts.sorted { left, right in left.1 < right.1 }.map(\.0)
    let connected = witnesses.filter { service in mayHavePart(service, servers: servers) }
    for service in connected { depths[service.name] = depth(of: service, servers) }
    suspects = connected.sorted { left, right in depth(of: left) > depth(of: right) }
    let ranked = errors.filter { line in depths[line.name] != nil }.map { ($0, rank(of: $0)) }
    lines = ranked.sorted { left, right in left.1 > right.1 }.map(\.0)
    unlogged = suspects.filter { service in
      service !== front && service.timeline.log.ready != nil && service.lacksLog(of: span)
    }
  }

  /// Whether the work succeeded before, so that the stack was set up right then.
  var followsSuccess: Bool { period.failures.first.successes > 0 }

  /// Whether the front got no answer of its server, or its clients none of the front.
  var isUnanswered: Bool {
    period.keepsClientsWaiting || period.abandoned > 0 || hasGatewayErrors
  }

  private var hasGatewayErrors: Bool {
    let cells = (front.activity.failureCells?.all ?? []).filter { cell in
      ResponseKind(status: cell.status).isGatewayError && cell.failures.span.shared(with: span) >= 0
    }
    return 2 * cells.map(\.failures.count).reduce(0, +) >= period.failures.count
  }

  func lines(of service: Service) -> [NewLine] { lines.filter { line in line.service === service } }

  // MARK: Who takes part

  /// How far a suspect lies from the clients.
  func depth(of service: Service) -> Int { depths[service.name] ?? 0 }

  /// A connection must lead to it: by the settings, or else by requests and errors.
  private func mayHavePart(_ service: Service, servers: [String: Int]) -> Bool {
    let cluster = front.timeline.cluster
    if service === front || cluster != nil && service.timeline.cluster == cluster { return true }
    let isNamed = errors.contains { line in
      line.symptom.peers.contains(service.name)
        && (servers.isEmpty || line.service === front || servers[line.name] != nil)
    }
    guard servers.isEmpty else { return servers[service.name] != nil || isNamed }
    let urls = ["://\(front.name)/", "://\(front.name):"]
    let isClient = service.activity.routes.contains { route in
      urls.contains(where: route.text.contains)
    }
    guard !isClient, !service.dependencies.contains(front.name) else { return false }
    guard isNamed || !service.isWorker else { return false }
    if isNamed || period.services.contains(service.name) || front.isProxy
      || service.timeline.isStore
    {
      return true
    }
    let ofFront = errors.filter { line in line.service === front }
    let isMissed = isUnanswered || ofFront.contains(where: \.isAboutConnection)
    let isOnlyWitness = ofFront.isEmpty && errors.contains { line in line.service === service }
    return !serves(service) && (isMissed || isOnlyWitness || isRepeated(service))
  }

  private func isRepeated(_ service: Service) -> Bool {
    errors.contains { line in
      line.service === service
        && errors.contains { other in
          period.services.contains(other.name) && line.isRepeated(by: other)
        }
    }
  }

  /// Stores lie deepest.
  ///
  /// Without known connections, a service with routes of its own lies behind the rest.
  private func depth(of service: Service, _ servers: [String: Int]) -> Int {
    if service.timeline.isStore || isRepeated(service) { return .max }
    guard service !== front else { return 0 }
    if let known = servers[service.name] { return known }
    let routes = Set(front.activity.routes.map(\.text))
    let passedOn = service.activity.routes.filter { route in routes.contains(route.text) }
    let hasOwnRoutes = 2 * passedOn.map(\.successes).reduce(0, +) < service.activity.served ?? 0
    return hasOwnRoutes || !servers.isEmpty ? 2 : 1
  }

  /// Whether a line came with enough of the bad attempts to explain them.
  func isFrequent(_ line: NewLine) -> Bool {
    let attempts = period.measure == .gap ? 0 : period.failures.count
    return line.symptom.count >= max(2, attempts / IncidentPolicy.maxAttemptsPerError)
      && (line.lasts || span.length <= IncidentPolicy.maxInterruption || period.first == nil)
  }

  /// What came with the failures goes first; then a reason before an echo, and the inner before the outer.
  private func rank(of line: NewLine) -> (Int, Int, Int, Int, Int, Int) {
    let symptom = line.symptom
    let isKnown = symptom.failureClass != nil && !symptom.isRoutine
    // Of services that lie side by side, the one whose restart ended the period was repaired.
    let merit = [hasStartedAtEnd(line.service), symptom.isException, isKnown].reduce(0) {
      sum, holds in 2 * sum + (holds ? 1 : 0)
    }
    return (
      isFrequent(line) ? 1 : 0, symptom.level >= .error || isKnown ? 1 : 0,
      line.isAboutConnection ? 0 : symptom.isRoutine && !symptom.isException ? 1 : 2,
      depth(of: line.service), merit,
      symptom.count
    )
  }

  // MARK: Work

  /// The period without the seconds in which a fault sets in and a repair takes hold.
  private var middle: Span { span.widened(by: -min(OutagePolicy.lead, span.length / 4)) }

  /// Whether it finished work in the middle of the period.
  private func serves(_ service: Service) -> Bool {
    service.activity.counts(within: middle).map { counts in counts.requests > 0 }
      ?? (service.activity.requests > 0)
  }

  /// Whether it logged requests until the period began, and in it hardly more than its health checks.
  func hasFallenSilent(_ service: Service) -> Bool {
    let before = Span(span.first - 2 * OutagePolicy.lead - OutagePolicy.lag, span.first)
    guard service !== front, service.logsRequests, !service.lacksLog(of: span),
      let usual = service.activity.counts(within: before)?.requests,
      usual >= OutagePolicy.minFailures,
      let now = service.activity.counts(within: middle)?.requests
    else { return false }
    return Double(now * HealthPolicy.workPerError) * before.length < Double(usual) * middle.length
  }

  /// Whether it took most requests of the front, or those that fail; otherwise it may lie further behind.
  func takesFailingRequests(_ service: Service) -> Bool {
    let before = Span(span.first - IncidentPolicy.maxDeployment, span.first)
    let counts = [service, front].map { one in one.activity.counts(within: before)?.requests ?? 0 }
    return 2 * counts[0] >= counts[1]
      || service.activity.routes.contains { $0.text == period.route }
  }

  /// The services that fail with a root, by their own work or by errors about it.
  func followers(of root: Service) -> [String] {
    let naming = errors.filter { line in line.symptom.peers.contains(root.name) }.map(\.name)
    return period.services.union(naming).subtracting([root.name]).sorted()
  }

  /// Whether its own log has failed or slow work in the period.
  func suffers(_ service: Service) -> Bool {
    period.services.contains(service.name)
      || period.slowWork.contains { $0.service == service.name }
  }

  /// The replica that fails, waits or is silent, if all others work.
  func onlyReplica(of root: Service) -> String? {
    let slowRoutes = period.slowWork.map(\.route)
    let faulty = root.timeline.replicas.filter { _, activity in
      let slow = activity.routes.filter { route in slowRoutes.contains(route.text) }
        .compactMap(\.timing?.longWork.first?.bursts)
      let errors = activity.kinds.filter { kind in kind.role == .error }.map(\.bursts)
      return ([activity.failures] + slow + errors).flatMap(\.kept).contains { burst in
        burst.count >= HealthPolicy.minRepeats && burst.span.shared(with: middle) >= 0
      } || activity.requests > 0 && activity.counts(within: middle)?.requests == 0
    }
    return faulty.count == 1 ? faulty.first?.key : nil
  }
}
