import Testing

/// A route has recovered when it is back at its usual answers, and a server must have served someone.
struct UsualAnswerTests {
  /// A sign-up every five seconds, which gets 500 during the second minute.
  private func log(before: Int, after: Int) -> TimedStackLog {
    var log = TimedStackLog()
    for second in 0..<180 {
      log.request(at: second)
      guard second % 5 == 0 else { continue }
      log.request("/join", at: second, status: second < 60 ? before : second < 120 ? 500 : after)
    }
    return log
  }

  @Test func theUsualRefusalEndsServerErrors() throws {
    #expect(try log(before: 409, after: 409).told() == ["api was failed"])
  }

  @Test(arguments: [(200, 409), (409, 400), (401, 401)])
  func anotherRefusalOrAMissingLoginEndsNothing(before: Int, after: Int) throws {
    #expect(try log(before: before, after: after).told() == ["api is failed"])
  }

  /// A sign-up every ten seconds, which mostly gets 409 and fails in two periods.
  private func seldomSignUps(failsAlone: Bool) -> TimedStackLog {
    var log = TimedStackLog()
    for second in 0..<235 {
      let isBroken = (100..<110).contains(second) || (200..<220).contains(second)
      log.request(at: second, status: isBroken && !failsAlone ? 500 : 200)
      guard second % 10 == 5, second < 230 else { continue }
      log.request("/join", at: second, status: isBroken ? 500 : second % 150 == 5 ? 201 : 409)
    }
    return log
  }

  @Test(arguments: [(false, "RECOVERED"), (true, "FAULTY")])
  func aSeldomUsedRouteRecoversWithTheOutagesThatItMet(failsAlone: Bool, verdict: String) throws {
    let report = try seldomSignUps(failsAlone: failsAlone).report()
    #expect(report.hasPrefix(verdict), "\(report)")
  }

  private func report(of statuses: [Int]) throws -> String {
    var log = TimedStackLog()
    log.add("api-1", at: 0, "Listening on port 8000")
    for (index, status) in statuses.enumerated() { log.request(at: index + 1, status: status) }
    return try log.report("--width", "200")
  }

  @Test(arguments: [404, 444])
  func aServerThatHasOnlyRefusedIsNotHealthy(status: Int) throws {
    let report = try report(of: [status, status, status])
    #expect(report.hasPrefix("UNKNOWN") && report.contains("3 requests got \(status)"), "\(report)")
  }

  @Test(arguments: [[200, 444, 444, 444], [404]])
  func oneSuccessOrOneStrayRequestLeavesItHealthy(statuses: [Int]) throws {
    #expect(try report(of: statuses).hasPrefix("HEALTHY"))
  }
}
