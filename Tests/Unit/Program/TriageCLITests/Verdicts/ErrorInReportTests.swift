import Testing

/// The report has the whole error, however the log cuts or surrounds it.
@Suite struct ErrorInReportTests {
  private static let head = "Traceback (most recent call last):"
  private static let frame = "  File \"/app/till.py\", line 14, in count"

  private static func report(_ lines: [String]) throws -> String {
    var log = TimedStackLog()
    for line in lines { log.add("till-1", at: 0, line) }
    return try log.report("--width", "1000")
  }

  @Test(arguments: [
    (
      [frame]
        + Array(repeating: "  File \"/usr/lib/python3/site-packages/a.py\", line 1, in f", count: 9)
        + ["shop.Closed: no coins"], "till.py:14"
    ),
    (
      [
        "\tat shop.Door.open(Door.java:1)", "Caused by: shop.OddException: no coins",
        "\tat shop.Till.count(Till.java:14)",
      ], "Till.java:14"
    ),
  ])
  func aTraceWithoutItsHeadKeepsItsPlace(lines: [String], place: String) throws {
    #expect(try Self.report(lines).contains(place))
  }

  @Test(arguments: [("  Input is odd [type=odd]", true), ("  3 drawers", false)])
  func aMessageOfSeveralLinesIsOneError(last: String, isOfMessage: Bool) throws {
    let report = try Self.report([
      Self.head, Self.frame, "ValidationError: 1 validation error for Till", "coins", last,
    ])
    #expect(report.contains("for Till: coins") == isOfMessage, "\(report)")
  }

  @Test(arguments: [("shop.db.ProgrammingError:", true), ("ERROR: ", false)])
  func aMissingColumnIsAFaultWhereItIsRaised(lead: String, isCause: Bool) throws {
    let report = try Self.report([lead + #" column "coins" of relation "tills" does not exist"#])
    #expect(report.contains("migration") == isCause, "\(report)")
  }

  @Test func aMinifiedSourceLineIsNotQuoted() throws {
    let report = try Self.report([
      "/app/dist/index.js:2", "function q(a){throw new Error(`File ${a} not found.`)}", "   ", "",
      "Error: File 'a.json' not found.", "    at q (/app/dist/index.js:2:30)",
    ])
    #expect(report.contains("a.json") && !report.contains("function q"), "\(report)")
  }

  @Test func theInnermostExceptionGoesBeforeAWarningThatRepeatsIt() throws {
    let report = try Self.report([
      "WARN cancelling the refresh: bean 'till' in /app/till.xml: Connection to db:5432 refused. Connection refused",
      "ERROR Application run failed", "", "shop.BeanException: no till", "\tat a.B.c(B.java:1)",
      "Caused by: java.net.ConnectException: Connection refused", "\tat a.B.d(B.java:2)",
    ])
    #expect(report.prefix { $0 != "\n" }.contains("Connection refused"), "\(report)")
  }

  @Test(arguments: [
    ("worker 0 failed: the drawer is jammed", false), ("Failed to send telemetry event", true),
  ])
  func aFewHarmlessWordsHideNoError(message: String, isHealthy: Bool) throws {
    let errors = Array(repeating: "ERROR " + message, count: 5)
    #expect(
      try Self.report(["INFO Server listening on 0.0.0.0:80"] + errors).hasPrefix("HEALTHY")
        == isHealthy)
  }
}
