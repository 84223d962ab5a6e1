import Foundation
import TestSupport
import Testing

@testable import TriageCLI

/// What happened, when, and how bad it was, from the output of `docker compose logs -t`.
struct OutageTests {
  private struct Night {
    private(set) var lines: [String] = []

    static func time(_ second: Int) -> String {
      let parts = [second / 3600, second / 60 % 60, second % 60].map { String(format: "%02d", $0) }
      return "2026-03-09T\(parts.joined(separator: ":"))Z"
    }

    mutating func log(_ service: String, at second: Int, _ text: String) {
      lines.append("\(service)-1  | \(Self.time(second).dropLast()).000000000Z \(text)")
    }

    mutating func request(_ route: String = "GET /items", _ status: Int, at second: Int) {
      log("proxy", at: second, #"10.0.0.9 - - "\#(route) HTTP/1.1" \#(status) 31"#)
    }

    /// One request each second; `failure` logs the lines that come with a failed one.
    init(
      seconds: Int = 400, failing: Range<Int> = 0..<0,
      failure: (inout Night, Int) -> Void = { _, _ in }
    ) {
      log("db", at: 0, "LOG:  database system is ready to accept connections")
      for second in 0..<seconds {
        if failing.contains(second) { failure(&self, second) }
        request("GET /items", failing.contains(second) ? 500 : 200, at: second)
      }
    }

    func report(_ options: String...) throws -> String { try OutageTests.report(lines, options) }

    func json(_ options: String...) throws -> Told {
      let text = try OutageTests.report(lines, options + ["--json"])
      return try JSONDecoder().decode(Told.self, from: Data(text.utf8))
    }
  }

  private struct Told: Decodable {
    struct Outage: Decodable, Equatable {
      struct Details: Decodable, Equatable {
        var requests: Int?
        var route: String?
        var line: String?
      }

      var first, last, since, root: String?
      var failedRequests: Int?
      var outage: Details?
    }

    var verdict: String
    var recovered, incidents, interruptions: [Outage]
  }

  private static func report(_ lines: [String], _ options: [String] = []) throws -> String {
    let folder = try TemporaryFolder()
    try folder.write("night.log", lines.joined(separator: "\n") + "\n")
    return withExtendedLifetime(folder) {
      AnalyzeCommand.run(arguments: [folder.path + "/night.log", "--width", "200"] + options).output
    }
  }

  @Test(arguments: [("http://proxy/items", "proxy"), ("/items", "other")])
  func aClientOfTheProxyIsNotBehindIt(target: String, root: String) throws {
    let night = Night(failing: 100..<160) { night, second in
      guard second.isMultiple(of: 2) else { return }
      night.log("other", at: second, "GET \(target) 500")
    }
    #expect(try night.json().recovered.map(\.root) == [root])
  }

  @Test(arguments: [
    ("create_uring failed: falling back to libaio", false), ("ERROR the tariffs were lost", true),
  ])
  func aHarmlessLineBeforeAnOutageIsNotItsCause(line: String, isCause: Bool) throws {
    var night = Night(failing: 100..<160)
    for second in 91...94 { night.log("mariadb", at: second, line) }
    #expect(try (night.json().recovered.map(\.root) == ["mariadb"]) == isCause)
  }

  @Test(arguments: [(500, "FAULTY"), (200, "RECOVERED")])
  func aRouteStaysBrokenUntilItSucceeds(lastStatus: Int, verdict: String) throws {
    var night = Night(seconds: 0)
    for second in 0..<600 {
      night.request("GET /items", 200, at: second)
      if second < 50 { night.request("POST /checkout", 200, at: second) }
      if (100..<120).contains(second) { night.request("POST /checkout", 500, at: second) }
      if (120..<125).contains(second) { night.request("POST /checkout", lastStatus, at: second) }
    }
    #expect(try night.json().verdict.uppercased() == verdict)
  }

  private static let fullDisk = #"ERROR:  could not extend file "base/1": No space left on device"#

  @Test(arguments: Sweep.of(0..<5, few: 2)) func everyCountAndTimeEqualsANaiveCount(seed: Int)
    throws
  {
    var random = SeededGenerator(seed: seed)
    let periods = (0..<3).map { index in
      let start = 200 + 400 * index + random.below(50)
      return (seconds: start..<(start + 40 + random.below(150)), isWhole: random.below(2) == 0)
    }
    var night = Night(seconds: 0)
    var requests: [(second: Int, isFailed: Bool)] = []
    for second in 0..<1700 {
      let route = ["GET /items/\(random.below(99))", "POST /orders"][second % 2]
      let isFailed = periods.contains {
        $0.seconds.contains(second) && ($0.isWhole || second % 2 == 1)
      }
      requests.append((second, isFailed))
      night.request(route, isFailed ? 503 : 200, at: second)
    }
    let expected = periods.reversed().map { period in
      let failed = requests.filter { period.seconds.contains($0.second) && $0.isFailed }.map(
        \.second)
      let all = requests.count { (failed[0]...failed[failed.count - 1]).contains($0.second) }
      return Told.Outage(
        first: Night.time(failed[0]), last: Night.time(failed[failed.count - 1]), root: "proxy",
        failedRequests: failed.count,
        outage: .init(requests: all, route: period.isWhole ? nil : "POST /orders"))
    }
    #expect(try night.json().recovered == expected)
    let failed = requests.count(where: \.isFailed)
    #expect(try night.report().contains("1,700 requests, \(failed) failed"))
  }

  @Test(arguments: [(100, "RECOVERED"), (2, "HEALTHY")])
  func withoutTimesAnOutageIsToldByItsLines(failures: Int, verdict: String) throws {
    let statuses = [(200, 100), (500, failures), (200, 100)].flatMap {
      Array(repeating: $0.0, count: $0.1)
    }
    let report = try Self.report(statuses.map { #"10.0.0.9 - - "GET /a HTTP/1.1" \#($0) 3"# })
    #expect(report.hasPrefix(verdict))
    #expect(report.contains("lines 101 to 200") == (failures == 100))
  }

  @Test func theWorkThatFailedEndsAFullDisk() throws {
    let told = try Night(failing: 100..<160) { $0.log("db", at: $1, Self.fullDisk) }.json()
    #expect(told.verdict == "recovered" && told.recovered.map(\.root) == ["db"])
    #expect(told.recovered.first?.outage?.line?.contains("No space left") == true)
  }

  @Test func successesDoNotEndDamageToStoredData() throws {
    let damage = "PANIC:  could not locate a valid checkpoint record"
    #expect(
      try Night(failing: 100..<160) { $0.log("db", at: $1, damage) }.json().verdict != "recovered")
  }

  @Test func aWorkerThatDiedOfAnOutageStaysBroken() throws {
    var night = Night(failing: 100..<200)
    night.log("worker", at: 101, "FATAL could not connect to db:5432: connection refused")
    #expect(try night.json().verdict != "recovered")
  }

  @Test(arguments: [true, false]) func onlyALineThatQuietTimesLackShowsTheRoot(isNew: Bool) throws {
    var night = Night(failing: 100..<160)
    for second in stride(from: isNew ? 100 : 0, to: isNew ? 160 : 400, by: 10) {
      night.log("api", at: second, "ERROR the tariff table of today is not loaded")
    }
    let outage = try night.json().recovered.first { $0.failedRequests == 60 }
    #expect(outage?.root == (isNew ? "api" : "proxy"))
  }

  @Test func aPresentOutageBeginsBehindTheProxyAndCountsAllItsRequests() throws {
    let night = Night(failing: 100..<400) {
      $0.log("api", at: $1, "ERROR the tariff table is empty")
    }
    let incident = try night.json().incidents.first
    #expect(incident?.root == "api" && incident?.failedRequests == 300)
    #expect(incident?.since == Night.time(100))
  }

  @Test(arguments: [(8, "healthy"), (90, "recovered")])
  func aMomentAroundADeploymentIsNoOutage(seconds: Int, verdict: String) throws {
    var night = Night(failing: 200..<(200 + seconds))
    night.log("api", at: 200 + seconds, "Server listening on 0.0.0.0:8000")
    let told = try night.json()
    #expect(told.verdict == verdict && told.interruptions.count == (seconds == 8 ? 1 : 0))
  }

  @Test(arguments: [(2, "faulty"), (60, "healthy")])
  func failuresByTurnsAreAFaultUnlessTheyAreRare(every: Int, verdict: String) throws {
    var night = Night(seconds: 0)
    for second in 0..<400 { night.request("GET /a", second % every == 0 ? 502 : 200, at: second) }
    #expect(try night.json().verdict == verdict)
  }

  @Test func aPeriodHasNothingFromOutsideOfIt() throws {
    let night = Night(failing: 100..<160)
    #expect(try night.json("--until", Night.time(90)).recovered.isEmpty)
    #expect(try night.json("--since", Night.time(130)).recovered.map(\.failedRequests) == [30])
  }

  @Test(arguments: [
    ("POST /login", 403, 2, true), ("POST /login", 413, 2, true), ("POST /login", 403, 1, false),
    ("POST /login", 401, 4, false), ("POST /xmlrpc.php", 403, 4, false),
    ("GET /old", 404, 4, false),
  ])
  func onlyARealClientThatIsAlwaysRefusedIsAFault(
    route: String, status: Int, times: Int, isFault: Bool
  ) throws {
    var night = Night(seconds: 60)
    for attempt in 0..<times {
      night.request("GET /login", 200, at: 60 + 10 * attempt)
      night.request(route, status, at: 61 + 10 * attempt)
    }
    #expect(
      try night.report().hasPrefix("FAULTY  proxy keeps refusing \(route) with \(status)")
        == isFault)
  }

  @Test(arguments: [(0, true), (2, false)])
  func onlyRedirectsWithoutAPauseAreALoop(pause: Int, isLoop: Bool) throws {
    var night = Night(seconds: 60)
    for step in 0..<21 { night.request("GET /shop", 301, at: 60 + pause * step) }
    #expect(try night.report().contains("in a loop") == isLoop)
  }

  @Test(arguments: [true, false]) func aLineThatRepeatsInPlaceOfWorkIsShown(isStuck: Bool) throws {
    var night = Night(seconds: 100)
    for second in stride(from: 0, to: 100, by: 5) {
      let isWork = second < 20 || !isStuck && second % 25 == 0
      night.log("queue", at: second, isWork ? "INFO launched a run" : "INFO 1 runs are in progress")
    }
    #expect(
      try night.report().contains("16 lines like the one below, and no others, since 00:00:20")
        == isStuck)
  }
}
