import Findings
import Testing

@testable import Health

struct AbsentNodeTests {
  @Test(arguments: [(["c"], "c"), (["b", "c"], "a"), ([], "a")])
  func aNodesErrorsBelongToTheOnlyPeerThatRestarted(restarted: [String], root: String) {
    let nodes = ["a", "b", "c"].map { name in
      MadeTimeline.running(name, since: restarted.contains(name) ? 130 : 0)
        .with { node in node.cluster = "raft" }.made
    }
    let ends = [100.0, 130].map { second in
      Occurrence(record: 1, line: 1, time: MadeTimeline.time(second))
    }
    var outage = Outage(
      front: "a", failures: Burst(first: ends[0], last: ends[1], count: 30), measure: .errorLines)
    outage.status = .over
    let period = OutageOnset(outage, among: [], nodes) { _, _, _ in nil }
    #expect((period.absentNode ?? outage.front) == root)
  }
}
