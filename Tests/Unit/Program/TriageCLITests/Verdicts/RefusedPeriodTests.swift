import Testing

/// A route that turns from successes to refusals for its usual clients is an outage.
struct RefusedPeriodTests {
  private typealias Answer = (path: String, client: Int, status: Int)

  /// Three minutes of a busy page, and of one further request each second.
  private func log(until end: Int = 180, _ answer: (Int) -> [Answer]) -> TimedStackLog {
    var log = TimedStackLog()
    for second in 0..<end {
      for (path, client, status) in [("/home", 1, 200)] + answer(second) {
        log.add(
          "front-1", at: second, #"10.0.0.\#(client) - - "GET \#(path) HTTP/1.1" \#(status) 15"#)
      }
    }
    return log
  }

  private func room(_ second: Int, isMissing: Bool) -> [Answer] {
    [("/rooms/\(second % 5 + 1)", 1, isMissing ? 404 : 200)]
  }

  @Test func itIsAFaultWhileItLasts() throws {
    let log = log { second in room(second, isMissing: second >= 140) }
    #expect(try log.told() == ["front is failed"])
    let report = try log.report("--width", "200")
    #expect(report.hasPrefix("FAULTY") && report.contains("404 to GET /rooms/*"), "\(report)")
  }

  @Test func itsPeriodAndItsCountRemainAfterTheRepair() throws {
    let log = log { second in room(second, isMissing: (60..<100).contains(second)) }
    let ticket = try log.report("--format", "markdown", "--verbose")
    #expect(ticket.contains("| 00:01:00 to 00:01:39 UTC | 40 requests failed"), "\(ticket)")
    #expect(ticket.contains("360 requests, 40 failed"), "\(ticket)")
  }

  @Test func theServerToWhichItNowLeadsIsNotItsRoot() throws {
    var log = log { second in room(second, isMissing: (60..<100).contains(second)) }
    for second in 0..<180 { log.request(at: second) }
    for second in 60..<100 { log.add("api-1", at: second, "WARNING Not Found: /rooms/1") }
    #expect(try log.told() == ["front was failed"])
  }

  @Test(arguments: [400, 401, 410, 429, 444])
  func anyStatusCounts(status: Int) throws {
    let log = log { second in [("/rooms/\(second % 5 + 1)", 1, second >= 140 ? status : 200)] }
    let report = try log.report("--width", "200")
    #expect(report.hasPrefix("FAULTY") && report.contains("\(status) to GET /rooms/*"), "\(report)")
  }

  @Test func aConflictMayBecomeTheUsualAnswer() throws {
    let log = log { second in [("/rooms/\(second % 5 + 1)", 1, second >= 100 ? 409 : 200)] }
    #expect(try log.told() == [])
  }

  @Test(arguments: [
    (302, ["/cart", "/price"], ["front was failed"]), (302, ["/cart"], []),
    (301, ["/cart", "/price"], []),
  ])
  func onlyTemporaryRedirectsOfSeveralRoutesAreAnOutage(
    status: Int, moved: [String], told: [String]
  ) throws {
    let log = log { second in
      ["/cart", "/price"].map { path in
        (path, 1, moved.contains(path) && (60..<100).contains(second) ? status : 200)
      }
    }
    #expect(try log.told() == told)
  }

  @Test(arguments: [(#""-" 400 0"#, "HEALTHY"), (#""POST /cart HTTP/1.1" 400 0"#, "FAULTY")])
  func connectionsWithoutARequestAreNoRefusals(entry: String, verdict: String) throws {
    var log = log(until: 20) { _ in [] }
    for second in 20..<200 {
      log.add(
        "front-1", at: second, "10.0.0.7 - - [09/Mar/2026:00:00:00 +0000] " + entry + #" "-" "-""#)
    }
    #expect(try log.report().hasPrefix(verdict))
  }

  /// From the second minute on, the first six requests of each minute pass.
  private func limited(_ second: Int, until end: Int = .max) -> [Answer] {
    [("/rooms/\(second % 5 + 1)", 1, (60..<end).contains(second) && second % 60 >= 6 ? 429 : 200)]
  }

  @Test func theFewRequestsThatALimitLetsPassAreNoRecovery() throws {
    let log = log(until: 186) { second in limited(second) }
    #expect(try log.told() == ["front is failed"])
  }

  @Test func aLimitThatWasLiftedIsOneOutageWithItsCount() throws {
    let log = log(until: 240) { second in limited(second, until: 180) }
    #expect(try log.told() == ["front was failed"])
    #expect(try log.report("--format", "markdown").contains(/108 requests failed.*108 × 429/))
  }

  @Test func aLimitThatStopsOnlyAnAdditionalClientIsNoOutage() throws {
    let log = log { second in
      let flood: [Answer] = (1...4).map { id in ("/rooms/\(id)", 66, 429) }
      return room(second, isMissing: false) + (second >= 140 ? flood : [])
    }
    #expect(try log.told() == [])
  }

  @Test func aRouteThatNeverWorkedIsNoOutage() throws {
    let log = log { second in second % 4 == 0 ? room(second, isMissing: true) : [] }
    #expect(try log.told() == [])
  }

  @Test func aDeletedItemIsNoOutage() throws {
    let log = log { second in second < 140 ? room(second, isMissing: false) : [("/rooms/2", 1, 404)]
    }
    #expect(try log.told() == [])
  }

  @Test func aScannerThatTriesIdsAtAQuietTimeIsNoOutage() throws {
    let log = log { second in
      second < 140 ? room(second, isMissing: false) : [("/rooms/\(900 + second)", 66, 404)]
    }
    #expect(try log.told() == [])
  }

  @Test func aFewSecondsOfADeploymentAreNoOutage() throws {
    let log = log { second in room(second, isMissing: (60..<72).contains(second)) }
    #expect(try log.told() == [])
  }

  @Test func aLookupThatMostlyFindsNothingIsNoOutage() throws {
    let log = log(until: 600) { second in room(second, isMissing: second % 21 != 0) }
    #expect(try log.told() == [])
  }
}
