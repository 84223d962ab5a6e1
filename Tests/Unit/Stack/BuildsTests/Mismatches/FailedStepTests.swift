import Findings
import Testing

@testable import FileMismatches

/// A failed step shows its first error, or else its last line, for the right service.
struct FailedStepTests {
  private static func failure(_ text: String) -> FailedBuild? {
    FailedBuild(Array(text.utf8), source: "-")
  }

  private static func step(_ label: String, _ lines: [String]) -> String {
    "------\n > [\(label)2/2] RUN make:\n" + lines.map { line in "0.1 \(line)\n" }.joined()
      + "------\n"
  }

  private static let ending =
    "failed to solve: process \"make\" did not complete successfully: exit code: 2\n"

  @Test(arguments: [
    (["Build failed with 1 error:", "[LOAD] Error: no tide chart", "errors: [Getter]"], 1),
    (["a.ts(1,2): error TS6133: 'x' is unused", "b.ts(3,4): error TS6133: 'y' is unused"], 0),
    (["Cannot find a compiler for this", "BUILD FAILED in 9s"], 0),
    (["debconf: unable to open a dialog", "cannot draw sheet 5"], 1),
    (["drawing sheets", "Killed"], 1),
  ])
  func theErrorIsChosen(lines: [String], index: Int) {
    #expect(Self.failure(Self.step("", lines) + Self.ending)?.error?.text == lines[index])
  }

  @Test func theErrorIsThatOfTheNamedService() {
    let steps = Self.step("web ", ["no paint"]) + Self.step("api ", ["no ink"])
    #expect(Self.failure(steps + "target web: " + Self.ending)?.error?.text == "no paint")
  }

  @Test(arguments: [
    (" Image shop-worker Building\n", "", "worker"), ("", "target shop_test: ", "shop.test"),
    ("", "target blog: ", nil),
  ])
  func theServiceIsTheOneThatComposeNames(head: String, target: String, service: String?) {
    let text = "\(head)#1 [internal] load\n\(Self.step("", []))\(target)\(Self.ending)"
    #expect(Self.failure(text)?.candidates(among: ["api", "worker", "shop.test"]).first == service)
  }

  @Test(arguments: [
    ("Error: building at STEP \"RUN make\": exit status 2", "no ink"), ("COMMIT shop", nil),
  ])
  func buildahIsRead(last: String, error: String?) {
    #expect(
      Self.failure("STEP 1/2: FROM a\nSTEP 2/2: RUN make\nno ink\n" + last)?.error?.text == error)
  }
}
