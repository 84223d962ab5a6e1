@testable import TriageCLI
import Foundation
import TestSupport
import Testing

/// `logtriage compare` on recordings of one cluster before and after its repair.
struct CompareCommandTests {
  private static func compare(_ words: [String]) -> CommandLineProgram.Outcome {
    CompareCommand.run(
      arguments: words.map {
        $0.hasPrefix("-") ? $0 : Repository.samples.appending(path: $0).path()
      },
      terminal: Terminal(
        environment: [:], outputIsTerminal: false,
        columns: 80))
  }

  @Test(
    arguments: [
      ("async-replication-disabled", "healthy-cluster", 0, "not-shown"),
      ("healthy-cluster", "quorum-lost", 1, "broke"),
      ("postgres-wrong-password", "postgres-wrong-password", 1, "unchanged"),
      ("healthy-cluster", "healthy-cluster", 0, "clean"),
    ])
  func theStatusIsThatOfTheSecond(
    before: String, after: String, status: Int32, outcome: String
  ) throws {
    let result = Self.compare([before, after, "--no-redact", "--brief"])
    #expect(result.status == status, "\(result.errors)")
    let word = try #require(result.output.split(separator: " ").first).lowercased()
    #expect(word == outcome, "\(result.output)")
  }

  @Test func aBundleAgainstItselfHasNoDifference() throws {
    let result = CompareCommand.run(
      arguments: [
        Repository.samples.appending(path: "quorum-lost").path(),
        Repository.samples.appending(path: "quorum-lost").path(),
      ] + ["--format", "json"],
      terminal: Terminal(environment: [:], outputIsTerminal: false))
    let object = try #require(
      try JSONSerialization.jsonObject(with: Data(result.output.utf8)) as? [String: Any])
    #expect((object["findings"] as? [Any])?.isEmpty == true)
    #expect((object["settings"] as? [Any])?.isEmpty == true)
    #expect((object["caveats"] as? [Any])?.isEmpty == true)
  }

  @Test func linesFitTheTerminal() {
    let result = Self.compare(["same-compose-file-newer-version", "healthy-cluster"])
    #expect(result.output.split(separator: "\n").allSatisfy { $0.count <= 80 })
  }

  @Test(arguments: [
    [], ["healthy-cluster"], ["a", "b", "c"], ["healthy-cluster", "no-such-folder"],
  ])
  func wrongCallsAreRefused(words: [String]) {
    let result = Self.compare(words)
    #expect(result.status == 2 || result.status == 3)
    #expect(result.errors.hasPrefix("error: "))
  }
}
