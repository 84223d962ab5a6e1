import Testing

/// Outages that follow each other closely do not share their starts, errors and failures.
struct NeighboringOutageTests {
  private static let noStock = "ERROR the stock table is not loaded"

  /// Two routes get a request each second; `status` gives the answer to each.
  private func traffic(until end: Int = 300, _ status: (_ route: String, _ second: Int) -> Int)
    -> TimedStackLog
  {
    var log = TimedStackLog()
    for second in 0..<end {
      for route in ["/cart", "/price"] {
        log.request(route, at: second, status: status(route, second))
      }
    }
    return log
  }

  @Test(arguments: [(true, 20), (false, 22)])
  func strayFailuresAfterAPauseProlongNoFaultWhoseErrorTheyLack(hasEnded: Bool, count: Int) throws {
    let (fault, stray) = (100..<120, 134..<136)
    var log = traffic { route, second in
      route == "/cart" && (fault.contains(second) || stray.contains(second)) ? 500 : 200
    }
    for second in Array(fault) + (hasEnded ? [] : Array(stray)) {
      log.add("api-1", at: second, Self.noStock)
    }
    #expect(try ToldIncidents(log.report("--json")).recovered.map(\.failedRequests) == [count])
  }

  @Test(arguments: [(500, [20, 20]), (502, [40])])
  func aPauseDividesSilentFailuresOnlyIfTheirStatusesDiffer(later: Int, counts: [Int]) throws {
    let log = traffic { route, second in
      route != "/cart"
        ? 200 : (100..<120).contains(second) ? 504 : (130..<150).contains(second) ? later : 200
    }
    #expect(try ToldIncidents(log.report("--json")).recovered.map(\.failedRequests) == counts)
  }

  @Test(arguments: [(false, [40, 20]), (true, [80])])
  func aPauseDividesSilentFailuresOnlyIfTheirRoutesDiffer(areSame: Bool, counts: [Int]) throws {
    let log = traffic { route, second in
      let isLater = (130..<150).contains(second) && (areSame || route == "/cart")
      return (100..<120).contains(second) || isLater ? 500 : 200
    }
    let told = try ToldIncidents(log.report("--json")).recovered
    #expect(told.map(\.failedRequests).reversed() == counts)
  }

  @Test(arguments: [(true, 0), (false, 1)])
  func aRouteThatKeepsFailingKeepsOnlyItsOwnOutageOpen(hasEnded: Bool, open: Int) throws {
    var log = traffic(until: 400) { route, second in
      route == "/cart" && second >= 100 && (second < 130 || !hasEnded) ? 500 : 200
    }
    for second in stride(from: 105, to: 400, by: 40) {
      log.request("/export", at: second, status: 500)
      log.request("/export", at: second + 20, status: 200)
    }
    let told = try ToldIncidents(log.report("--json"))
    #expect(told.recovered.count { past in past.failedRequests ?? 0 >= 30 } == 1 - open)
  }

  @Test(arguments: [(["stock", "price", "basket"], 20), (["stock", "stock", "stock"], 60)])
  func onlyEpisodesOfOneErrorAreCountedTogether(tables: [String], count: Int) throws {
    let episodes = [100..<120, 145..<165, 190..<210]
    var log = traffic(until: 210) { route, second in
      route == "/cart" && episodes.joined().contains(second) ? 500 : 200
    }
    for (table, episode) in zip(tables, episodes) {
      for second in episode {
        log.add("api-1", at: second, "ERROR the \(table) table is not loaded")
      }
    }
    let report = try log.report("--width", "200")
    #expect(
      report.hasPrefix("FAULTY") && report.contains("60 ") == (count == 60), "\(report)")
  }

  @Test(arguments: [(3, 14), (1, 30)])
  func aFewSuccessesEndOnlyAFaultThatFailedEveryRequest(step: Int, count: Int) throws {
    let (fault, later) = (stride(from: 102, through: 131, by: step), 137..<141)
    var log = traffic { route, second in
      route == "/cart" && (fault.contains(second) || later.contains(second)) ? 500 : 200
    }
    for second in fault { log.add("api-1", at: second, Self.noStock) }
    #expect(try ToldIncidents(log.report("--json")).recovered.map(\.failedRequests) == [count])
  }

  @Test(arguments: [(130, false), (120, true)])
  func onlyTheStartAtItsEndHasEndedAFault(start: Int, isEnding: Bool) throws {
    let (first, second) = (60..<120, 131..<160)
    var log = traffic { route, time in
      (route == "/cart" ? first : second).contains(time) ? 500 : 200
    }
    for time in first { log.add("api-1", at: time, Self.noStock) }
    for time in second { log.add("api-1", at: time, "ERROR the rates are out of date") }
    log.add("api-1", at: start, "Server listening on port 8000")
    let row = try log.report("--format", "markdown").split(separator: "\n").first { line in
      line.hasPrefix("| 00:01:00")
    }
    #expect(row?.contains("started again") == isEnding, "\(row ?? "")")
  }

  @Test(arguments: [([108], 0), ([101, 103, 105, 108], 1)])
  func theWorkersOfOneStartAreNoRestartLoop(starts: [Int], incidents: Int) throws {
    var log = traffic { _, second in (100..<108).contains(second) ? 502 : 200 }
    for second in starts {
      log.add("api-1", at: second, "[1] [INFO] Listening at: http://0.0.0.0:8000 (1)")
      for worker in 7...10 {
        log.add("api-1", at: second, "[\(worker)] [INFO] Booting worker with pid: \(worker)")
      }
    }
    #expect(try log.told().count == incidents)
  }

  @Test(arguments: [(2, true, "FAULTY"), (2, false, "HEALTHY"), (1, true, "UNKNOWN")])
  func theSameExceptionAtTheLastTwoAttemptsIsNoAccident(
    failures: Int, raises: Bool, verdict: String
  ) throws {
    let failing = [100, 105].suffix(failures)
    var log = TimedStackLog()
    log.add("api-1", at: 0, "Server listening on port 8000")
    for second in 1...100 { log.request("/cart", at: second - 1) }
    for second in failing {
      let trace =
        #"Traceback (most recent call last):\n  File \"/app/a.py\", line 4, in get\nShelfError: gone\n"#
      if raises {
        log.add(
          "api-1", at: second, #"{"level":"ERROR","message":"failed","exc_info":"\#(trace)"}"#)
      }
      log.request("/cart", at: second, status: 500)
    }
    for second in 106..<120 { log.request("/price", at: second) }
    let report = try log.report()
    #expect(report.hasPrefix(verdict), "\(report)")
  }

  @Test func theErrorOfTheFaultBeforeIsNotListedBesideThePresentOne() throws {
    let (first, second) = (100..<120, 131..<160)
    var log = traffic(until: second.upperBound) { route, time in
      (route == "/cart" ? first : second).contains(time) ? 500 : 200
    }
    for time in first { log.add("api-1", at: time, Self.noStock) }
    for time in second { log.add("api-1", at: time, "ERROR the rates are out of date") }
    let report = try log.report("--width", "200")
    #expect(report.contains("Since 00:02:11") && !report.contains(/also:.*stock/), "\(report)")
  }
}
