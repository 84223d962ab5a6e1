import Foundation
import TestSupport
import Testing

@testable import TriageCLI

/// Slow, stalled and down work, each beside the everyday event that looks like it.
struct IncidentKindTests {
  private typealias Log = TimedStackLog
  private typealias Told = ToldIncidents

  @Test(arguments: [
    (100..<160, ["api was slow"]), (100..<200, ["api is slow"]), (100..<105, []), (0..<60, []),
  ])
  func workIsSlowIfItWasQuickBeforeAndStaysSlowForAWhile(slow: Range<Int>, told: [String]) throws {
    var log = Log()
    for second in 0..<200 { log.request(at: second, took: slow.contains(second) ? 4 : 0.05) }
    #expect(try log.told() == told)
  }

  @Test(arguments: [true, false]) func pathsThatNeverRepeatCountAsOneRoute(isSlow: Bool) throws {
    var (log, random) = (Log(), SeededGenerator(seed: 1))
    for second in 0..<200 {
      let isLong = isSlow ? second >= 150 : second % 4 == 0
      log.request("/" + "ghijklmn".shuffled(using: &random), at: second, took: isLong ? 4 : 0.05)
    }
    #expect(try log.told() == (isSlow ? ["api is slow"] : []))
  }

  @Test(arguments: [(17.0, "pricing"), (0.4, "api")])
  func theInnermostSlowServiceIsTheRoot(quote: Double, root: String) throws {
    var log = Log()
    for second in 0..<150 {
      log.request(at: second)
      log.request("/checkout", at: second, took: second < 100 ? 0.45 : 18)
      log.request("/quote", to: "pricing-1", at: second, took: second < 100 ? 0.4 : quote)
    }
    let report = try log.report()
    #expect(report.hasPrefix("FAULTY  \(root) is slow"))
    #expect(report.contains(/api GET \/checkout +50 +450ms +18s/))
  }

  @Test(arguments: [true, false]) func aRequestInThreeLogsCountsOnce(isPassedOn: Bool) throws {
    var log = Log()
    for second in 0..<60 {
      for name in ["cart", "shop", "stock"] {
        log.request(isPassedOn ? "/items" : "/" + name, to: name + "-1", at: second)
      }
    }
    let report = try log.report("--format", "markdown")
    #expect(report.contains("60 requests in cart"))
    #expect(report.contains("60 requests in shop") != isPassedOn)
  }

  @Test(arguments: [("/api/items", true), ("/api/carts", false)])
  func aProxyMayTakeAPrefixOff(path: String, isPassedOn: Bool) throws {
    var log = Log()
    for second in 0..<60 {
      log.request(path, to: "proxy-1", at: second)
      log.request("/items", at: second)
    }
    #expect(try log.report("--format", "markdown").contains("60 requests in api") != isPassedOn)
  }

  @Test(arguments: [[2], [1, 2, 3]]) func onlyAFaultOfOneReplicaNamesIt(broken: [Int]) throws {
    var log = Log()
    for second in 0..<300 {
      let replica = 1 + second % 3
      let fails = broken.contains(replica) && (100..<160).contains(second)
      log.request(to: "api-\(replica)", at: second, status: fails ? 500 : 200)
    }
    #expect(try log.report().contains("only api-2") == (broken == [2]))
  }

  @Test(arguments: [true, false]) func clientsThatGiveUpCountOnlyIfThatIsNew(isNew: Bool) throws {
    var log = Log()
    for second in 0..<200 {
      let givesUp = isNew ? (100..<140).contains(second) : second % 3 == 0
      log.request(at: second, took: givesUp ? 0.9 : 0.05, status: givesUp ? 499 : 200)
    }
    #expect(try log.told() == (isNew ? ["api was failed"] : []))
  }

  @Test(arguments: [(100, ["api was down"]), (155, []), (nil, [])] as [(Int?, [String])])
  func aGapIsAnOutageOnlyIfAStopBeganIt(stop: Int?, told: [String]) throws {
    var log = Log()
    for second in 0..<200 where !(100..<160).contains(second) { log.request(at: second) }
    if let stop {
      log.add("api-1", at: stop, "INFO Shutting down")
      log.add("api-1", at: 159, "Server listening on 0.0.0.0:8000")
    }
    #expect(try log.told() == told)
  }

  @Test(arguments: [true, false]) func aRestartEndsAnOutageOnlyAfterSteadyWork(isSteady: Bool)
    throws
  {
    var log = Log()
    for second in 0..<130 where isSteady || second % 60 < 10 { log.request(at: second) }
    log.add("api-1", at: 800, "Server listening on 0.0.0.0:8000")
    for second in 805..<815 { log.request(at: second) }
    #expect(try log.told() == (isSteady ? ["api was down"] : []))
  }

  @Test(arguments: [(160, ["api is down"]), (105, [])])
  func aStoppedServiceIsDownIfTheStackGoesOn(end: Int, told: [String]) throws {
    var log = Log()
    for second in 0..<100 { log.request(at: second) }
    log.add("api-1", at: 100, "INFO Shutting down")
    log.add("db-1", at: end, "LOG:  checkpoint starting: time")
    #expect(try log.told() == told)
  }

  @Test(arguments: [true, false]) func aCutShowsThatTimePassedOnlyIfTheLogGoesOn(goesOn: Bool)
    throws
  {
    var log = Log()
    for second in 0..<100 { log.request(at: second) }
    log.add("api-1", at: 100, "INFO Shutting down")
    if goesOn { log.add("api-1", at: 900, "Server listening on 0.0.0.0:8000") }
    let report = try log.report(
      "--since", "2026-03-09T00:00:05Z", "--until", "2026-03-09T00:04:00Z")
    #expect(report.hasPrefix("FAULTY  api is down") == goesOn)
  }

  @Test(arguments: [(159, "api"), (120, "proxy")])
  func aRestartShowsTheRootUnlessTheFailuresGoOn(restart: Int, root: String) throws {
    var log = Log()
    for second in 0..<160 {
      log.request(to: "proxy-1", at: second, status: second < 100 ? 200 : 500)
    }
    log.add("api-1", at: restart, "Server listening on 0.0.0.0:8000")
    #expect(try log.told() == ["\(root) is failed"])
  }

  @Test(arguments: [true, false]) func requestsThatPileUpAreAStallInAnyOrder(arrive: Bool) throws {
    var log = Log()
    for second in 0..<300 where !(200..<280).contains(second) { log.request(at: second) }
    for wait in 1...(arrive ? 80 : 6) { log.request(at: 280, took: Double(wait)) }
    #expect(try log.told() == (arrive ? ["api was stalled"] : []))
  }

  @Test(arguments: [("INFO mailer 1.4", ["api was down"]), ("INFO pool resized", [])])
  func aStopEndsWithTheBannerOfAnUnknownProgram(line: String, told: [String]) throws {
    var log = Log()
    log.add("api-1", at: 0, "INFO mailer 1.4")
    for second in 1..<200 where !(100..<160).contains(second) { log.request(at: second) }
    log.add("api-1", at: 100, "INFO Shutting down")
    log.add("api-1", at: 159, line)
    #expect(try log.told() == told)
  }

  @Test(arguments: [true, false]) func aStallIsKeptBetweenTwoLulls(stalls: Bool) throws {
    var log = Log()
    for second in [0..<20, 100..<400, 500..<520].joined() {
      let task = "INFO Task mail.send[\(second)]"
      log.add("worker-1", at: second, task + " received")
      if stalls, (300..<360).contains(second) { continue }
      log.add("worker-1", at: second, task + " succeeded in 0.1s: None")
    }
    #expect(try log.told() == (stalls ? ["worker was stalled"] : []))
  }

  @Test(arguments: [true, false]) func aWorkerStallsOnlyWhileJobsArrive(arrive: Bool) throws {
    var log = Log()
    for second in stride(from: 0, to: 200, by: 2) {
      let task = "INFO Task mail.send[\(second)]"
      log.add(
        "worker-1", at: second, arrive || second < 100 ? task + " received" : "INFO heartbeat")
      if second < 100 { log.add("worker-1", at: second, task + " succeeded in 0.1s: None") }
    }
    #expect(try log.told() == (arrive ? ["worker is stalled"] : []))
  }

  @Test(arguments: [
    ("the last run is still in progress", ["sync is stalled"]), ("nothing has changed", []),
  ])
  func onlyRunsThatAreSkippedForAnotherOneAreAStall(reason: String, told: [String]) throws {
    var log = Log()
    for run in 0..<20 {
      log.add("sync-1", at: 600 * run, run < 10 ? "INFO copied 7 files" : "INFO skipped: \(reason)")
    }
    #expect(try log.told() == told)
  }

  @Test(arguments: Sweep.of(0..<20, few: 2)) func anOrdinaryDayRaisesNoAlarm(seed: Int) throws {
    var random = SeededGenerator(seed: seed)
    var (log, second) = (Log(), 0)
    while second < 2 * 86_400 {
      // The load is 1 at noon and 0 at midnight, when visitors are rare and answers quick.
      let load = 1 - abs(Double(second % 86_400) / 43_200 - 1)
      second += 1 + random.below(load < 0.25 ? 3000 : Int(120 / load))
      let chance = Double.random(in: 0.01..<1, using: &random)
      switch random.below(8) {
      case 0: log.request("/export", at: second, took: 20 + 40 * chance)
      case 1: log.request("/updates", at: second, took: min(30, 10 * chance / load))
      case 2: log.request("/chat/poll", at: second, took: load > 0.6 ? chance : 30)
      case 3: log.request("/chat", at: second, took: 3600 * chance * load, status: 101)
      case 4: log.request("/cached", at: second, took: chance < 0.3 ? 5 : 0.02)
      default: log.request(at: second, took: (0.2 + load) * (0.5 + chance))
      }
    }
    #expect(try log.told() == [])
  }

  @Test(arguments: [
    ("nights-weaviate/weaviate-2", "FAULTY  weaviate is slow", "collection Article"),
    ("nights-2/cron-1", "FAULTY  backup is stalled", "another run holds"),
    ("nights/links-2", "RECOVERED", "app1 was recreated at 03:41:14"),
    ("nights-2/caddy-2", "HEALTHY", "A short interruption"),
  ])
  func aRecordedNightIsToldByItsOwnFacts(night: String, start: String, fact: String) {
    let bundle = Repository.recorded.appending(path: night + "/bundle.tar.gz").path
    let report = AnalyzeCommand.run(arguments: [bundle, "--width", "200"]).output
    #expect(report.hasPrefix(start) && report.contains(fact), "\(report)")
  }

  private static let nights: [String] = [
    "nights/shop-1", "nights/shop-2", "nights/links-1", "nights/links-2", "nights-2/api-1",
    "nights-2/caddy-1", "nights-2/cron-1", "nights-2/queue-1", "nights-weaviate/weaviate-1",
    "nights-weaviate/weaviate-2",
  ]

  @Test(arguments: Sweep.of(nights, few: 3))
  func anOutageKeepsItsRootWhenTheLogIsCutNearItsEnd(night: String) throws {
    let log = Repository.recorded.appending(path: night + "/compose.log.gz").path
    func told(_ options: String...) throws -> Told {
      try Told(AnalyzeCommand.run(arguments: [log, "--json"] + options).output)
    }
    let whole = try told()
    let outages = whole.recovered + whole.incidents
    #expect(!outages.isEmpty)
    for outage in outages {
      let end = try outage.last.map { try Date($0.prefix(19) + "Z", strategy: .iso8601) }
      var cut = end?.addingTimeInterval(-3).ISO8601Format() ?? "3s"
      // Where only its restart shows the root, the cut lies between that and the next success.
      if outage.outage?.basis == "restarted" {
        let starts = whole.activity.filter { $0.service == outage.root }.flatMap(\.starts)
        cut = try #require(starts.first { $0 > outage.first ?? "" })
      }
      let open = try told("--until", cut).incidents
      #expect(open.map { [$0.root, $0.kind] } == [[outage.root, outage.kind]], "until \(cut)")
    }
  }
}
