import Testing

/// The times and causes that a report states agree with the lines that it quotes.
struct ReportedTimeTests {
  /// A crash loop of which the engine remembers only the last crash.
  private func crashLoop(firstError: Int) throws -> String {
    var stack = MadeStack()
    stack.add("api", started: 3000, restart: "always", restarts: 4, restartingSince: 3001)
    for second in [firstError, 2940, 2960, 2980, 3000] {
      stack.log("api", at: second, "ModuleNotFoundError: No module named 'ledger'")
    }
    stack.event("start", "api", id: "api", at: 3000)
    stack.event("die", "api", id: "api", at: 3001, exitCode: 1)
    return try stack.report()
  }

  @Test func aCrashLoopBeginsWithItsFirstLoggedError() throws {
    let report = try crashLoop(firstError: 2920)
    #expect(report.contains("(since 10:48:40 UTC)"), "\(report)")
  }

  @Test func aMuchOlderErrorIsNotTheStartOfACrashLoop() throws {
    let report = try crashLoop(firstError: 10)
    #expect(report.contains("(since 10:50:01 UTC)"), "\(report)")
  }

  /// A server whose series of errors from second 300 on has ended, after one refused login.
  private func endedErrors(refusedLogin: Int) throws -> String {
    var stack = MadeStack()
    stack.add("db", image: "postgres:16")
    stack.log("db", at: 0, "LOG:  database system is ready to accept connections")
    stack.log("db", at: refusedLogin, #"FATAL:  password authentication failed for user "ann""#)
    for second in 300..<340 { stack.log("db", at: second, "ERROR:  the ledger is sealed") }
    for second in stride(from: 345, to: 1500, by: 5) {
      stack.log("db", at: second, "LOG:  checkpoint complete: wrote 3 buffers")
    }
    return try stack.report()
  }

  @Test func oneRefusedLoginDoesNotExplainLaterErrors() throws {
    let report = try endedErrors(refusedLogin: 292)
    #expect(
      report.contains("the ledger is sealed") && !report.contains("db failed: password auth")
        && !report.contains("| password auth"), "\(report)")
  }

  /// The past incidents of a client that crashed once, and whose logins its server refused for a while.
  private func incidents(crash: Int) throws -> Int {
    var stack = MadeStack()
    stack.files["compose.yaml"] = """
      services:
        db: {image: "postgres:16"}
        api: {image: shop, depends_on: [db]}
      """
    stack.add("db", image: "postgres:16")
    stack.add("api", started: crash + 1, restart: "always", restarts: 1)
    stack.log("db", at: 0, "LOG:  database system is ready to accept connections")
    let refusal = #"password authentication failed for user "ann""#
    for second in stride(from: 300, to: 345, by: 3) {
      stack.log("db", at: second, "FATAL:  \(refusal)")
      stack.log("api", at: second, "ERROR cannot connect: pq: \(refusal)")
    }
    for second in stride(from: 350, to: 1500, by: 5) {
      stack.log("api", at: second, #"INFO:     10.0.0.1:4000 - "GET /items HTTP/1.1" 200"#)
    }
    stack.event("start", "api", id: "api", at: 0)
    stack.event("die", "api", id: "api", at: crash, exitCode: 1)
    stack.event("start", "api", id: "api", at: crash + 1)
    return try #require(stack.json()["recovered"] as? [Any]).count
  }

  @Test func aCrashOfAClientDuringTheOutageOfItsServerIsPartOfIt() throws {
    #expect(try incidents(crash: 327) == 1)
  }

  @Test func aLaterCrashOfThatClientIsAnIncidentOfItsOwn() throws {
    #expect(try incidents(crash: 900) == 2)
  }
}
