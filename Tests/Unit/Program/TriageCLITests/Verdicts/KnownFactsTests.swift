import Testing

/// A report says what is known: what is over, what goes on, and what the first cause leaves open.
struct KnownFactsTests {
  private static let ready = "LOG:  database system is ready to accept connections"
  private static let denied = #"FATAL:  password authentication failed for user "shop""#

  /// An API that needs a database, which is ready.
  private static var shop: MadeStack {
    var stack = MadeStack()
    stack.files["compose.yaml"] =
      "services:\n  api: {image: shop, depends_on: [db]}\n"
      + "  db: {image: 'postgres:15', environment: {POSTGRES_PASSWORD: x}}\n"
    stack.log("db", at: 1, ready)
    return stack
  }

  private static func causes(_ stack: MadeStack) throws -> [String] {
    (try stack.json()["causes"] as? [[String: Any]] ?? [])
      .filter { $0["confidence"] as? String != "possible" }.compactMap { $0["id"] as? String }
  }

  @Test(arguments: [60, 900]) func oneServerErrorAmongSuccessesIsListed(now: Int) throws {
    var stack = MadeStack()
    stack.add("api")
    stack.log("api", at: 1, " * Running on http://0.0.0.0:8000")
    stack.log("api", at: 49, #"10.0.0.1 - - "GET /items HTTP/1.1" 200 -"#)
    stack.log("api", at: 50, #"10.0.0.1 - - "GET /items HTTP/1.1" 500 -"#)
    for _ in 1...3 { stack.log("api", at: now, #"10.0.0.1 - - "GET /items HTTP/1.1" 200 -"#) }
    let report = try stack.report()
    #expect(report.hasPrefix("HEALTHY"))
    #expect(report.contains("also: 500 for GET /items (at 10:00:50)"))
  }

  @Test(arguments: [nil, "done", "Server listening on 0.0.0.0:80"], [1, 2, 255])
  func anErrorExitIsAFaultWhateverTheLogSays(line: String?, status: Int) throws {
    var stack = MadeStack()
    stack.add("web")
    stack.add("job", exit: status)
    if let line { stack.log("job", at: 5, line) }
    #expect(try stack.report().hasPrefix("FAULTY  job"))
  }

  @Test func aCleanExitOfAJobIsNone() throws {
    var stack = MadeStack()
    stack.add("web")
    stack.add("job", exit: 0)
    stack.log("job", at: 5, "done")
    #expect(try stack.verdict() == "HEALTHY")
  }

  @Test(arguments: [true, false])
  func aRepairedFaultOfTheDatabaseIsListedWithItsLastTime(wasRefused: Bool) throws {
    var stack = Self.shop
    stack.add("db", image: "postgres:15")
    stack.add("api", created: 60, started: 60, restart: "always", restartingSince: 61)
    if wasRefused { for second in 30...35 { stack.log("db", at: second, Self.denied) } }
    stack.log("api", at: 61, "SyntaxError: expected ':'")
    #expect(
      try stack.report("--format=markdown", "--verbose").contains("| 6 | 10:00:35") == wasRefused)
  }

  @Test(arguments: [(700, "6 times, last at 10:11:40"), (1300, "11 times, last at 10:21:40")])
  func aSeriesIsListedWithItsCountAndLastTime(end: Int, words: String) throws {
    var stack = MadeStack()
    stack.add("api")
    for second in stride(from: 0, through: 1300, by: 10) {
      stack.log("api", at: second, "INFO counted the coins")
      if (100...end).contains(second), second % 120 == 100 {
        stack.log("api", at: second, "ERROR the drawer is jammed")
      }
    }
    #expect(try stack.report().contains(words))
  }

  @Test func earlierNamesTheServerThatCrashedAndNotItsClient() throws {
    var stack = Self.shop
    stack.add("api")
    stack.add("db", image: "postgres:15", started: 110, restart: "always", restarts: 1)
    stack.event("start", "db", id: "db", at: 0)
    stack.event("die", "db", id: "db", at: 100, exitCode: 1)
    stack.event("start", "db", id: "db", at: 110)
    stack.log("db", at: 111, Self.ready)
    for second in 101...112 { stack.log("api", at: second, "Error: connect ECONNREFUSED db:5432") }
    for second in 113...140 { stack.log("api", at: second, #"1.2.3.4 "GET / HTTP/1.1" 200 5"#) }
    #expect(try stack.report().contains("Earlier: db crashed"))
  }

  @Test(arguments: [
    ("Error: connect ECONNREFUSED db:5432", 1), ("ModuleNotFoundError: No module named 'flask'", 2),
  ])
  func aSecondCauseNeedsEvidenceOfItsOwn(line: String, count: Int) throws {
    var stack = Self.shop
    stack.add("api", exit: 1)
    stack.add("db", image: "postgres:15", exit: 1)
    stack.log("db", at: 50, #"PANIC:  could not write to file "pg_wal/x": No space left on device"#)
    stack.log("api", at: 51, line)
    #expect(try Self.causes(stack).count == count)
  }

  @Test(arguments: [true, false])
  func aKillAtTheStopIsNotTheCauseWhereRedisSaysWhyItStayed(cannotSave: Bool) throws {
    var stack = MadeStack()
    stack.add("cache", image: "redis:7", exit: 137)
    stack.log("cache", at: 1, "1:M 01 Jan 2026 10:00:01.000 * Ready to accept connections")
    stack.event("start", "cache", id: "cache", at: 0)
    stack.event("kill", "cache", id: "cache", at: 50, signal: 15)
    stack.event("kill", "cache", id: "cache", at: 60, signal: 9)
    stack.event("die", "cache", id: "cache", at: 60, exitCode: 137)
    stack.event("stop", "cache", id: "cache", at: 60)
    for text in cannotSave ? Self.failedSave : [] {
      stack.log("cache", at: 50, "1:M 01 Jan 2026 10:00:50.000 # \(text)")
    }
    #expect(try stack.report().contains("docker/stop-timeout") != cannotSave)
  }

  private static let failedSave = [
    "Failed opening the temp RDB file temp-1.rdb (in server root dir /data) for saving: "
      + "Permission denied", "Error trying to save the DB, can't exit.",
  ]
}
