import Foundation
import TestSupport
import Testing

@testable import TriageCLI

/// Every report lists the errors, and `errors` prints all of them.
struct ErrorListTests {
  private static func request(_ route: String, _ status: Int) -> String {
    #"INFO:     10.0.0.1:4000 - "\#(route) HTTP/1.1" \#(status)"#
  }

  /// A service that works after some errors, which come a second apart from 10:01:40 on.
  private func working(after errors: [String], started: Int = 0) -> MadeStack {
    var stack = MadeStack()
    stack.add("api", started: started)
    stack.log("api", at: 1, Self.request("GET /carts", 200))
    for (second, error) in zip(100..., errors) { stack.log("api", at: second, "ERROR " + error) }
    for second in 900..<940 { stack.log("api", at: second, Self.request("GET /carts", 200)) }
    return stack
  }

  private var failingRoute: MadeStack {
    var stack = working(after: ["no stamp"])
    let lines = [
      Self.request("POST /pay", 500), "Traceback (most recent call last):",
      #"  File "/app/pay.py", line 3, in pay"#, "KeyError: 'till'",
    ]
    for second in 950..<957 {
      for line in lines { stack.log("api", at: second, line) }
    }
    return stack
  }

  private func errors(_ stack: MadeStack, _ options: String...) throws -> [[String: Any]] {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    for (path, text) in stack.files { try folder.write(path, text) }
    let output = ErrorsCommand.run(arguments: [folder.path, "--json"] + options).output
    let object = try JSONSerialization.jsonObject(with: Data(output.utf8)) as? [String: Any]
    return try #require(object?["errors"] as? [[String: Any]])
  }

  @Test(arguments: ["terminal", "markdown", "html", "json"])
  func aWorkingStackListsItsErrorsWithoutSecrets(format: String) throws {
    let report = try working(after: ["no stamp at ftp://shop:Kx93hiddenPw@post"]).report(
      "--format", format)
    #expect(report.contains("no stamp at") && !report.contains("Kx93hiddenPw"), "\(report)")
  }

  @Test func aLogWithoutErrorsHasOnlyItsWork() throws {
    let report = try working(after: []).report()
    #expect(report.contains("41 requests") && !report.contains("Errors"), "\(report)")
  }

  @Test func aReportShowsAtMostTwoGroupsAndTheCommandAll() throws {
    let stack = working(after: "abcdefg".map { "no stamp of kind \($0)" })
    let report = try stack.report()
    #expect((1...2).contains(report.ranges(of: "no stamp").count), "\(report)")
    #expect(try errors(stack).count == 7)
  }

  @Test func theHeadlineIsTheErrorWithItsRouteAndItsOwnCount() throws {
    let report = try failingRoute.report()
    #expect(report.hasPrefix("FAULTY  api: POST /pay fails with KeyError: 'till'"), "\(report)")
    #expect(report.contains("(7 times") && report.ranges(of: "KeyError").count == 1, "\(report)")
  }

  @Test func onlyTheErrorBesideAFailedRequestHasItsRoute() throws {
    #expect(try errors(failingRoute).map { $0["work"] as? [String] } == [["POST /pay"], []])
  }

  @Test func anErrorIsNewUnlessTheRunBeforeHadIt() throws {
    let stack = working(after: ["no stamp", "no ink", "no stamp"], started: 101)
    let new = try (stack.json()["errors"] as? [[String: Any]])?.filter {
      $0["new"] as? Bool == true
    }
    #expect(new?.map { $0["message"] as? String } == ["no ink"])
  }

  @Test func aFilterCountsOnlyItsRecordsAndMarksWhatIsNew() throws {
    let stack = working(after: ["no glue", "no stamp", "no stamp", "no ink"])
    let rows = try errors(stack, "--since", MadeStack.time(102))
    #expect(rows.map { $0["count"] as? Int } == [1, 1])
    #expect(rows.map { $0["new"] as? Bool } == [true, false])
  }

  @Test(arguments: [(99, true), (0, false)])
  func onlyTheErrorsOfAStartShareARow(started: Int, isFolded: Bool) throws {
    let errors = ["dial tcp db:5432: connection refused", "lookup cache: no such host"]
    let report = try working(after: errors, started: started).report("--format=markdown")
    #expect(report.contains("2 different messages") == isFolded, "\(report)")
  }
}
