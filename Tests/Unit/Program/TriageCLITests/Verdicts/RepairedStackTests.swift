import Testing

/// Logs keep the errors of a fault that was mended; later requests and restarts tell what holds now.
struct RepairedStackTests {
  private static let missing = #"FATAL:  database "orders" does not exist"#
  private static let crowded = "FATAL:  sorry, too many clients already"

  private static func request(_ path: String, _ status: Int) -> String {
    #"10.0.0.1 - - [01/Jan/2026:10:00:00 +0000] "GET \#(path) HTTP/1.1" \#(status) 12"#
  }

  /// An API whose requests failed from second 20 to 23.
  private static func broken(_ error: String, started: Int = 0, restarts: Int = 0) -> MadeStack {
    var stack = MadeStack()
    stack.add("db", image: "postgres:15")
    stack.add("api", started: started, restarts: restarts)
    stack.log("api", at: 1, "Listening on http://0.0.0.0:8000")
    for second in 20...23 {
      stack.log(
        "api", at: second,
        #"psycopg2.OperationalError: connection to server at "db" (10.0.0.2), port 5432 failed: "#
          + error)
      stack.log("api", at: second, request("/orders/\(second)?page=x", 500))
    }
    return stack
  }

  @Test(arguments: [
    ("/orders/7", 200, 40, "RECOVERED"), ("/health", 200, 40, "FAULTY"),
    ("/orders/7", 404, 40, "FAULTY"), ("/orders/7", 200, 25, "RECOVERED"),
  ])
  func itIsOverWhenTheSameRequestSucceedsLater(
    path: String, status: Int, second: Int, verdict: String
  ) throws {
    var stack = Self.broken(Self.missing)
    stack.log("api", at: second, Self.request(path, status))
    #expect(try stack.verdict() == verdict)
  }

  @Test(arguments: [("/health", "FAULTY"), ("/orders", "RECOVERED")])
  func aRequestThatAlwaysFailsIsNotHealthy(served: String, verdict: String) throws {
    var stack = MadeStack()
    stack.add("api")
    for second in 20...25 { stack.log("api", at: second, Self.request("/orders", 500)) }
    stack.log("api", at: 26, Self.request(served, 200))
    #expect(try stack.verdict() == verdict)
  }

  @Test(arguments: [(120, "HEALTHY"), (1, "FAULTY"), (0, "FAULTY")])
  func singleFailuresCountUntilMuchElseHasSucceeded(served: Int, verdict: String) throws {
    var stack = MadeStack()
    stack.add("api")
    for path in ["/a", "/b", "/c"] { stack.log("api", at: 20, Self.request(path, 500)) }
    for _ in 0..<served { stack.log("api", at: 21, Self.request("/d", 200)) }
    #expect(try stack.verdict() == verdict)
  }

  @Test(arguments: [(8001, false), (8000, true)])
  func aNewUpstreamEndsOldRefusalsOnlyOnItsOwnPort(port: Int, isOver: Bool) throws {
    var stack = MadeStack()
    stack.add("web", image: "nginx:1.27")
    stack.add("api", created: 30, started: 30)
    stack.log("api", at: 31, "Listening on http://0.0.0.0:8000")
    stack.log("web", at: 20, "Error: connect ECONNREFUSED api:\(port)")
    let report = try stack.report("--json")
    #expect(report.contains("a port on which the service does not listen") == !isOver)
  }

  @Test(arguments: [("cache", false), ("broker", true)])
  func onlyTheNamedServiceEndsAnUnknownName(late: String, isOver: Bool) throws {
    var stack = MadeStack()
    stack.add("api")
    stack.add(late)
    stack.log("api", at: 1, "Listening on http://0.0.0.0:8000")
    for second in 2...3 { stack.log("api", at: second, "ERROR UnknownHostException: broker") }
    stack.log(late, at: 9, "Listening on http://0.0.0.0:9000")
    #expect(try ["HEALTHY", "RECOVERED"].contains(stack.verdict()) == isOver)
  }

  @Test func anErrorAfterTheLastFailedRequestStays() throws {
    var stack = Self.broken(Self.missing)
    stack.log("api", at: 40, Self.request("/orders/7", 200))
    stack.log("api", at: 50, "2026-01-01 10:00:50,000 ERROR job failed: " + Self.missing)
    #expect(try stack.verdict() == "FAULTY")
  }

  @Test(arguments: [
    (30, "/orders/7", "RECOVERED"), (0, "/orders/7", "RECOVERED"), (0, "/health", "FAULTY"),
  ])
  func aConnectionLimitIsOverWhenTheFailedRouteSucceeds(started: Int, path: String, verdict: String)
    throws
  {
    var stack = Self.broken(Self.crowded, started: started)
    stack.log("api", at: 40, Self.request(path, 200))
    #expect(try stack.verdict() == verdict)
  }

  @Test(arguments: [(30, 0, true), (30, 1, false), (10, 0, false)])
  func aRestartByHandLeavesItOpen(started: Int, restarts: Int, isOpen: Bool) throws {
    let report = try Self.broken(Self.missing, started: started, restarts: restarts).report()
    #expect(report.hasPrefix(isOpen ? "UNKNOWN" : "FAULTY"))
  }

  @Test(arguments: [(30, "UNKNOWN"), (0, "FAULTY")])
  func soDoesARestartOfTheServer(started: Int, verdict: String) throws {
    var stack = MadeStack()
    stack.add("db", image: "postgres:15", started: started)
    stack.add("api")
    stack.log("api", at: 20, "psycopg2.OperationalError: " + Self.crowded)
    #expect(try stack.verdict() == verdict)
  }

  @Test(arguments: [(true, "RECOVERED"), (false, "FAULTY")])
  func aDeniedPathIsOverWhenTheNodeServes(isServing: Bool, verdict: String) throws {
    var stack = MadeStack()
    stack.add("weaviate", image: "semitechnologies/weaviate:1.32.5")
    func log(_ second: Int, _ level: String, _ message: String) {
      stack.log(
        "weaviate", at: second, #"{"action":"startup","level":"\#(level)","msg":"\#(message)"}"#)
    }
    log(1, "fatal", "failed to create directories: mkdir /data/raft: permission denied")
    log(9, "info", "auto schema enabled setting is set to true")
    if isServing { log(10, "info", "Serving weaviate at http://[::]:8080") }
    #expect(try stack.verdict() == verdict)
  }

  @Test(arguments: [true, false])
  func leadersOfTheSameTimeAreASplit(isSplit: Bool) throws {
    var stack = MadeStack()
    func log(_ node: String, _ second: Int, _ message: String) {
      stack.log(node, at: second, #"{"level":"info","msg":"\#(message)","peer":"node3"}"#)
    }
    for (node, second) in [("weaviate1", 5), ("weaviate2", 6)] {
      stack.add(node, image: "semitechnologies/weaviate:1.32.5")
      log(node, second, "added peer, starting replication")
      log(node, second, "entering leader state")
    }
    log("weaviate1", 40, isSplit ? "snapshot complete" : "entering follower state")
    log("weaviate2", 60, "snapshot complete")
    #expect(try stack.report("--json").contains("leaders at the same time") == isSplit)
  }
}
