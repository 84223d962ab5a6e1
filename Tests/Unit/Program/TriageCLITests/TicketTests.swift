@testable import Analysis
@testable import Diagnosis
@testable import TriageCLI
import Findings
import Foundation
@testable import Intake
import Rendering
import ReportModel
import TestSupport
import Testing

/// A report for a reader who was not there.
struct TicketTests {
  private func report(_ sample: String = "async-replication-disabled") throws -> TriageReport {
    let path = Repository.root.appending(path: "samples/\(sample)").path()
    let terminal = Terminal(environment: [:], outputIsTerminal: false)
    return try TriageKnowledge([:], adding: []).analyze([.path(path)], terminal: terminal)
      .outcome.report.answered()
  }

  private func expectOrder(_ parts: [String], in text: String) throws {
    let starts = try parts.map { try #require(text.firstRange(of: $0), "\($0)").lowerBound }
    #expect(starts == starts.sorted())
  }

  @Test func theFirstScreenHasTheStackTheLineAndTheDanger() throws {
    let screen = MarkdownRenderer().render(try report()).split(separator: "\n").prefix(16)
    try expectOrder(
      [
        "weaviate, 2026-11-23: ", "separate clusters", "Project `weaviate`", "at 2026-11-23",
        "Docker",
        ":1.32.5", "Danger", "RAFT_JOIN: node1", "async replication disabled on shard",
      ],
      in: screen.joined())
  }

  @Test func aDiffStandsInItsStepAndNoStepIsFolded() throws {
    let report = try report()
    for text in [MarkdownRenderer().render(report), HTMLRenderer().render(report)] {
      try expectOrder(["cluster set-aside", "+++ b/", "cluster verify", "<details"], in: text)
    }
  }

  @Test(arguments: [true, false]) func onlyAVerboseTicketIsLong(isVerbose: Bool) throws {
    let text = MarkdownRenderer(isVerbose: isVerbose).render(try report())
    #expect((text.count { $0 == "\n" } > 190) == isVerbose)
    #expect(text.contains("meta.json") == isVerbose)
  }

  @Test func aFactStandsOnce() throws {
    let text = MarkdownRenderer().render(try report())
    for fact in ["with all their data", "Do not just set", "only says"] {
      #expect(text.ranges(of: fact).count == 1, "\(fact)")
    }
  }

  @Test func theTerminalHasTheSettingsBelowTheDanger() throws {
    let text = TerminalRenderer().render(try report())
    try expectOrder(["danger:", "other nodes", #"+ RAFT_JOIN: "node1,node2,node3""#], in: text)
  }

  @Test(arguments: ["api", "db"]) func aCauseElsewhereLeavesTheRootAsItIs(name: String) throws {
    var report = try report("postgres-wrong-password")
    report.assessment.causes[0].service = name
    let html = HTMLRenderer().render(report.answered())
    #expect(
      html.contains("<h1>orders, 2026-11-23: \(name)") && html.contains("The fault begins at api."))
    #expect(html.contains("the cause of the failure of api is here") == (name == "db"))
  }

  @Test func aMountedFileThatWasReadIsUsed() throws {
    let inputs = try report("nginx-upstream-timeout").inputs
    #expect(inputs.contains { $0.path.hasSuffix(".conf") && $0.used })
  }
}
