import TestSupport

/// The logs of a day that a seed chooses, with the exact truth about its faults.
struct GeneratedDay {
  /// What the logs show of one fault.
  struct Truth {
    let fault: DayPlan.Fault
    /// The seconds of its failed requests or jobs.
    var failures: [Int] = []
    /// The lines with its error that no deployment has deleted unseen.
    var keptErrors = 0
  }

  private enum Noise: CaseIterable {
    case scanner, missingLogin, duplicate, deprecation, declinedCard
  }

  let plan: DayPlan
  private(set) var truths: [Truth]
  private var lines: [(second: Int, service: String, text: String)] = []
  private var dice: SeededGenerator

  private var stack: DayStack { plan.stack }

  init(seed: Int, faults: Int? = nil) {
    var dice = SeededGenerator(seed: seed)
    let count = faults ?? 2 + dice.below(4)
    plan = DayPlan(&dice, faults: count)
    truths = plan.faults.map { fault in Truth(fault: fault) }
    let noises = Noise.allCases.filter { _ in dice.below(2) == 0 }
    self.dice = dice
    for second in 0..<plan.end {
      addStartsAndStops(at: second)
      guard second > 2 else { continue }
      addRequest(at: second)
      if stack.hasWorker, second % 3 == 0 { addJob(at: second) }
      for noise in noises where self.dice.below(25) == 0 { add(noise, at: second) }
    }
  }

  // MARK: Lines

  private mutating func log(_ service: String, _ level: String, _ text: String, at second: Int) {
    lines.append((second, service, stack.line(of: service, level, text, at: second)))
  }

  private mutating func logInDatabase(_ text: String, at second: Int) {
    lines.append((second, "db", stack.databaseLine(text, at: second)))
  }

  private mutating func answer(_ route: String, _ status: Int, at second: Int) {
    if status != 502 { lines.append((second, "api", stack.access(of: "api", route, status))) }
    for text in stack.proxyLines(route, status, at: second) {
      lines.append((second, stack.proxyName, text))
    }
  }

  private func stops(_ kind: DayPlan.Kind) -> [Range<Int>] {
    plan.faults.filter { fault in fault.kind == kind }.map(\.period)
  }

  private mutating func addStartsAndStops(at second: Int) {
    let (ofAPI, ofDatabase) = (
      plan.deployments + stops(.applicationStopped), stops(.databaseStopped)
    )
    if ofAPI.map(\.lowerBound).contains(second) { log("api", "info", "shutting down", at: second) }
    if second == 0 || ofAPI.map(\.upperBound).contains(second) {
      log("api", "info", "listening on port 8000", at: second)
    }
    if ofDatabase.map(\.lowerBound).contains(second) {
      logInDatabase("LOG:  received fast shutdown request", at: second)
      logInDatabase("LOG:  database system is shut down", at: second)
    }
    if second == 0 || ofDatabase.map(\.upperBound).contains(second) {
      logInDatabase("LOG:  database system is ready to accept connections", at: second)
    }
    if second == 0, stack.hasRates { log("rates", "info", "listening on port 9000", at: second) }
  }

  private mutating func addRequest(at second: Int) {
    let route = DayPlan.routes[second % DayPlan.routes.count]
    guard !plan.deployments.contains(where: { gap in gap.contains(second) }) else {
      return answer(route, 502, at: second)
    }
    let index = plan.faults.firstIndex { fault in
      fault.period.contains(second) && fault.route ?? route == route && fault.kind != .failingJob
    }
    let status = index.map { index in fail(index, at: second) } ?? 200
    if let index, status != 200 { truths[index].failures.append(second) }
    if stack.hasRates, route == DayPlan.routes[2], status == 200 {
      lines.append((second, "rates", stack.access(of: "rates", "GET /quote", 200)))
    }
    answer(route, status, at: second)
  }

  /// Logs what a fault does to one request, and returns the status.
  private mutating func fail(_ index: Int, at second: Int) -> Int {
    let fault = plan.faults[index]
    if fault.root != "api" || plan.isKept(loggedAt: second) { truths[index].keptErrors += 1 }
    var reason = fault.error
    switch fault.kind {
    case .lowLimit: return second % 30 < 2 ? 200 : 429
    case .applicationStopped: return 502
    case .databaseStopped: reason = "cannot connect to db:5432: Connection refused"
    case .databaseError: logInDatabase("ERROR:  " + fault.error, at: second)
    case .ratesError:
      log("rates", "error", fault.error, at: second)
      lines.append((second, "rates", stack.access(of: "rates", "GET /quote", 500)))
      reason = "http://rates:9000/quote answered 500 Internal Server Error"
    case .ownError, .badRelease, .failingJob: break
    }
    log("api", "error", "request failed: " + reason, at: second)
    return 500
  }

  private mutating func addJob(at second: Int) {
    let index = plan.faults.firstIndex { $0.kind == .failingJob && $0.period.contains(second) }
    guard let index else { return log("worker", "info", "job \(second) done in 12ms", at: second) }
    let fault = plan.faults[index]
    log("worker", "error", "job \(fault.period.lowerBound) failed: \(fault.error)", at: second)
    truths[index].failures.append(second)
    truths[index].keptErrors += 1
  }

  private mutating func add(_ noise: Noise, at second: Int) {
    let gaps = plan.deployments + stops(.applicationStopped) + stops(.databaseStopped)
    guard !gaps.contains(where: { gap in gap.contains(second) }) else { return }
    switch noise {
    case .scanner:
      let paths = ["/wp-login.php", "/.env", "/admin.php", "/favicon.ico"]
      answer("GET " + paths[dice.below(paths.count)], 404, at: second)
    case .missingLogin:
      answer("GET /account", 401, at: second)
    case .duplicate:
      logInDatabase(
        #"ERROR:  duplicate key value violates unique constraint "readers_pkey""#, at: second)
      answer("POST /readers", 409, at: second)
    case .deprecation:
      log("api", "warning", "the parameter sort is deprecated", at: second)
    case .declinedCard:
      log("api", "error", "card declined", at: second)
      answer(DayPlan.routes[1], 402, at: second)
    }
  }

  // MARK: Evidence

  private static func time(_ second: Int) -> String {
    "2026-03-09T\(DayStack.clock(second)).000000000Z"
  }

  /// The logs, and unless they were followed the output of `docker inspect`, as they are at a time.
  func files(at now: Int) -> [String: String] {
    let created = plan.isFollowed ? 0 : plan.creation(at: now)
    var files = Dictionary(uniqueKeysWithValues: stack.services.map { ("logs/\($0).log", "") })
    for line in lines where line.second < now && (line.service != "api" || line.second >= created) {
      files["logs/\(line.service).log"]? += "\(Self.time(line.second)) \(line.text)\n"
    }
    guard !plan.isFollowed else { return files }
    let containers = stack.services.map { service in
      inspection(of: service, created: service == "api" ? created : 0, at: now)
    }
    files["inspect.json"] = "[\(containers.joined(separator: ","))]"
    return files
  }

  private func inspection(of service: String, created: Int, at now: Int) -> String {
    let all = service == "db" ? stops(.databaseStopped) : stops(.applicationStopped)
    let stop = all.last { stop in
      ["api", "db"].contains(service) && (created...now).contains(stop.lowerBound)
    }
    let isRunning = stop?.contains(now) != true
    let started = isRunning ? stop?.upperBound ?? created : created
    let finished = stop.map { stop in #","FinishedAt":"\#(Self.time(stop.lowerBound))""# } ?? ""
    let address = ["db": 2, "api": 3, "rates": 4, "worker": 5][service] ?? 9
    return """
      {"Id":"\(service)\(created)","Name":"/shop-\(service)-1","Created":"\(Self.time(created))",
       "State":{"Status":"\(isRunning ? "running" : "exited")","Running":\(isRunning),"ExitCode":0,
        "StartedAt":"\(Self.time(started))"\(finished)},
       "NetworkSettings":{"Networks":{"shop":{"IPAddress":"172.18.0.\(address)"}}},
       "Config":{"Image":"\(stack.image(of: service))",
        "Labels":{"com.docker.compose.project":"shop","com.docker.compose.service":"\(service)"}}}
      """
  }
}
