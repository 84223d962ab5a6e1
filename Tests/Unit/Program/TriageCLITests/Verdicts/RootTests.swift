import Testing

/// Each way to the root of a period, beside a case in which it would lead to the wrong service.
struct RootTests {
  private static let fault = 100..<160

  /// A proxy passes one request each second on to `api`, which logs those that reach it.
  private func traffic(failingWith status: Int, reachesAPI: Bool = true) -> TimedStackLog {
    var log = TimedStackLog()
    log.add("api-1", at: 0, "Server listening on port 8000")
    log.add(
      "db-1", at: 0,
      "2026-03-09 00:00:00 UTC [1] LOG:  database system is ready to accept connections")
    for second in 1..<240 {
      let isFailing = Self.fault.contains(second)
      if reachesAPI || !isFailing { log.request(at: second, status: isFailing ? status : 200) }
      log.request(to: "proxy-1", at: second, status: isFailing ? status : 200)
    }
    return log
  }

  @Test(arguments: [(100, "db"), (40, "api")])
  func anExitHappensWhereItStandsInTheStream(exit: Int, root: String) throws {
    var log = traffic(failingWith: 500)
    log.exit("db-1", at: exit, "137")
    log.add(
      "db-1", at: exit == 100 ? 159 : 42,
      "2026-03-09 00:02:39 UTC [1] LOG:  database system is ready to accept connections")
    #expect(try log.told().contains("\(root) was failed"))
  }

  @Test(arguments: [
    ("sqlalchemy.exc.TimeoutError: QueuePool limit of size 5 reached", "api"),
    ("psycopg2.errors.DiskFull: no room", "db"),
  ])
  func theAnswerOfAStoreLeadsToThatStore(error: String, root: String) throws {
    var log = traffic(failingWith: 500)
    for second in Self.fault { log.add("api-1", at: second, "ERROR " + error) }
    #expect(try log.told() == ["\(root) was failed"])
  }

  @Test(arguments: [(false, "api"), (true, "db")])
  func aServiceThatGetsNoRequestsAndReachesNoServerIsCutOff(getsRequests: Bool, root: String) throws
  {
    var log = traffic(failingWith: getsRequests ? 500 : 502, reachesAPI: getsRequests)
    for second in Self.fault {
      log.add("api-1", at: second, "ERROR dial tcp: lookup db on 127.0.0.11:53: no such host")
    }
    #expect(try log.told() == ["\(root) was failed"])
  }

  @Test(arguments: [(500, "rates"), (200, "api")])
  func aServerErrorInAStructuredLineIsPassedOn(status: Int, root: String) throws {
    var log = traffic(failingWith: 500)
    let stack =
      "Error: Request failed with status code 500"
      + String(repeating: #"\n    at get (/app/a.js:1:1)"#, count: 5)
    let error =
      #"{"type":"Error","message":"Request failed with status code 500","stack":"\#(stack)"}"#
    for second in 1..<240 {
      let isFailing = Self.fault.contains(second)
      if isFailing {
        log.add("api-1", at: second, #"{"level":50,"err":\#(error),"msg":"request errored"}"#)
      }
      log.request("/rate", to: "rates-1", at: second, status: isFailing ? status : 200)
    }
    #expect(try log.told() == ["\(root) was failed"])
  }

  @Test(arguments: [(99, "proxy"), (30, "api")])
  func aProxyThatWasReloadedAsTheFailuresBeganIsTheirRoot(reload: Int, root: String) throws {
    var log = traffic(failingWith: 502, reachesAPI: false)
    log.add("proxy-1", at: reload, "[notice] 1#1: reconfiguring")
    #expect(try log.told() == ["\(root) was failed"])
  }

  @Test(arguments: [("rates.example.com", "api"), ("db", "db")])
  func theCallerOfAnOutsideServerIsTheRoot(host: String, root: String) throws {
    var log = traffic(failingWith: 500)
    for second in Self.fault {
      log.add("api-1", at: second, "ERROR dial tcp \(host):443: connect: connection refused")
    }
    #expect(try log.told() == ["\(root) was failed"])
  }

  @Test(arguments: [100, 20])
  func onlyAPauseDuringTheFailuresIsTheirRoot(pause: Int) throws {
    var stack = MadeStack()
    for service in ["api", "db"] { stack.add(service) }
    stack.files["compose.yaml"] =
      "services:\n  api: {image: shop, depends_on: [db]}\n  db: {image: shop}\n"
    stack.event("pause", "db", id: "db", at: pause)
    stack.event("unpause", "db", id: "db", at: pause + 60)
    for second in 0..<240 {
      let status = Self.fault.contains(second) ? 500 : 200
      stack.log("api", at: second, #"10.0.0.1 - - "GET /items HTTP/1.1" \#(status) 1"#)
    }
    let report = try stack.report()
    #expect(report.contains("db was paused") == (pause == 100), "\(report)")
  }

  @Test(arguments: [(true, 2), (false, 0)])
  func aServiceThatIsStoppedTwiceHasTwoOutages(isLong: Bool, count: Int) throws {
    var log = TimedStackLog()
    let stops = [60, 140].map { start in start..<start + (isLong ? 40 : 6) }
    for stop in stops {
      log.exit("api-1", at: stop.lowerBound, "0")
      log.add("api-1", at: stop.upperBound, "Server listening on port 8000")
    }
    for second in 0..<240 {
      log.request(to: "proxy-1", at: second, status: stops.joined().contains(second) ? 502 : 200)
    }
    #expect(try log.told() == Array(repeating: "api was failed", count: count))
  }

  @Test(arguments: [([1, 2, 3], 10), ([1, 1, 1], 30)])
  func aJobThatIsRetriedCountsOnce(attempts: [Int], count: Int) throws {
    var log = TimedStackLog()
    for second in 0..<200 {
      let failure =
        #"level=ERROR msg="job failed, will retry" job=mail attempt=\#(attempts[second % 3])"#
      log.add(
        "worker-1", at: second,
        (99..<129).contains(second) ? failure : #"level=INFO msg="job done" job=mail"#)
    }
    #expect(try log.report("--width", "200").contains("\(count) of \(count) jobs failed"))
  }
}
