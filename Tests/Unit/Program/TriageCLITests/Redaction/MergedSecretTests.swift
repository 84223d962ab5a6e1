import Foundation
import TestSupport
import Testing

@testable import TriageCLI

/// `merge` hides in every part what one of them labels.
struct MergedSecretTests {
  private let folder: TemporaryFolder

  private static let secret = "Zq7xK2mW9pLt"

  init() throws { folder = try TemporaryFolder() }

  private func scan(_ name: String, _ line: String, _ options: String...) throws -> String {
    try folder.write("\(name).log", "2026-01-01 10:00:00 \(line)\n")
    let part = "\(folder.path)/\(name).part"
    let outcome = ScanCommand.run(arguments: ["\(folder.path)/\(name).log", "-o", part] + options)
    try #require(outcome.status == 0, "\(outcome.errors)")
    return part
  }

  private func report(_ parts: String...) -> String {
    MergeCommand.run(arguments: parts + ["--json"]).output
  }

  private func text(of path: String) throws -> String {
    try String(contentsOfFile: path, encoding: .utf8)
  }

  @Test(arguments: [("password", false), ("order", true)])
  func `A label in another part counts`(label: String, isShown: Bool) throws {
    let merged = report(
      try scan("a", "ERROR refused \(Self.secret)"), try scan("b", "INFO \(label)=\(Self.secret)"))
    #expect(merged.contains("refused") && merged.contains(Self.secret) == isShown)
  }

  @Test(arguments: [
    ("maple otter lamp 7", "maple otter lamp 7"), ("Wal7&nut49/x", "Wal7%26nut49%2Fx"),
    (secret, "-q" + secret), (secret, Data("a \(secret)".utf8).base64EncodedString()),
    (String(repeating: "maple-7-", count: 9), String(repeating: "maple-7-", count: 9)),
  ])
  func `It counts for other spellings`(secret: String, written: String) throws {
    let bare = try scan("a", "ERROR refused \(written) twice")
    let label = try scan("b", "INFO password=\"\(secret)\"")
    #expect(report(bare).contains(written) && !report(bare, label).contains(written))
  }

  @Test func `A part has no secret, and other hashes than a second scan`() throws {
    let first = try text(of: scan("b", "INFO password=\(Self.secret)"))
    let second = try text(of: scan("b", "INFO password=\(Self.secret)"))
    #expect(!first.contains(Self.secret) && first != second)
  }

  @Test func `A part without redaction has the hashes too`() throws {
    let label = try scan("b", "INFO password=\(Self.secret)", "--no-redact")
    #expect(!report(try scan("a", "ERROR refused \(Self.secret)"), label).contains(Self.secret))
  }

  @Test func `A merged part hides the secret, also in a part that joins later`() throws {
    let merged = folder.path + "/merged.part"
    let parts = [
      try scan("a", "ERROR refused \(Self.secret)"), try scan("b", "INFO password=\(Self.secret)"),
    ]
    #expect(MergeCommand.run(arguments: parts + ["--partial", merged]).status == 0)
    #expect(try !text(of: merged).contains(Self.secret))
    let later = report(merged, try scan("c", "ERROR declined \(Self.secret)"))
    #expect(later.contains("declined") && !later.contains(Self.secret))
  }

  @Test(arguments: ["0", "-1", "9223372036854775807"])
  func `An impossible length is passed over`(length: String) throws {
    let part = try text(of: scan("b", "INFO password=\(Self.secret)"))
    try #require(part.contains(#""length":12}"#))
    try folder.write("b.part", part.replacing(#""length":12}"#, with: #""length":\#(length)}"#))
    #expect(report(try scan("a", "ERROR refused"), folder.path + "/b.part").contains("refused"))
  }
}
