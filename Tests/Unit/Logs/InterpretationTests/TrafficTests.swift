import Findings
import Interpretation
import Testing

struct TrafficTests {
  private static let front = "10.0.0.1 - - [05/Jan/2026:10:00:00 +0000] "

  private func events(_ lines: [String]) -> [EventSummary] {
    let interpreter = TextInterpreter()
    interpreter.readsErrors = true
    return lines.map { interpreter.summary(of: $0) }
  }

  @Test func aColumnOfSizesNeverBecomesTheStatus() {
    let sizes = [9120, 17, 4400, 81] + Array(repeating: 503, count: 40)
    let lines = sizes.map { "200 10.0.0.1 shop.example GET / HTTP/1.1 \($0)" }
    #expect(events(lines).allSatisfy { $0.work?.status == 200 })
  }

  @Test(arguments: ["GET /a 12 items", "GET /a 0", "cached GET /a 9120"])
  func otherLinesDoNotSpoilTheColumnOfStatuses(other: String) {
    #expect(events(Array(repeating: other, count: 9) + ["GET /a 503"]).last?.work?.status == 503)
  }

  @Test(arguments: ["0", "-"]) func noNumberStandsInForAMissingStatus(status: String) {
    let event = events([Self.front + #""GET /a HTTP/1.1" \#(status) 502 "-" "-" 503 "web" 2ms"#])[0]
    #expect(event.work == nil && event.isUnreadRequest)
  }

  @Test(arguments: ["-", "", #"\x16\x03"#, "GET /a 500 b HTTP/1.1", #"GET /a\" 500 b"#])
  func aMalformedRequestCounts(request: String) {
    #expect(events([Self.front + "\"\(request)\" 400 0"])[0].work?.status == 400)
  }

  @Test func otherQuotedWordsAreNoRequest() {
    #expect(events([#"[7] "carts" 500 rows"#])[0].work == nil)
  }

  @Test(arguments: [
    ("1,250.00ms", 1.25), ("1s 250ms", 1.25), ("4.0e-03s", 0.004), ("2.5s 40ms", 2.5),
    ("612,150ms", 0.15),
  ])
  func aDurationIsReadWhole(text: String, seconds: Double) throws {
    let read = try #require(events(["GET /a 200 \(text)"])[0].work?.seconds)
    #expect(abs(read - seconds) < 1e-9)
  }

  @Test(arguments: [("1200000000000", 1200), ("1767607200000000000", nil)] as [(String, Int?)])
  func onlyItsUnitMakesANumberTooLargeForADuration(number: String, seconds: Int?) {
    let line =
      #"{"DownstreamStatus":200,"Duration":\#(number),"RequestMethod":"GET","RequestPath":"/"}"#
    #expect(events([line])[0].work?.seconds.map { read in Int(read.rounded()) } == seconds)
  }

  @Test(arguments: [("::1", true), ("2001:db8::7", true), ("10:00:00", false)])
  func aClientMayHaveAnIPv6Address(word: String, isClient: Bool) {
    let line = word + #" - - [05/Jan/2026:10:00:00 +0000] "GET /a HTTP/1.1" 200 9"#
    #expect(events([line])[0].work?.client == (isClient ? word : nil))
  }

  @Test func aTimeSince1970IsNoDuration() {
    #expect(
      events([Self.front + #""GET / HTTP/1.1" 200 9 1767607200.123 0.250"#])[0].work?.seconds
        == 0.25)
  }

  @Test(arguments: [
    ("/oauth2/token", "/oauth2/token"), ("/i18n/de", "/i18n/de"), ("/products/p7", "/products/*"),
    ("/a/7f3a9c", "/a/*"), ("/wiki/M%C3%BCnster", "/wiki/Münster"), ("/a%0Ab", "/a%0Ab"),
  ])
  func aRouteKeepsItsNames(path: String, route: String) {
    #expect(events(["GET \(path) 200"])[0].work?.name == "GET " + route)
  }

  @Test(arguments: [
    (
      "SELECT \"a1\" FROM t2\n\tWHERE b IN (1, -2.5, $3); -- c",
      "SELECT \"a1\" FROM t2 WHERE b IN (?)"
    ),
    (#"INSERT INTO t VALUES ('it''s', 'c:\'), ($x$a'b$x$, 2)"#, "INSERT INTO t VALUES (?)"),
    ("/* a */ SET b = 'cut", "SET b = ?"),
  ])
  func aQueryIsNamedWithoutItsValues(statement: String, name: String) {
    #expect(events(["LOG:  duration: 2.0 ms  statement: " + statement])[0].work?.name == name)
  }

  @Test func doubleQuotesHoldAValueInMySQL() {
    let entry =
      "# User@Host: a\n# Query_time: 2.5  Killed: 0\nSET timestamp=1767607200;\nCALL f(\"ann\");"
    let event = events([entry])[0]
    #expect(event.work?.name == "CALL f(?)" && event.work?.seconds == 2.5 && !event.isError)
  }

  @Test(arguments: [("Errno: 3024", true), ("Last_errno: 1205", true), ("Errno: 0", false)])
  func aSlowQueryWithAnErrorNumberHasFailed(field: String, hasFailed: Bool) {
    let entry =
      "# User@Host: a\n# Query_time: 2.5 \(field)\nSET timestamp=1767607200;\nCALL f('Errno: 7');"
    #expect(events([entry])[0].work?.outcome == (hasFailed ? .failed : .done))
  }

  @Test func aTracebackInANestedFieldGivesItsException() {
    let stack =
      #"Traceback (most recent call last):\n  File \"/app/a.py\", line 3, in f\n    g()\nKeyError: 'b'\n"#
    let error = events([#"{"level":50,"err":{"stack":"\#(stack)"},"msg":"unhandled"}"#])[0].error
    #expect(error?.text == "KeyError: 'b'" && error?.frame?.place == "/app/a.py:3")
  }
}
