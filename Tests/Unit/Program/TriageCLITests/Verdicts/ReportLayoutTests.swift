import Testing

/// Each part of a report stands with the fault or the incident that it is about.
struct ReportLayoutTests {
  /// `queue` logs an error at each of `seconds`, crashes twice, and then runs again.
  private func reportAfterCrashes(errorsAt seconds: [Int]) throws -> [Substring] {
    var stack = MadeStack()
    stack.add("queue", started: 130, restarts: 2)
    for second in seconds { stack.log("queue", at: second, "ERROR the ledger is sealed") }
    for second in [100, 110] {
      stack.event("start", "queue", id: "queue", at: second - 1)
      stack.event("die", "queue", id: "queue", at: second, exitCode: 1)
    }
    stack.event("start", "queue", id: "queue", at: 130)
    for second in 131..<900 {
      stack.log("queue", at: second, #"INFO:     10.0.0.1:4000 - "GET /jobs HTTP/1.1" 200"#)
    }
    return try stack.report().split(separator: "\n").filter { line in line.contains("sealed") }
  }

  @Test func aPastCrashIsTitledWithTheErrorThatCameOnlyThen() throws {
    let lines = try reportAfterCrashes(errorsAt: [100, 110])
    #expect(lines.count == 1 && lines.allSatisfy { line in !line.contains("|") }, "\(lines)")
  }

  @Test func anErrorOfOtherTimesIsNoEvidenceOfAPastCrash() throws {
    let lines = try reportAfterCrashes(errorsAt: [5, 20])
    #expect(lines.isEmpty)
  }

  /// `api` logs a line, and then an exception with its place.
  private func headline(after line: String) throws -> Substring {
    var stack = MadeStack()
    stack.add("api")
    let lines = [
      #"{"level":"ERROR","message":"\#(line)"}"#,
      #"{"level":"INFO","message":"10.0.0.1:4100 - \"POST /parcels HTTP/1.1\" 500"}"#,
      #"{"level":"ERROR","message":"Exception in ASGI application","exc_info":"Traceback (most recent call last):\n  File \"/app/stamps.py\", line 2, in postage\n    return grams * tariff\nNameError: name 'tariff' is not defined\n"}"#,
    ]
    for line in lines { stack.log("api", at: 600, line) }
    return try stack.report().prefix { character in character != "\n" }
  }

  @Test func theExceptionReplacesTheLineThatPassesItOn() throws {
    let headline = try headline(after: "Request failed: name 'tariff' is not defined")
    #expect(headline.contains("NameError: name 'tariff'"), "\(headline)")
  }

  @Test func aDifferentErrorIsNotReplaced() throws {
    let headline = try headline(after: "Request failed: name 'weight' is not defined")
    #expect(headline.contains("name 'weight'"), "\(headline)")
  }
}
