import Findings

/// The latest starts and successful requests in the whole stack.
struct StackActivity {
  let now: Timestamp?
  /// The line in which each service says that it was told to stop, if its run ends with that.
  let stopRequests: [String: Moment]
  /// The periods in which work suffered, or still does.
  let outages: [Outage]
  /// For each period whose front fails now, the line that best explains it.
  var leadingLines: [LeadingLine] = []
  /// The services whose start only waits.
  var startWaits: [String: StartWait] = [:]
  /// The services that have not finished starting.
  var runStarts: [String: RunStart] = [:]
  /// The start of each service that runs and has not crashed.
  let serverStarts: [String: ServerStart]
  /// For each server, the indices of the services that have failed to connect since its start.
  let clientsOfStarts: [String: [Int]]
  /// The services that were failing when the whole stack was stopped.
  var failingBeforeStop: Set<String> = []
  let crashed: Set<String>
  /// When a service that has not crashed since was last started or got ready.
  let lastStart: Timestamp?
  /// That service.
  let lastStarted: String?
  /// The latest start of a working container that its restart policy never restarted.
  let lastStartByHand: Timestamp?
  /// The latest time at which such a container was created, or ended its earlier run.
  ///
  /// Unlike a start, which the engine records late, this time precedes every line of the new run.
  let lastReplacement: Timestamp?
  /// The successful requests of the service that has the most.
  let successes: [Timestamp]
  let lastSuccess: Timestamp?
  /// For each service, the successes since the last server error: its own and those of its clients.
  let served: [String: [Timestamp]]
  /// For each service, the failures of the routes that have recovered since.
  let pastFailures: [String: [Burst]]
  let services: [ServiceTimeline]
  /// The time of the last record in any log.
  let end: Timestamp?
  /// When the services that have not crashed were started, and got ready.
  let starts: [Timestamp]
  /// The time of the last ready line, by service.
  let readyTimes: [String: Timestamp]
  /// For each server, the earliest start among the crashed runs of its clients.
  let crashedClientStarts: [String: Timestamp]
  /// The ends of the errors with which a starting node answered a client that has worked since.
  let passingAnswers: [Substring]
  let histories: [String: WorkHistory]
  /// The services whose log ends with ordinary work or successful requests.
  let atWork: Set<String>
  /// The services that have lately logged a refused login or the like, as server or as client.
  let loggingRefusals: Set<String>
  /// The services that others, which were not stopped, have lately failed to reach.
  let unreached: Set<String>
  /// The last server error of a service whose failed requests have all succeeded since.
  let endOfFailedRequests: Timestamp?
  /// Whether a server was replaced or failed requests, and all requests that servers log succeed now.
  let servesAgain: Bool

  init(_ timelines: [ServiceTimeline], now: Timestamp?, outages: [Outage]) {
    let end = timelines.compactMap(\.log.end.time).max()
    let down = timelines.filter { $0.hasCrashed(at: now) && !$0.hasLeftLoop(outages, end: end) }
    let crashed = Set(down.map(\.name))
    (self.now, self.outages, self.crashed) = (now, outages, crashed)
    stopRequests = timelines.reduce(into: [:]) { $0[$1.name] = $1.stopRequest }
    let working = timelines.filter { !crashed.contains($0.name) }
    serverStarts = working.reduce(into: [:]) { $0[$1.name] = ServerStart(of: $1) }
    clientsOfStarts = Self.clients(in: timelines, missing: serverStarts)
    crashedClientStarts = Dictionary(
      down.flatMap { client in
        let start = ServiceRuns(client, at: now).startOfCrashedRun ?? client.container?.created
        return client.dependencies.compactMap { server in start.map { (server, $0) } }
      }, uniquingKeysWith: min)
    let neverRestarted = working.compactMap(\.container).filter { $0.restarts == 0 }
    lastStartByHand = neverRestarted.compactMap(\.started).max()
    lastReplacement = neverRestarted.filter { $0.phase == .running }
      .flatMap { [$0.created, $0.finished] }.compactMap { $0 }.max()
    let latest: Timestamp? = (working.map(\.log.ready?.time) + [lastStartByHand])
      .compactMap { $0 }.max()
    lastStart = latest
    lastStarted = latest.flatMap { time in
      working.first { $0.log.ready?.time == time || $0.container?.started == time }?.name
    }
    readyTimes = working.reduce(into: [:]) { $0[$1.name] = $1.log.ready?.time }
    successes = timelines.map(\.log.successes).max { $0.count < $1.count }?.compactMap(\.time) ?? []
    lastSuccess = timelines.compactMap { $0.log.successes.last?.time }.max()
    let nodes = timelines.filter { $0.cluster != nil }.map(\.name)
    // A client of a cluster may log its results in place of requests.
    let clients =
      nodes.isEmpty ? [] : working.filter { $0.cluster == nil && $0.activity.requests == 0 }
    let results: [String: [Timestamp]] = clients.reduce(into: [:]) { results, client in
      results[client.name] = WorkHistory(client.activity).timesOfLastResults
    }
    passingAnswers = nodes.isEmpty ? [] : Self.passingAnswers(in: working, results: results)
    histories = timelines.reduce(into: [:]) { histories, service in
      guard service.symptoms.contains(where: \.mayMatter) else { return }
      histories[service.name] = WorkHistory(service.activity)
    }
    served = working.reduce(into: [:]) { served, client in
      let lastError = client.log.lastServerError?.record ?? 0
      var times = client.log.successes.filter { $0.record > lastError }.compactMap(\.time)
      if client.isFinishedJob, let end = client.container?.finished { times.append(end) }
      // Logs alone do not say who needs whom, but the applications beside a cluster use it.
      let usesCluster = client.isLogOnly || !client.dependencies.isDisjoint(with: nodes)
      for name in client.dependencies.union(usesCluster ? nodes : []).union([client.name]) {
        served[name, default: []] += times
      }
      for node in nodes where usesCluster {
        served[node, default: []] += results[client.name] ?? []
      }
    }
    pastFailures = working.reduce(into: [:]) { failures, service in
      failures[service.name] = RouteHistories(service.activity).pastFailures
    }
    services = timelines
    self.end = end
    starts = working.flatMap { [$0.container?.started, $0.log.ready?.time] }.compactMap { $0 }
    atWork = Set(working.filter(\.endsWithWork).map(\.name))
    loggingRefusals = Set(
      timelines.filter { $0.lastErrors.contains { $0.failureClass?.isAboutClient == true } }
        .map(\.name))
    unreached = Set(
      timelines.filter { !$0.log.endsWithStop }.flatMap(\.lastErrors).filter(\.isAboutPeer).flatMap(
        \.peers))
    let servers = timelines.filter(\.hasServed)
    let serving = servers.filter { $0.log.successes.count >= HealthPolicy.minRepeats }
    let isAnyFailing = servers.contains { $0.symptoms.contains { $0.kind == .failedRequests } }
    endOfFailedRequests =
      isAnyFailing ? nil : serving.compactMap { $0.log.lastServerError?.time }.max()
    let firstStart = timelines.compactMap(\.log.start).min()
    servesAgain =
      !isAnyFailing
      && serving.contains { server in
        server.log.lastServerError != nil
          || firstStart.flatMap { server.log.start?.seconds(since: $0) } ?? 0
            > HealthPolicy.startPeriod
      }
  }
}

extension StackActivity {
  fileprivate static func clients(
    in services: [ServiceTimeline], missing starts: [String: ServerStart]
  ) -> [String: [Int]] {
    var clients: [String: [Int]] = [:]
    for (index, client) in services.enumerated() {
      // A failed request may have any reason, and a worker that is depended on need not listen.
      let errors = client.symptoms.filter { symptom in symptom.kind == .line && !symptom.isEnded }
      let missed = errors.flatMap { error in
        client.servers(missedBy: error).filter { starts[$0]?.hasBegun(by: error.last) == true }
      }
      for server in Set(missed) { clients[server, default: []].append(index) }
    }
    return clients
  }

  /// A client puts its own words before the message of its server.
  private static let quotedLength = 40

  fileprivate static func passingAnswers(
    in services: [ServiceTimeline], results: [String: [Timestamp]]
  ) -> [Substring] {
    var ofStartingNodes: Set<Substring> = []
    var ofWorkingClients: [String] = []
    for service in services {
      let logsResults = results[service.name]?.isEmpty == false
      for symptom in service.symptoms where symptom.mayMatter && !symptom.isSeries {
        if service.cluster != nil {
          let age = service.log.ready.flatMap(symptom.last.seconds(since:)) ?? .infinity
          guard symptom.persistence == .state, abs(age) <= HealthPolicy.startPeriod else {
            continue
          }
          ofStartingNodes.insert(symptom.text.suffix(quotedLength))
        } else if logsResults
          || service.successes(after: symptom.last.record) >= HealthPolicy.longSeries
        {
          ofWorkingClients.append(symptom.text)
        }
      }
    }
    return ofStartingNodes.filter { answer in
      ofWorkingClients.contains { error in error.contains(answer) }
    }
  }
}

extension ServiceTimeline {
  fileprivate var stopRequest: Moment? {
    guard isLogOnly else { return nil }
    // A probe shares its number with the next record.
    let signs = [
      log.ready?.record, log.successes.last?.record, log.probes.last.map { $0.record - 1 },
    ]
    let lastSign = signs.compactMap(\.self).max() ?? log.end.record
    let requests = activity.kinds.filter { kind in
      kind.end > max(lastSign, log.end.record - HealthPolicy.shutdownLines)
        && WorkSign.stopRequest.isIn(kind.text)
    }
    return requests.min { $0.end < $1.end }?.bursts.kept.last.map { Moment($0.last) }
  }

  /// Whether the last start of a restart loop in its log ended the only outage that it caused.
  ///
  /// A program that crashes every few minutes serves between its crashes too.
  fileprivate func hasLeftLoop(_ outages: [Outage], end: Timestamp?) -> Bool {
    let own = outages.filter { $0.restarted.contains(name) }
    guard isLogOnly, log.exitCode == nil, own.count == 1, let ready = log.ready?.time else {
      return false
    }
    return own[0].status != .ongoing && own[0].overlaps(ready, nil, within: OutagePolicy.lead)
      && end?.seconds(since: ready) ?? 0
        > max(HealthPolicy.maxRetryGap, own[0].failures.seconds ?? 0)
  }

  fileprivate var lastErrors: [Symptom] {
    symptoms.filter {
      $0.level >= .warning && log.end.record - $0.last.record < HealthPolicy.longSeries
    }
  }
}
