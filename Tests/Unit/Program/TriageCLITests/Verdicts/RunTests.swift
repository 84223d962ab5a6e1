import Foundation
import TestSupport
import Testing

/// Stacks that are edited, restarted and broken again.
struct RunTests {
  private static let exception = [
    "Traceback (most recent call last):", #"  File "/app/shop.py", line 15, in items"#,
    "    return rows(curr)", "NameError: name 'curr' is not defined",
  ]

  private static func failedRequest(at second: Int, in stack: inout MadeStack) {
    stack.log("api", at: 1, " * Running on http://0.0.0.0:8000")
    for line in exception { stack.log("api", at: second, line) }
    stack.log("api", at: second, #"10.0.0.1 - - "GET /items HTTP/1.1" 500 -"#)
  }

  @Test(arguments: [(40, false), (0, true)])
  func anExceptionExplainsOnlyTheCrashOfItsRun(started: Int, isShown: Bool) throws {
    var stack = MadeStack()
    stack.add("api", started: started, exit: 1)
    Self.failedRequest(at: 30, in: &stack)
    stack.log("api", at: 41, "SyntaxError: expected ':'")
    let answer = try stack.report().components(separatedBy: "Other errors")[0]
    #expect(answer.contains("NameError") == isShown)
  }

  @Test(arguments: [("/", "FAULTY"), ("/items", "HEALTHY")])
  func anExceptionIsAFaultUntilItsRouteSucceeds(path: String, verdict: String) throws {
    var stack = MadeStack()
    stack.add("api")
    Self.failedRequest(at: 30, in: &stack)
    for _ in 1...3 { stack.log("api", at: 40, #"10.0.0.1 - - "GET \#(path) HTTP/1.1" 200 -"#) }
    let report = try stack.report()
    #expect(report.hasPrefix(verdict) && report.contains("NameError"))
  }

  @Test(arguments: [(40, false), (0, true)])
  func aRefusedLoginExplainsOnlyTheContainerThatTried(created: Int, isBlamed: Bool) throws {
    var stack = MadeStack()
    stack.files["compose.yaml"] =
      "services:\n  api: {image: shop, depends_on: [db]}\n  db: {image: 'postgres:15'}\n"
    stack.add("api", created: created, started: created, exit: 1)
    stack.add("db", image: "postgres:15")
    stack.log("db", at: 1, "LOG:  database system is ready to accept connections")
    stack.log("db", at: 20, #"FATAL:  password authentication failed for user "shop""#)
    stack.log("api", at: created + 21, "bye")
    let causes = try stack.json()["causes"] as? [[String: Any]] ?? []
    #expect(causes.contains { $0["class"] as? String == "wrong-credentials" } == isBlamed)
  }

  @Test(arguments: [("hello", true), ("Server listening on 0.0.0.0:80", false)])
  func aLogThatCannotBeJudgedIsNamedWithItsEnd(line: String, isNamed: Bool) throws {
    var stack = MadeStack()
    stack.add("web")
    stack.log("job", at: 1, line)
    let report = try stack.report()
    #expect(report.contains("do not show whether job works") == isNamed)
    #expect(report.contains("job last logged: ") == isNamed)
  }
}
