import Testing

/// Errors that page views, time, a ready line or a restart do not end, each beside the same error once it has ended.
struct OpenErrorTests {
  private static let trace: [String] = [
    "Traceback (most recent call last):", #"  File "/app/shop.py", line 12, in run"#,
    "KeyError: 'sku'",
  ]

  /// A server that shows a page every ten seconds for three hours.
  private func pageViews() -> TimedStackLog {
    var log = TimedStackLog()
    log.add("api-1", at: 0, "INFO listening on port 8000")
    for second in stride(from: 10, to: 10_800, by: 10) { log.request(at: second) }
    return log
  }

  private func line(_ route: String, _ status: Int) -> String {
    #"10.0.0.7 - - "\#(route) HTTP/1.1" \#(status) 12"#
  }

  private func isFine(_ report: String) -> Bool {
    report.hasPrefix("HEALTHY") || report.hasPrefix("RECOVERED")
  }

  @Test(arguments: [false, true])
  func aRouteThatWasNeverTriedAgainHasNotRecovered(isTried: Bool) throws {
    var log = pageViews()
    for second in stride(from: 105, to: 3000, by: 100) {
      log.add("api-1", at: second, line("POST /orders", 201))
    }
    for second in stride(from: 3005, to: 3125, by: 10) {
      log.add("api-1", at: second, "ERROR OSError: [Errno 28] No space left on device")
      log.add("api-1", at: second, line("POST /orders", 500))
    }
    if isTried { log.add("api-1", at: 4005, line("POST /orders", 201)) }
    let report = try log.report()
    #expect(report.hasPrefix(isTried ? "RECOVERED" : "UNKNOWN"), "\(report)")
  }

  @Test(arguments: [false, true]) func aDeadThreadIsNoStray(worksAgain: Bool) throws {
    var log = pageViews()
    for second in stride(from: 25, to: 10_800, by: 20) where second < 4000 || worksAgain {
      log.add("api-1", at: second, "INFO consumer processed order \(second)")
    }
    for text in ["Exception in thread consumer:"] + Self.trace { log.add("api-1", at: 4001, text) }
    let report = try log.report()
    #expect(isFine(report) == worksAgain, "\(report)")
  }

  @Test(arguments: [false, true]) func aFailedJobIsNoStray(isRepeated: Bool) throws {
    var log = pageViews()
    log.add("api-1", at: 2005, "ERROR nightly backup failed: the bucket does not exist")
    if isRepeated { log.add("api-1", at: 5005, "INFO nightly backup completed") }
    let report = try log.report()
    #expect(isFine(report) == isRepeated, "\(report)")
  }

  @Test(arguments: [
    (1, "HEALTHY"), (360, "UNKNOWN  api reports an error: could not save invoice"),
    (180, "UNKNOWN  api serves requests, but logged an error 180 times: could not save invoice"),
  ])
  func onlyASingleErrorAmongPageViewsIsAStray(count: Int, opening: String) throws {
    var log = pageViews()
    for index in 0..<count {
      log.add("api-1", at: 5 + 10_800 / count * index, "ERROR could not save invoice")
    }
    let report = try log.report("--width", "200")
    #expect(report.hasPrefix(opening), "\(report)")
  }

  @Test(arguments: [false, true]) func aSeriesEndsWithItsOwnResults(isSaved: Bool) throws {
    var log = pageViews()
    for second in stride(from: 5, to: 10_800, by: 30) where second < 5000 || isSaved {
      let text = second < 5000 ? "ERROR could not save invoice" : "INFO invoice \(second) saved"
      log.add("api-1", at: second, text)
    }
    let report = try log.report()
    #expect(isFine(report) == isSaved, "\(report)")
  }

  @Test(arguments: [3590, 2000]) func oneFailureInTwentyFiveIsAFault(end: Int) throws {
    var log = pageViews()
    for index in 1...3590 {
      let status = index % 25 == 0 && index < end ? 500 : 200
      log.add("api-1", at: 3 * index, line("POST /checkout", status))
    }
    let report = try log.report()
    #expect(end == 2000 ? isFine(report) : report.hasPrefix("FAULTY"), "\(report)")
  }

  @Test(arguments: [false, true])
  func onlyALaterRunGetsPastAFailedMigration(isRestarted: Bool) throws {
    var log = TimedStackLog()
    log.add("api-1", at: 0, "INFO Starting shop version 1.4")
    for text in ["ERROR could not migrate"] + Self.trace { log.add("api-1", at: 1, text) }
    log.add("api-1", at: 2, "INFO listening on port 8000")
    for index in 3..<43 { log.add("api-1", at: index, "INFO loaded plugin \(index)") }
    if isRestarted {
      log.add("api-1", at: 100, "INFO Starting shop version 1.4")
      log.add("api-1", at: 102, "INFO listening on port 8000")
    }
    let report = try log.report()
    #expect(isFine(report) == isRestarted, "\(report)")
  }

  @Test(arguments: [false, true])
  func aRestartThatAnErrorHasSurvivedBeforeProvesNothing(works: Bool) throws {
    var log = TimedStackLog()
    for start in [0, 300, 600] {
      log.add("api-1", at: start, "INFO Starting shop version 1.4")
      log.add("api-1", at: start + 1, "INFO listening on port 8000")
      if start < 600 { log.add("api-1", at: start + 90, "ERROR invoice export failed: no ledger") }
    }
    if works {
      for second in [690, 700] { log.add("api-1", at: second, "INFO invoice export completed") }
    }
    let report = try log.report()
    #expect(isFine(report) == works, "\(report)")
  }

  @Test(arguments: [false, true])
  func aRunningContainerThatEndsInATracebackHasFailed(serves: Bool) throws {
    var stack = MadeStack()
    stack.add("api")
    stack.add("db")
    stack.log("api", at: 1, "INFO:     Uvicorn running on http://0.0.0.0:8000")
    for text in ["Process SpawnProcess-1:"] + Self.trace { stack.log("api", at: 2, text) }
    stack.log("db", at: 4, "LOG:  database system is ready to accept connections")
    if serves {
      stack.log("api", at: 60, "WARNING:  StatReload detected changes in 'shop.py'. Reloading...")
      stack.log("api", at: 61, "INFO:     Application startup complete.")
      stack.log("api", at: 70, line("GET /items", 200))
    }
    let report = try stack.report()
    #expect(serves ? isFine(report) : report.hasPrefix("FAULTY"), "\(report)")
  }

  @Test(arguments: [422, 201]) func aClientThatIsAlwaysRefusedFails(status: Int) throws {
    var stack = MadeStack()
    stack.add("app")
    for second in stride(from: 5, to: 65, by: 5) {
      let text = "publish: POST /v1/schema returned"
      let isRefused = status == 422 || second < 30
      stack.log("app", at: second, isRefused ? "ERROR \(text) 422: no index" : "INFO \(text) 201")
    }
    let report = try stack.report()
    #expect(isFine(report) == (status == 201), "\(report)")
  }

  @Test(arguments: [false, true]) func startsAreCrashesOnlyOnEvidence(exits: Bool) throws {
    var log = TimedStackLog()
    for start in stride(from: 0, to: 60, by: 7) {
      log.add("api-1", at: start, "INFO Starting shop version 1.4")
      log.add("api-1", at: start + 1, "INFO reading the catalogue")
      if exits { log.exit("api-1", at: start + 2, "1 (restarting)") }
    }
    let report = try log.report("--width", "200")
    #expect(report.contains(exits ? "keeps crashing" : "keeps starting again"), "\(report)")
  }

  @Test func theLastLineIsQuotedWithItsOwnValues() throws {
    var log = TimedStackLog()
    for minute in 0..<50 {
      let counts = minute < 20 ? "ok=120 failed=0" : "ok=0 failed=120"
      log.add("sync-1", at: 60 * minute, "INFO sync finished: \(counts)")
    }
    let report = try log.report("--width", "200")
    #expect(!report.contains("failed=0"), "\(report)")
  }
}
