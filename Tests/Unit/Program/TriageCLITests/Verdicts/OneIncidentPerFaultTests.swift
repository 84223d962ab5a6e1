import TestSupport
import Testing

/// Faults that overlap, come and go, or leave no error.
struct OneIncidentPerFaultTests {
  private static let noStock = "ERROR the stock table is not loaded"
  private static let noRates = "ERROR the rates are out of date"

  /// The root and the count of each incident, the open ones first and then the latest.
  private func sizes(_ log: TimedStackLog) throws -> [String] {
    let told = try ToldIncidents(log.report("--json"))
    return (told.incidents + told.recovered).map { "\($0.root) \($0.failedRequests ?? 0)" }
  }

  /// One request each second; each failed one comes with a line of the API, or of a server behind it.
  private func add(
    _ path: String, to log: inout TimedStackLog, failing: [Range<Int>], _ line: String,
    from container: String = "api-1", until end: Int = 400
  ) {
    for second in 0..<end {
      let fails = failing.contains { period in period.contains(second) }
      if fails { log.add(container, at: second, line) }
      log.request(path, at: second, status: fails ? (container == "api-1" ? 500 : 502) : 200)
    }
  }

  @Test(arguments: [
    (400, ["rates 90", "stock 80"]), (200, ["rates 60", "stock 80"]),
    (170, ["rates 30", "stock 70"]),
  ])
  func overlappingFaultsKeepTheirRootsAndCounts(end: Int, expected: [String]) throws {
    var log = TimedStackLog()
    add("/cart", to: &log, failing: [100..<180], Self.noStock, from: "stock-1", until: end)
    add("/price", to: &log, failing: [140..<230], Self.noRates, from: "rates-1", until: end)
    #expect(try sizes(log).sorted() == expected)
  }

  private var twoOpenFaults: TimedStackLog {
    var log = TimedStackLog()
    add("/cart", to: &log, failing: [100..<200], Self.noStock, until: 200)
    add("/price", to: &log, failing: [140..<200], Self.noRates + ", token=Zq7secret81", until: 200)
    return log
  }

  @Test func faultsThatGoOnInOneRootKeepTheirCounts() throws {
    #expect(try sizes(twoOpenFaults) == ["api 100", "api 60"])
  }

  @Test func eachOpenFaultOfARootIsToldWithItsOwnError() throws {
    let report = try twoOpenFaults.report("--width", "200")
    #expect(report.contains(/100 requests failed, .* GET \/cart: .*stock table/))
    #expect(report.contains(/60 requests failed, .* GET \/price: .*rates/))
  }

  @Test(arguments: ["terminal", "markdown", "json"])
  func theLineOfEachOpenFaultIsRedacted(format: String) throws {
    let report = try twoOpenFaults.report("--format", format)
    #expect(report.contains("out of date") && !report.contains("Zq7"))
  }

  @Test(arguments: [(140..<220, noStock), (100..<180, noRates)])
  func routesWithTheSameErrorOrTimesShareAFault(period: Range<Int>, error: String) throws {
    var log = TimedStackLog()
    add("/cart", to: &log, failing: [100..<180], Self.noStock)
    add("/price", to: &log, failing: [period], error)
    #expect(try sizes(log) == ["api 160"])
  }

  @Test(arguments: [(60, ["api 60"]), (400, ["api 20", "api 20", "api 20"])])
  func aFaultThatSoonReturnsIsOneIncident(distance: Int, expected: [String]) throws {
    var log = TimedStackLog()
    let periods = (0..<3).map { episode in (100 + episode * distance)..<(120 + episode * distance) }
    add("/cart", to: &log, failing: periods, Self.noStock, until: 1100)
    #expect(try sizes(log) == expected)
  }

  @Test(arguments: 0..<6) func briefFaultsBetweenShortPausesKeepTheirCounts(seed: Int) throws {
    var dice = SeededGenerator(seed: seed)
    var (log, start) = (TimedStackLog(), 60)
    var faults: [(route: String, period: Range<Int>)] = []
    for subject in ["stock", "rates", "voucher", "basket", "address", "invoice"] {
      let period = start..<start + 6 + dice.below(20)
      faults.append((dice.below(2) == 0 ? "/cart" : "/price", period))
      for second in period { log.add("api-1", at: second, "ERROR the \(subject) is not loaded") }
      start = period.upperBound + 7 + dice.below(20)
    }
    for second in 0..<start + 60 {
      let failing = faults.first { fault in fault.period.contains(second) }?.route
      for route in ["/cart", "/price"] {
        log.request(route, at: second, status: route == failing ? 500 : 200)
      }
    }
    #expect(try sizes(log).reversed() == faults.map { fault in "api \(fault.period.count)" })
  }

  @Test func aPauseWithoutASuccessOfTheFailingRouteDividesNothing() throws {
    var log = TimedStackLog()
    for second in 0..<200 {
      log.request("/price", at: second)
      guard !(110..<125).contains(second) else { continue }
      let fails = (100..<135).contains(second)
      if fails { log.add("api-1", at: second, second < 110 ? Self.noStock : Self.noRates) }
      log.request("/cart", at: second, status: fails ? 500 : 200)
    }
    #expect(try sizes(log) == ["api 20"])
  }

  @Test func aShortPauseInOneErrorDividesNothing() throws {
    var log = TimedStackLog()
    add("/cart", to: &log, failing: [100..<110, 122..<132], Self.noStock)
    #expect(try sizes(log) == ["api 20"])
  }

  @Test func anotherErrorSoonAfterIsAnotherIncident() throws {
    var log = TimedStackLog()
    add("/cart", to: &log, failing: [100..<120], Self.noStock)
    add("/price", to: &log, failing: [160..<190], Self.noRates)
    #expect(try sizes(log) == ["api 30", "api 20"])
  }

  @Test func theTitleOfAnUnexplainedOutageNamesItsError() throws {
    var log = TimedStackLog()
    add("/cart", to: &log, failing: [100..<180], Self.noStock)
    #expect(try log.report("--width", "200").contains(/api failed: .*stock table/))
  }

  @Test(arguments: [(100, "maps 60"), (0, "api 60")])
  func aRelayedErrorBeginsInTheServerWithANewLine(firstLine: Int, expected: String) throws {
    var log = TimedStackLog()
    add("/cart", to: &log, failing: [100..<160], "ERROR lookup gave 503 Service Unavailable")
    for second in firstLine..<160 { log.add("maps-1", at: second, "tiles are held back") }
    #expect(try sizes(log) == [expected])
  }

  @Test(arguments: [(503, "maps was failed"), (200, "api was failed")])
  func aRelayedErrorBeginsInTheServerThatFailsRequests(status: Int, expected: String) throws {
    var log = TimedStackLog()
    add("/cart", to: &log, failing: [100..<160], "ERROR lookup gave 503 Service Unavailable")
    for second in 0..<220 {
      log.request("/tile", to: "maps-1", at: second, status: 100..<160 ~= second ? status : 200)
    }
    #expect(try log.told() == [expected])
  }

  @Test(arguments: [(true, "api 60"), (false, "db 60")])
  func theRestartThatCuredAFaultIsNotItsCause(hasOwnError: Bool, expected: String) throws {
    let refused = "ERROR dial tcp db:5432: connect: connection refused"
    var log = TimedStackLog()
    for second in 0..<300 {
      let fails = (100..<160).contains(second)
      if fails {
        log.add("api-1", at: second, hasOwnError && second < 150 ? Self.noStock : refused)
      }
      log.request(at: second, status: fails ? 500 : 200)
    }
    log.add("db-1", at: 159, "LOG:  database system is ready to accept connections")
    #expect(try sizes(log) == [expected])
  }

  private var workerThatFallsSilent: TimedStackLog {
    var log = TimedStackLog()
    for second in 0..<100 {
      log.add("worker-1", at: second, #"level=INFO msg="job finished" job=mail duration=20ms"#)
    }
    log.add("db-1", at: 180, "LOG:  checkpoint starting: time")
    return log
  }

  @Test(arguments: [(1, ["worker is stalled"]), (0, [])])
  func aSilentWorkerStallsIfItsQueueGrows(growth: Int, told: [String]) throws {
    var log = workerThatFallsSilent
    for second in stride(from: 110, to: 180, by: 15) {
      log.add("worker-1", at: second, "INFO queue length: \(20 + growth * second)")
    }
    #expect(try log.told() == told)
  }

  @Test(arguments: [(1, ["worker is stalled"]), (0, [])])
  func answeredHealthChecksHideNoStall(growth: Int, told: [String]) throws {
    var log = workerThatFallsSilent
    for second in stride(from: 0, to: 180, by: 3) {
      log.request("/healthz", to: "worker-1", at: second)
    }
    for second in stride(from: 110, to: 180, by: 15) {
      log.add("worker-1", at: second, "INFO queue length: \(20 + growth * second)")
    }
    #expect(try log.told() == told)
  }

  @Test func aWarningThatCameAllAlongPicksNoRoot() throws {
    var log = workerThatFallsSilent
    for second in stride(from: 65, to: 180, by: 15) {
      log.add("api-1", at: second, "WARNING card declined")
      if second > 100 { log.add("worker-1", at: second, "INFO queue length: \(second)") }
    }
    #expect(try log.told() == ["worker is stalled"])
  }

  @Test(arguments: [(false, ["db is stalled"]), (true, [])])
  func aSilentWorkerStallsWhileALockIsAwaited(isGranted: Bool, told: [String]) throws {
    var log = workerThatFallsSilent
    log.add("db-1", at: 101, "LOG:  process 7 still waiting for ShareLock on transaction 9")
    if isGranted { log.add("db-1", at: 103, "LOG:  process 7 acquired ShareLock on transaction 9") }
    #expect(try log.told() == told)
  }
}
