import Findings
import Health
import Testing

struct WorkHistoryTests {
  @Test(arguments: [
    (["GET /a 500", "GET /b 200"], Recovery.failing), (["GET /a 500", "GET /a 200"], .recovered),
    (["GET /a 403"], .failing), (["GET /b 200"], .untried),
    (["GET /a 200", "GET /a 404"], .failing), (["GET /a 404", "GET /a 200"], .recovered),
  ])
  func aRouteIsJudgedByItsLastAttempt(lines: [String], expected: Recovery) {
    #expect(WorkHistory(SampleLog.activity(lines)).recovery(of: .named("GET /a")) == expected)
  }

  @Test(arguments: [("sold", Recovery.recovered), ("waiting", .untried)])
  func anyTaskSucceedsWhenLinesOfWorkRepeat(word: String, expected: Recovery) {
    let activity = SampleLog.activity(["INFO \(word) 1", "INFO \(word) 2"])
    #expect(WorkHistory(activity).recovery(of: .anyTask) == expected)
  }

  @Test(arguments: [(402, []), (200, ["GET /b"])])
  func theErrorOfARefusalDoesNotFailItsNeighbour(status: Int, failed: [String]) throws {
    let round = ["ERROR the voucher is used up", "GET /b 500", "POST /a \(status)"]
    let activity = SampleLog.activity(round + round)
    let error = try #require(activity.errors.all.first)
    #expect(activity.work(failedBy: error).map(\.text) == failed)
  }

  @Test(arguments: [
    (["INFO the drawer opens"], Recovery.recovered), (["INFO sold 1", "INFO sold 2"], .recovered),
    (["INFO loaded plugin 1", "INFO loaded plugin 2"], .failing),
    (["INFO goodbye"], .failing), (["INFO waiting 1", "INFO waiting 2"], .failing),
  ])
  func aTaskRecoversWhenItsLinesReplaceTheError(later: [String], expected: Recovery) throws {
    let activity = SampleLog.activity(["INFO sold 0", "ERROR the drawer is jammed"] + later)
    let error = try #require(activity.errors.all.first)
    #expect(WorkHistory(activity).recovery(of: .task(error)) == expected)
  }

  @Test(arguments: [(false, Recovery.recovered), (true, .failing)])
  func resultsProveARepairOnlyIfTheErrorsHadStoppedThem(wentOn: Bool, expected: Recovery) throws {
    let error = "ERROR the drawer is jammed"
    let results = (0..<14).map { number in "INFO sold \(number)" }
    let outage = results.flatMap { result in wentOn ? [result, error] : [error] }
    let before = SampleLog.timedActivity([error, error] + results + outage)
    let after = SampleLog.timedActivity([error, error] + results + outage + results)
    let task = InterruptedWork.task(try #require(before.errors.all.first))
    let former = WorkHistory(before).failures(of: task)
    #expect(WorkHistory(after).recovery(of: task, after: former) == expected)
  }

  @Test(arguments: [("page loaded", Recovery.recovered), ("still waiting", .failing)])
  func aClientThatLogsOnlyFailedRequestsRecoversByItsResults(line: String, expected: Recovery) {
    var activity = Activity()
    for number in 1...3 {
      let place = activity.addRecord(source: "a.log", line: number, time: nil, level: nil)
      activity.addRequest(
        status: 502, hash: 1, segments: 0, at: place, route: { "" },
        sample: { Evidence(source: "") })
    }
    for number in 4...5 { SampleLog.add(line, number, to: &activity) }
    #expect(WorkHistory(activity).recovery(of: .named("")) == expected)
  }

  @Test(arguments: [(30, .recovered), (10, .untried)] as [(Int64, Recovery)])
  func aSuccessInAnyReplicaShowsTheRecovery(second: Int64, expected: Recovery) {
    func time(_ second: Int64) -> Timestamp { Timestamp(nanoseconds: second * 1_000_000_000) }
    func replica(servingAt second: Int64) -> Activity {
      var activity = Activity()
      activity.addRequest(
        status: 200, hash: 1, segments: 1, at: Occurrence(record: 1, line: 1, time: time(second)),
        route: { "GET /a" }, sample: { Evidence(source: "") })
      return activity
    }
    var service = replica(servingAt: second)
    service.append(replica(servingAt: 15))
    #expect(WorkHistory(service).recovery(of: .named("GET /a"), since: time(20)) == expected)
  }
}
