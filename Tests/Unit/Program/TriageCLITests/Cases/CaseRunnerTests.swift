import Basics
import TestSupport
import Testing

/// A case that is wrong, or that checks nothing, does not pass.
struct CaseRunnerTests {
  private static let run = "- run: logtriage view ./app.log --raw\n  "
  private let root: TemporaryFolder

  init() throws {
    root = try TemporaryFolder()
    try root.write("view/lines/app.log", "one\ntwo\n")
  }

  private func failures(of text: String?) throws -> String {
    if let text { try root.write("view/lines/case.yaml", text) }
    return try CaseFolder.all(in: root.url).flatMap { folder in folder.failures() }.joined()
  }

  @Test(arguments: [
    ("status: 0", "status: 1"),
    (#"output: {is: "one\ntwo\n"}"#, "output: {is: one}"),
    ("output: {begins: one}", "output: {begins: two}"),
    ("output: {has: [one, two]}", "output: {has: [one, three]}"),
    ("output: {lacks: three}", "output: {lacks: [three, two]}"),
    ("first-line: {is: one}", "first-line: {has: two}"),
    ("errors: {is: ''}", "errors: {has: one}"),
  ])
  func eachExpectationIsChecked(met: String, unmet: String) throws {
    #expect(try failures(of: Self.run + met) == "")
    #expect(try failures(of: Self.run + unmet).contains("\nexpected: "))
  }

  @Test(
    arguments: [
      (run + "outptu: {has: one}", "line 2: unknown key `outptu`"),
      (run + "output: {contains: one}", "unknown key `contains`"),
      (run + "output: {has: one, has: three}", "repeated key `has`"),
      (run, "no expectation"),
      (run + "output: one", "expected one of is, begins"),
      (run + "output: {has: []}", "expected a text"),
      (run + "output: {begins: ''}", "expected a text"),
      (run + "output: {lacks: [fix: none]}", "expected a text"),
      (run + "status: good", "expected a number"),
      ("- status: 0", "run: logtriage"),
      ("[]", "list of runs"),
      ("", "list of runs"),
    ] as [(String, String)])
  func aMalformedCaseFails(text: String, reason: String) throws {
    #expect(try failures(of: text).contains(reason))
  }

  @Test func aFolderWithoutItsCaseFileFails() throws {
    #expect(try failures(of: nil).hasSuffix("view/lines/case.yaml: cannot be read"))
  }

  @Test func aMistypedPathFails() throws {
    let text = "- {run: logtriage view ./ap.log, output: {lacks: three}}"
    #expect(try failures(of: text).contains("expected: status 0 or 1"))
  }

  @Test func aFailureNamesFolderCommandAndOutput() throws {
    let failure = try failures(of: "\(Self.run)status: 0\n\(Self.run)status: 1")
    #expect(failure.contains("view/lines/case.yaml:3: logtriage view ./app.log --raw\n"))
    #expect(failure.contains("output:\none\ntwo\n"))
  }

  @Test func theCaseFileIsNoInput() throws {
    let text = "- {run: logtriage inspect-input ., output: {has: app.log, lacks: case.yaml}}"
    #expect(try failures(of: text) == "")
  }

  @Test(arguments: [("", 3), ("view", 2), ("view/lines", 1)])
  func aSubjectOrACaseIsSelected(selection: String, count: Int) throws {
    try root.write("view/lines-again/case.yaml", "")
    try root.write("stats/lines/case.yaml", "")
    #expect(try CaseFolder.all(in: root.url, selecting: selection).count == count)
  }

  @Test func anEmptyListOfCasesFails() throws {
    let empty = try TemporaryFolder()
    #expect(throws: PlainError.self) { try CaseFolder.all(in: empty.url) }
    #expect(throws: PlainError.self) { try CaseFolder.all(in: root.url, selecting: "view/none") }
  }
}
