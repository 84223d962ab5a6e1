import Testing

/// The short report says each thing once, and keeps what is new.
struct ShortReportTests {
  private static let trace = [
    "Traceback (most recent call last):", #"  File "/app/pay.py", line 3, in pay"#,
    "KeyError: 'till'",
  ]

  private func crash(after earlier: [String] = [], then later: [String] = []) throws -> String {
    var stack = MadeStack()
    stack.add("api", exit: 1)
    for line in earlier { stack.log("api", at: 1, line) }
    for line in Self.trace + later { stack.log("api", at: 2, line) }
    return try stack.report()
  }

  private func failingRoute(_ options: String = "--no-remember") throws -> String {
    var stack = MadeStack()
    stack.add("api")
    for second in 0..<177 {
      let status = second < 140 ? 200 : 500
      stack.log("api", at: second, #"INFO:     10.0.0.1:4000 - "POST /pay HTTP/1.1" \#(status)"#)
      for line in Self.trace where status == 500 { stack.log("api", at: second, line) }
    }
    return try stack.report(options)
  }

  @Test func theLinesOfASupervisorAfterAnExceptionAreLeftOut() throws {
    let report = try crash(then: ["[ERROR] Worker (pid:7) exited with code 3."])
    #expect(!report.contains("Worker"), "\(report)")
  }

  @Test func aCrashIsStatedOnceWithItsExitStatus() throws {
    let report = try crash()
    #expect(report.ranges(of: "has crashed").count == 1, "\(report)")
    #expect(report.contains("exit status 1"), "\(report)")
  }

  @Test func aFailingRouteCountsItsErrorsAndItsRequestsOnceEach() throws {
    let report = try failingRoute()
    let lines = report.split(separator: "\n").filter { line in
      line.contains(" 37 ") || line.contains("(37 ")
    }
    #expect(lines.count == 2, "\(report)")
  }

  @Test func theLongReportKeepsTheWorkOfTheWholeLog() throws {
    #expect(try failingRoute("--verbose").contains("177 requests"))
  }

  @Test func aFaultWithoutAFixPointsToItsCode() throws {
    let report = try crash()
    #expect(
      report.contains("\nnext: Start at /app/pay.py:3") && !report.contains("--ask"), "\(report)")
  }

  @Test func aWorkingStackPointsToNoModel() throws {
    var stack = MadeStack()
    stack.add("api")
    stack.log("api", at: 1, "listening on :8000")
    #expect(try !stack.report().contains("--ask"))
  }
}
