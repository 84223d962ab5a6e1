@testable import Collecting
@testable import Rendering
@testable import TriageCLI
import Redaction
import TestSupport
import Intake
import Testing

/// Every output hides what `view` hides.
struct SameRedactionTests {
  private static func stamped(_ text: String) -> String {
    text.split(separator: "\n").map { "2026-01-01T10:00:00.000000000Z \($0)\n" }.joined()
  }

  @Test(arguments: [
    ("tried marblecobaltfern\nlogin password=marblecobaltfern", false),
    ("db:\n  password: |\n    marble", false), ("db:\n  colour: |\n    marble", true),
  ])
  func aBundleHidesWhatAnotherLineLabels(log: String, isShown: Bool) {
    var redactor = Redactor()
    let members = redactor.redact(members: [
      .init(name: "logs/a.log", bytes: Array(Self.stamped(log).utf8))
    ])
    #expect(String(decoding: members[0].bytes, as: UTF8.self).contains("marble") == isShown)
  }

  @Test(arguments: [("password", false), ("colour", true)])
  func aBundleHidesWhatTheEndOfAnotherLongLogLabels(name: String, isShown: Bool) {
    let filler = String(repeating: Self.stamped("the till is open"), count: TextPieces.size / 40)
    let logs = [
      Self.stamped("tried marblecobaltfern"), filler + Self.stamped("\(name)=marblecobaltfern"),
    ]
    var redactor = Redactor()
    let members = redactor.redact(
      members: logs.indices.map { .init(name: "logs/\($0).log", bytes: Array(logs[$0].utf8)) })
    let kept = isShown ? "marblecobaltfern" : "<password-1>"
    let expected = [Self.stamped("tried \(kept)"), filler + Self.stamped("\(name)=\(kept)")]
    let isAsExpected = members.map(\.bytes) == expected.map { Array($0.utf8) }
    #expect(isAsExpected)
  }

  private static func report(_ log: String, _ options: String...) throws -> String {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    try folder.write("a.log", stamped(log))
    return AnalyzeCommand.run(arguments: [folder.path, "--json"] + options).output
  }

  @Test(arguments: [("password", false), ("colour", true)])
  func contextHidesABlockWhoseNameItLacks(name: String, isShown: Bool) throws {
    let log = "db:\n  \(name): |\n    marble\nFATAL the till is closed"
    #expect(try Self.report(log, "--context", "1").contains("marble") == isShown)
  }

  @Test func noSampleIsARowOfAPrivateKey() throws {
    let rows = [
      "-----BEGIN PRIVATE KEY-----", "ab/marble+cd", "-----END PRIVATE KEY-----",
      "the till is closed",
    ]
    let report = try Self.report(rows.map { "ERROR tls: \($0)\n" }.joined())
    #expect(!report.contains("marble") && report.contains("the till is closed"))
  }

  @Test(arguments: [("secrets", true), ("configs", false)])
  func aPipeKnowsTheProjectsSecretFiles(section: String, isHidden: Bool) throws {
    let folder = try TemporaryFolder()
    try folder.write(
      "compose.yaml", "services: {a: {image: a}}\n\(section): {w: {file: word.txt}}\n")
    try folder.write("word.txt", "marblecobaltfern\n")
    var redactor = Redactor()
    ProjectChoice(folder: folder.path).learn(into: &redactor, [:])
    #expect(redactor.holdsSecret("rejected marblecobaltfern") == isHidden, "\(folder.path)")
  }

  @Test(arguments: [("`<b>`@a", "`<b>` `@a`"), ("`a` `b`", "`a` `b`")])
  func codeSpansDoNotMerge(text: String, markdown: String) {
    #expect(MarkdownText.inline(text) == markdown)
  }
}
