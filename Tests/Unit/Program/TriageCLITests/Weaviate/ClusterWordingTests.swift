import Foundation
import TestSupport
import Testing

@testable import TriageCLI

/// What the report of a cluster says about its nodes, its edits and its past.
struct ClusterWordingTests {
  private func report(_ folder: URL) -> String {
    AnalyzeCommand.run(arguments: [folder.path(), "--width", "200"]).output
  }

  private func report(recording: String) -> String {
    report(Repository.recorded.appending(path: "recordings/\(recording)"))
  }

  private func report(sample: String) -> String {
    report(Repository.samples.appending(path: sample))
  }

  private func tableRows(_ report: String) -> [Substring] {
    let lines = report.split(separator: "\n").drop { line in !line.contains("schema on") }
    return Array(lines.dropFirst().prefix(2))
  }

  @Test func nodesAreNamedWhileSomeDoNotAnswer() {
    let rows = tableRows(report(recording: "five-two-down@1.39.0"))
    #expect(rows.map { row in row.contains("all nodes") } == [false, false], "\(rows)")
  }

  @Test func nodesAreNotNamedWhenAllHaveACollection() {
    let rows = tableRows(report(sample: "naive-repair-lost-schema"))
    #expect(rows.map { row in row.contains("all nodes") } == [true, true], "\(rows)")
  }

  @Test func anEditThatMustWaitIsNotWordedAsAnInstruction() {
    let text = report(recording: "raft-join-differs-per-node@1.32.5")
    let beforeDiff = text.split(separator: "+ RAFT_JOIN").first ?? ""
    #expect(beforeDiff.contains("danger: Do not just") && beforeDiff.count < text.count)
    #expect(!text.contains("change this to"))
  }

  @Test func theDiffOfASplitLeavesOutWhatOnlyProtectsTheData() {
    let text = report(sample: "async-replication-disabled")
    #expect(text.contains("+ RAFT_JOIN") && text.contains("also raises timeouts"), "\(text)")
    #expect(!text.contains("stop_grace_period"), "\(text)")
  }

  @Test func anErrorIsNotQuotedAgainWithAnotherUUID() {
    let text = report(recording: "dimension-mismatch@1.32.5")
    #expect(text.ranges(of: "Validate vector index for").count == 1, "\(text)")
  }

  @Test func aPresentFaultIsNotAlsoCalledAnEarlierOne() {
    let text = report(recording: "addresses-swapped-ended@1.32.5")
    #expect(text.contains("swapped IP addresses") && !text.contains("earlier:"), "\(text)")
  }
}
