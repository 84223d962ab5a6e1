import Basics
import Diagnosis
import Docker
import Failures
import Findings
import Health
import Incidents
import Intake
import Interpretation
import Places
import ReportModel

/// The findings of a stack, grouped by their status in the health table.
struct AssessedFindings {
  let health: StackHealth
  /// All findings that the report lists.
  private(set) var all: FindingSet
  private(set) var ended = FindingSet()
  private(set) var background = FindingSet()
  /// Single errors of services that work.
  private(set) var incidental = FindingSet()
  /// The first-ranked error of each service that has one.
  private(set) var decisive: [String: DecisiveLine] = [:]
  /// The current errors of each service beside that line.
  private(set) var otherErrors: [String: [DecisiveLine]] = [:]
  /// The settings that running programs warn about, and go on without.
  private(set) var ignoredSettings: [Risk] = []

  private let ignored: IgnoreList
  let timelines: StackTimelines

  init(
    _ findings: FindingSet, _ timelines: StackTimelines, _ health: StackHealth,
    _ places: ServicePlaces
  ) {
    (self.timelines, self.health) = (timelines, health)
    let signatures = timelines.signatures
    ignored = signatures.ignored
    let revised = timelines.evidence.engine.revised(findings.all, by: timelines.timelines)
    all = FindingSet(revised.filter { !timelines.noise.contains($0) })
    let assessed = FindingSet(timelines.symptomOfFinding.map(\.finding))
    for finding in all.all where !assessed.contains(finding) {
      if signatures.isEnded(finding) || concernsPastRun(finding) { ended.insert(finding) }
    }
    for (finding, index) in timelines.symptomOfFinding {
      switch finding.service.flatMap({ health.services[$0]?.symptoms[index].status }) {
      case .past, .startup: ended.insert(finding)
      case .background, .ignored: background.insert(finding)
      case .minor where !signatures.isState(finding): incidental.insert(finding)
      default: break
      }
    }
    addWaitsForServers()
    addFailures(places)
    addIgnoredSettings()
    for (name, service) in health.services.sorted(by: { $0.key < $1.key })
    where service.incident == nil {
      let warning = timelines.logs[name]?.advisedWarning(statuses: service.symptoms.map(\.status))
      if let warning { ignoredSettings.append(Risk(of: warning, warning.proves)) }
    }
  }

  /// The findings that the diagnosis scores: all but background and ignored ones.
  var weighed: FindingSet {
    FindingSet(all.all.filter { !background.contains($0) && !isIgnored($0) })
  }

  /// The stack traces in the log of each service.
  var traces: [String: [(error: Evidence, trace: StackTrace)]] {
    timelines.logs.mapValues(\.traces)
  }

  /// The errors of each service that are not about a peer, each with the time of its last occurrence.
  var ownErrors: [String: [Evidence]] {
    timelines.timelines.reduce(into: [:]) { errors, timeline in
      let own = timeline.symptoms.filter {
        $0.level >= .warning && $0.kind == .line && $0.failureClass?.isAboutPeer != true
      }
      errors[timeline.name] = own.map {
        Evidence(source: timeline.name, time: $0.last.time, text: $0.text)
      }
    }
  }

  /// What each service's log holds over time and lately.
  var activity: ActivityTable {
    RecentActivity(timelines.timelines, now: timelines.now, health: health).table
  }

  /// Whether the present container of a service handled requests or jobs before its login was refused.
  func workedBeforeRefusedLogin(_ name: String) -> Bool {
    guard decisive[name]?.failureClass == .wrongCredentials else { return false }
    guard let timeline = timelines.timelines.first(where: { own in own.name == name }) else {
      return false
    }
    let refusals = timeline.symptoms.filter { symptom in symptom.failureClass == .wrongCredentials }
    let starts = refusals.compactMap(\.group?.first)
    guard let first = starts.min(by: { left, right in left.record < right.record }) else {
      return false
    }
    return first.successes >= HealthPolicy.longSeries || timeline.loggedResults(before: first)
  }

  /// For each server, the clients that have passed it a request in their present run, with success.
  var servedClients: [String: Set<String>] {
    var clients: [String: Set<String>] = [:]
    for client in timelines.timelines where health.services[client.name]?.incident != nil {
      guard let success = client.log.successes.last, success.record > client.log.ready?.record ?? 0
      else { continue }
      for server in timelines.timelines where client.dependencies.contains(server.name) {
        let hasAnswered = server.log.successes.contains { answer in
          answer.seconds(since: success).map(abs) ?? .infinity <= HealthPolicy.sameEvent
        }
        if hasAnswered, client.passesRequests(to: server) {
          clients[server.name, default: []].insert(client.name)
        }
      }
    }
    return clients
  }

  /// The findings that are not resolved.
  var current: [Finding] { weighed.all.filter { !ended.contains($0) } }

  private func isIgnored(_ finding: Finding) -> Bool {
    let service = timelines.accepted.contains(finding.service ?? "")
    return service && finding.severity >= .warning || ignored.covers(finding)
  }

  /// A sentence that counts ignored findings; nil if the ignore list is empty.
  var ignoredNote: String? {
    let lines = timelines.timelines.flatMap(\.symptoms).filter { $0.isIgnored && !$0.isSummary }
    return ignored.note(
      findings: all.all.count(where: isIgnored) + health.ignoredPeriods,
      lines: lines.reduce(0) { $0 + $1.count })
  }

  /// Whether a finding is about an earlier run, such as an OOM kill of a container that runs again.
  private func concernsPastRun(_ finding: Finding) -> Bool {
    guard finding.kind == .container, finding.severity == .error,
      let service = finding.service.flatMap({ health.services[$0] })
    else { return false }
    return service.incident == nil && service.pastTrouble?.kind == .down
  }

  /// Adds findings derived from engine data on the hosts and paths in log findings.
  ///
  /// Each result has the status of the findings that it comes from.
  mutating func addDerived(_ derive: ([Finding]) -> [Finding]) {
    let weighed = weighed.all
    let open = weighed.filter { !ended.contains($0) }
    let decisive = FindingSet(derive(open.filter { !incidental.contains($0) }))
    let current = incidental.isEmpty ? decisive : FindingSet(derive(open))
    for finding in current.all {
      all.insert(finding)
      if !decisive.contains(finding) { incidental.insert(finding) }
    }
    for finding in ended.isEmpty ? [] : derive(weighed) where !current.contains(finding) {
      all.insert(finding)
      // That a peer came up stays true, and ends the cause of the wait.
      if finding.severity >= .warning || finding.kind == .api { ended.insert(finding) }
    }
  }

  /// Keeps the errors that a client gets from a starting server from proving a cause.
  private mutating func addWaitsForServers() {
    let waiting = health.services.filter { _, service in
      service.start == .waitingForServer && service.status.state == .starting
    }
    for finding in all.all where finding.severity >= .warning && !finding.isLiveCheck {
      guard [.log, .container].contains(finding.kind), waiting[finding.service ?? ""] != nil else {
        continue
      }
      background.insert(finding)
    }
    // It refutes a cause in the whole stack, so no client may have another connection error.
    let clients = health.services.compactMapValues(\.missedOnlyStartingServers)
    guard !clients.values.contains(false), let client = clients.keys.min() else { return }
    all.insert(
      Finding(
        id: "container/peer-was-starting", kind: .container, severity: .neutral,
        title: "It failed to connect only while the service was starting", subject: .service(client)
      ))
  }

  /// Adds the findings that come from the health table itself, and ranks the errors of each service.
  private mutating func addFailures(_ places: ServicePlaces) {
    var failures: [String: ServiceFailure] = [:]
    let waiting = health.incidents.filter { $0.outage?.keepsClientsWaiting == true }
    let isStopAFault =
      !timelines.evidence.isStopExpected || health.statuses.contains { $0.state == .blocked }
    for timeline in timelines.timelines {
      guard let service = health.services[timeline.name] else { continue }
      if service.status.state == .stopped, isStopAFault { all.insert(stopped(timeline)) }
      // Of a service that shows no sign of work, the most suspicious line is better than none.
      guard service.incident != nil || service.status.state == .unknown, !timeline.isAccepted,
        service.status.state != .stopped, let log = timelines.logs[timeline.name]
      else { continue }
      let statuses = service.symptoms.map(\.status)
      // A stray error does not explain why work waits.
      if let outage = waiting.first(where: { $0.root == service.incident })?.outage,
        !service.isDown,
        service.status.basis == .inOutage || !statuses.contains(.current)
      {
        if outage.line?.service == timeline.name { decisive[timeline.name] = outage.line }
        continue
      }
      let reason = RefusalReason(behind: timeline, timelines.logs)
      // The application's own reason outweighs a guess from the proxy's headers.
      for var finding in log.findings(statuses: statuses)
      where finding.id != "http/writes-forbidden" || reason?.isAboutAddress != false {
        if let reason, finding.values["one-route"] != nil { finding.samples = [reason.line] }
        all.insert(finding)
      }
      var failure = ServiceFailure(log, statuses: statuses) { group in
        !timeline.work(failedBy: group).isEmpty
      }
      // The settings of a service that only waits for another are right.
      let isBlocked = service.status.state == .blocked
      let isSearched = !isBlocked && decisive.count < ServicePlaces.maxServices
      let search = isSearched ? places.search(of: timeline.name) : nil
      if let search { failure?.locate(with: search, isFailing: service.status.state == .failing) }
      let departure = service.isDown ? nil : departure(of: timeline.name, after: failure)
      // A line that shows why the service behaves differently says more than an old error.
      let shown = departure ?? (failure?.status == .current ? nil : reason?.line)
      var line =
        if let shown {
          shown.text.isEmpty ? nil : DecisiveLine(service: timeline.name, evidence: shown)
        } else {
          failure?.decisive ?? log.failedRequest(statuses, in: search)
        }
      if isBlocked, service.status.basis != .guessedLink { line?.follows = service.incident }
      (decisive[timeline.name], otherErrors[timeline.name]) = (line, failure?.otherErrors)
      if departure == nil { failures[timeline.name] = failure }
    }
    // One line represents an incident: the root's, or one that states its reason more clearly.
    let groups = Dictionary(grouping: failures.keys.sorted()) {
      health.services[$0]?.incident ?? $0
    }
    let owners = ServiceOwner(model: timelines.model)
    for (root, names) in groups {
      let mayBorrow =
        health.services[root]?.isDown == false && failures[root]?.namesOwnFault != true
      let borrowed = mayBorrow ? names.first { failures[$0]?.namesOwnFault == true } : nil
      if let finding = failures[borrowed ?? root]?.finding {
        all.insert(owners.applied(to: finding))
      }
    }
  }

  /// The line that shows how a service behaves since a change, if its error is older than that.
  private func departure(of name: String, after failure: ServiceFailure?) -> Evidence? {
    guard let departure = timelines.evidence.workspace?.difference?.departure,
      departure.service == name, let failure, failure.status != .current,
      failure.lastTime ?? departure.first < departure.first
    else { return nil }
    return departure.line
  }

  private mutating func addIgnoredSettings() {
    var shown = Set(decisive.values.flatMap(\.places).map(\.location))
    for timeline in timelines.timelines {
      guard health.services[timeline.name]?.isDown == false,
        let place = timelines.rejected[timeline.name],
        shown.insert(place.location).inserted
      else { continue }
      // Only a whole line shows which of its words are secret, so a title has at most its key.
      let isKey =
        place.text.drop { !$0.isLetter }.hasPrefix(place.marked)
        && place.marked.allSatisfy { $0.isAlphanumeric(or: "_-.") }
      let title =
        "\(timeline.name) warns about \(isKey ? place.marked + " in " : "")\(place.location)"
      let finding = Finding(
        id: Place.riskID, kind: .compose, severity: .warning, title: title,
        subject: .service(timeline.name),
        samples: [Evidence(source: place.file, line: place.line, text: place.text)])
      guard !isIgnored(finding) else { continue }
      all.insert(finding)
      background.insert(finding)
      ignoredSettings.append(Risk(of: finding, title + ", and may be ignoring that setting."))
    }
  }

  private func stopped(_ timeline: ServiceTimeline) -> Finding {
    let engine = timelines.evidence.engine
    let isRemoved = timeline.container?.phase == .removed
    let text = isRemoved ? "destroy" : "exit code \(timeline.container?.exitCode ?? 0)"
    return Finding(
      id: isRemoved ? "container/service-removed" : "container/service-down", kind: .container,
      severity: isRemoved ? .warning : .neutral,
      title: isRemoved ? "The container of the service was removed" : "The service is not running",
      subject: .service(timeline.name),
      samples: [
        Evidence(
          source: isRemoved ? engine.events.source : engine.inspections.source,
          time: timeline.container?.finished, text: text)
      ])
  }

  /// The output of `--explain SERVICE`: the deciding rows of the health table.
  ///
  /// Nil for a name that is no service.
  func explanation(of name: String, among services: [ServiceStatus]) -> [String]? {
    guard let status = services.first(where: { $0.name == name }),
      let timeline = timelines.timelines.first(where: { $0.name == name })
    else { return nil }
    let decisions = health.services[name]?.symptoms ?? []
    let lines = zip(timeline.symptoms, decisions).compactMap { symptom, decision -> String? in
      guard symptom.mayMatter else { return nil }
      return
        "  \(decision.status.rawValue) [\(decision.rule)] \(symptom.level), \(symptom.count) x: "
        + symptom.text
    }
    return ["\(name): \(status.state.rawValue) [\(status.rule)] \(status.reason)"]
      + lines.distinct()
  }
}
