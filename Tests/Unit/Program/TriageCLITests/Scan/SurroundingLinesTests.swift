@testable import TriageCLI
import Foundation
import TestSupport
import Testing

/// What stands around quoted lines with --context.
struct SurroundingLinesTests {
  private static func run(_ log: String, _ options: [String]) throws -> String {
    let folder = try TemporaryFolder()
    try folder.write("web.log", log)
    return AnalyzeCommand.run(arguments: [folder.path] + options).output
  }

  private static func log(_ above: [String] = [], _ wrap: (String) -> String = { $0 }) -> String {
    (["INFO one", "INFO two"] + above + [
      "ERROR cannot open /data/till: No such file or directory", "INFO after", "INFO last",
    ]).map { wrap($0) + "\n" }.joined()
  }

  @Test(arguments: ["terminal", "markdown", "html", "json"])
  func neighboursAreShownWhereTheyAreAskedFor(format: String) throws {
    let shown = try Self.run(Self.log(), ["--context", "1", "--format", format])
    #expect(shown.contains("INFO two") && shown.contains("INFO after"))
    #expect(!shown.contains("INFO one") && !shown.contains("INFO last"))
    #expect(try !Self.run(Self.log(), ["--format", format]).contains("INFO two"))
  }

  @Test func theirNumbersAreThoseOfTheFile() throws {
    let shown = try Self.run(Self.log(), ["--context", "2"])
    let lines: [Substring] = shown.split(separator: "\n").map {
      $0.trimmingPrefix(while: \.isWhitespace)
    }
    let position = try #require(lines.firstIndex { $0.hasPrefix("> | ERROR cannot open") })
    #expect(lines[(position - 2)..<position] == ["1 | INFO one", "2 | INFO two"])
    #expect(lines[(position + 1)...(position + 2)] == ["4 | INFO after", "5 | INFO last"])
  }

  @Test func theEnginesOwnFileIsShownAsTheProgramWroteIt() throws {
    let log = Self.log { line in
      #"{"log":"\#(line)\n","stream":"stdout","time":"2026-11-23T10:00:00.000000000Z"}"#
    }
    #expect(try Self.run(log, ["--context", "1"]).contains("2 | INFO two"))
  }

  @Test func secretsAndControlCharactersAreNotShown() throws {
    let key = ["-----BEGIN PRIVATE KEY-----", "MIIabcdefgh", "-----END PRIVATE KEY-----"]
    let secret = "password=Tr0ub4dor-and-3 \u{1b}]0;title\u{7}"
    let shown = try Self.run(Self.log(key + [secret]), ["--context", "3"])
    #expect(shown.contains("<password-1>"))
    for part in ["Tr0ub4dor", "MIIabcdefgh", "\u{1b}", "\u{7}"] { #expect(!shown.contains(part)) }
  }
}
