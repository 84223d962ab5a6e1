import Findings
import Interpretation
import LogStream
import Rules
import TestSupport
import Testing

struct WorkTests {
  private static func request(_ line: String) -> LoggedWork<String>? { work([line]).first }

  private static func work(_ lines: [String]) -> [LoggedWork<String>] {
    let interpreter = TextInterpreter()
    return lines.compactMap { interpreter.summary(of: $0).work }
  }

  static let lines: [(String, Int?)] = [
    (#"a - - [t] "GET /x HTTP/1.1" 502 7"#, 502), (#"INFO: a - "POST / HTTP/2.0" 500"#, 500),
    (#"{"request":{"method":"GET","uri":"/x"},"status":404}"#, 404),
    (#"{"method": "PUT", "path": "/x", "status_code": "201"}"#, 201),
    ("level=info method=GET path=/x status=503", 503),
    (#"{"RequestMethod":"GET","RequestPath":"/x","DownstreamStatus":502}"#, 502),
    (#"{"method":"GET","path":"/status","response_code":503}"#, 503), ("GET /x 200 3.8 ms", 200),
    ("GET http://api:8000/x -> 502", 502),
    (#"[GIN] 2026/01/02 - 03:04:05 | 500 | 1ms | 10.0.0.1 | GET "/x""#, 500),
    (#"10.0.0.1:5 [t] web app/<NOSRV> 0/-1/-1/-1/0 503 217 - - SC-- "GET / HTTP/1.1""#, 503),
    ("curl: (22) The requested URL returned error: 500", 500),
    (#"request: "GET /x HTTP/1.1", 502"#, nil), (#""GET /x HTTP/1.1" 5"#, nil),
    (#"{"job":"mail","status":500}"#, nil), ("GET /x 500.3 ms", nil), ("TARGET /x 500", nil),
    ("\"", nil), ("", nil),
  ]

  @Test(arguments: lines)
  func readsTheStatusOfEachForm(line: String, status: Int?) {
    #expect(Self.request(line)?.status == status)
  }

  @Test(arguments: lines)
  func aCutLineHasNoOtherStatus(line: String, status: Int?) {
    guard let status else { return }
    for end in 0...line.count {
      #expect([nil, status].contains(Self.request(String(line.prefix(end)))?.status))
    }
  }

  @Test(arguments: [
    ("GET /orders/8?page=2", true), ("POST /orders/7", false), ("GET /health", false),
  ])
  func idsAndQueriesMakeNoNewRoute(other: String, isSame: Bool) {
    #expect(
      (Self.request("GET /orders/7 200")?.name == Self.request(other + " 200")?.name) == isSame)
  }

  @Test(arguments: [
    "GET /carts/7 (250 ms) 503", "503 GET /carts/7 0.25s", "250ms | 503 | GET | /carts/7",
    "GET,/carts/7,503,250ms", "[GET] /carts/7 - 503 - 250ms", "/carts/7 GET 503 250ms",
    "INFO handled GET /carts/7 in 250ms with status 503", "GET /carts/7 took 250ms -> 503",
    "Completed 503 Service Unavailable for GET /carts/7 in 250 ms", "GET: /carts/7 [503] 250000µs",
    "Method: GET, Path: /carts/7, Status: 503, Time: 250ms", "503 /carts/7 GET 250ms",
    "user 404 sent GET /carts/7 size=200 code=503 elapsed_ms=250",
    "INFO {'method': 'GET', 'path': '/carts/7', 'status_code': 503, 'duration_s': 0.25}",
    #"{"http":{"verb":"GET","target":"/carts/7","code":503},"latencyMs":250}"#,
    #"{"m":"GET","p":"/carts/7","s":503,"ms":250}"#,
    #"{"msg":"GET /carts/7","http_status":503,"took":"250ms"}"#,
    #"{"request":"GET /carts/7 HTTP/1.1","status":"503","request_time":"0.250"}"#,
    #"1.2.3.4 - - [t] "GET /carts/7 HTTP/1.1" 503 200 "-" "bot 9s" 0.250"#,
  ])
  func thePartsAreFoundInAnyOrder(line: String) {
    let request = Self.request(line)
    #expect(request?.name == "GET /carts/*" && request?.status == 503 && request?.seconds == 0.25)
  }

  @Test(arguments: [
    "GET /carts returned 500 rows in 3ms", "GET /carts for user 500 took 3ms",
    "request 500: GET /carts", "app[500]: GET /carts", "GET /carts size=500 in 3ms",
    "shop - 500 - INFO - GET /carts", "DELETE FROM carts WHERE status=500", "#5 COPY /a /b 500",
    "[error] 7#7: *502 connect() failed (111: refused), request: \"GET /a HTTP/1.1\"",
    "Mapped {/carts, GET} route +500ms",
    #"{"method":"GET","path":"/a","headers":{"status":"500"},"bytes":500}"#,
  ])
  func anotherNumberIsNoStatus(line: String) { #expect(Self.request(line) == nil) }

  @Test func aNumberWithoutAUnitIsNoDuration() {
    let request = Self.request("method=GET path=/a status=200 duration=40")
    #expect(request?.status == 200 && request?.seconds == nil)
  }

  @Test func aLongHeaderHidesNoStatus() {
    let cookie = String(repeating: "a", count: 5000)
    let line =
      #"{"req":{"method":"OPTIONS","url":"/a","headers":{"cookie":"\#(cookie)"}},"res":{"statusCode":500}}"#
    #expect(Self.request(line)?.outcome == .failed)
  }

  @Test func anEndFindsItsOwnStart() {
    let starts = ["a", "b"].map { #"{"reqId":"\#($0)","req":{"method":"GET","url":"/\#($0)"}}"# }
    let ends = ["a", "c", "b"].map { #"{"reqId":"\#($0)","statusCode":200,"responseTime":1}"# }
    #expect(Self.work(starts + ends).map(\.name) == ["GET /a", "", "GET /b"])
  }

  @Test(arguments: [
    (#""GET /a HTTP/1.1" 500"#, 2), ("GET /a 500 3ms", 4), (#""GET /b HTTP/1.1" 500"#, 4),
  ])
  func aRequestThatTwoLoggersReportCountsOnce(other: String, count: Int) {
    let all = Self.work(["GET /a 500 3ms", "GET /a 500 3ms", other, other])
    #expect(all.count { !$0.isRepeat } == count)
  }

  /// The lines of PHP-FPM and of two access logs.
  private static func loggedThrice(_ path: String, _ status: Int) -> [String] {
    let access = #"10.0.0.2 - - [05/Jan/2026:09:02:00 +0000] "GET \#(path) HTTP/1.1" \#(status) 12"#
    return [
      #"- -  05/Jan/2026:09:02:00 +0000 "GET /app.php" \#(status)"#, access, "[web] " + access,
    ]
  }

  @Test func aRequestInThreeLogsCountsOnceUnderItsRoute() {
    let lines = [("/a", 200), ("/b", 500), ("/b", 500)].flatMap(Self.loggedThrice)
    #expect(
      Self.work(lines).filter { !$0.isRepeat }.map(\.name) == ["GET /app.php", "GET /b", "GET /b"])
  }

  @Test func aScriptThatHasFailedGetsTheNextSuccess() {
    let counted = Self.work([("/a", 500), ("/a", 200)].flatMap(Self.loggedThrice)).filter {
      !$0.isRepeat
    }
    #expect(counted.map(\.name) == ["GET /app.php", "GET /app.php"])
  }

  @Test func requestsSideBySideKeepTheirRoutes() {
    let (one, other) = (Self.loggedThrice("/b", 500), Self.loggedThrice("/c", 500))
    let all = Self.work(Self.loggedThrice("/a", 200) + [one[0], other[0], one[1], other[1]])
    #expect(all.filter { $0.countedStatus == 500 }.map(\.name) == ["GET /b", "GET /c"])
  }

  @Test func failuresThatTheWebServerOmitsStillShow() {
    let lines = Array(repeating: Self.loggedThrice("/a", 500)[0], count: 12)
    #expect(Self.work(Self.loggedThrice("/a", 200) + lines).last?.countedStatus == 500)
  }

  @Test func eachLineOfAScriptCountsWithoutAWebServer() {
    let lines = Array(repeating: Self.loggedThrice("/a", 500)[0], count: 3)
    #expect(Self.work(lines).count { !$0.isRepeat } == 3)
  }

  @Test(arguments: [("/api/healthz?full=1", true), ("/health/records", false)])
  func aProbeIsKnownByItsPath(path: String, isProbe: Bool) {
    #expect(Self.request("GET \(path) 200")?.isProbe == isProbe)
  }

  @Test(arguments: 0..<4) func anyMixOfPiecesGivesPlausibleWork(seed: Int) {
    var random = SeededGenerator(seed: seed)
    let pieces =
      ["GET", " ", " ", "/", "500", "9", "ms", "status=", "HTTP/", "] \"", "é"]
      + "\"{}:.\\[,\n".map(String.init)
    let lines = (0..<400).map { _ in
      (0..<random.below(24)).map { _ in pieces[random.below(pieces.count)] }.joined()
    }
    #expect(
      Self.work(lines).allSatisfy { (100..<600).contains($0.status ?? 0) && $0.seconds ?? 0 >= 0 })
  }
}
