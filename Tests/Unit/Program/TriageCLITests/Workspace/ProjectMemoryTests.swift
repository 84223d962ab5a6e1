@testable import Collecting
import Analysis
import ComposeFile
import Findings
import TestSupport
import Testing

/// The parts of remembering that need no engine.
@Suite struct ProjectMemoryTests {
  private func time(_ second: Int) -> Timestamp {
    Timestamp(nanoseconds: Int64(1_700_000_000 + second) * 1_000_000_000)
  }

  private func log(_ text: String, at seconds: some Sequence<Int>) -> [TailLine] {
    TailLine.all(in: seconds.flatMap { Array("\(time($0)) \(text)\n".utf8) })
  }

  private func state(_ identity: UInt64, _ log: [TailLine] = []) -> GoodState {
    GoodState(
      identity: identity, files: [:], container: "", image: "", imageID: "", imageContent: "",
      mounts: [], behaviour: Behaviour(log, now: time(20)), firstSeen: time(20), lastSeen: time(20),
      isProven: identity == 0)
  }

  private func departure(from before: [TailLine], to after: [TailLine]) -> String? {
    Departures(
      service: "api", good: state(0, before), log: after, changes: [], changed: time(100),
      settled: time(100), now: time(160)
    ).first?.phrase
  }

  @Test func theProvenStateOutlastsManyUnprovenOnes() {
    var memory = ProjectMemory(project: "shop", folder: "/shop")
    for identity in 0..<UInt64(9) { memory.add(state(identity), of: "api") }
    #expect(memory.services["api"]?.map(\.identity) == [0, 7, 8])
  }

  @Test func onlyRegularWorkIsMissed() {
    #expect(departure(from: log("polled", at: 0..<20), to: [])?.hasPrefix("no longer logs") == true)
    #expect(departure(from: log("polled", at: [0, 1, 7, 19]), to: []) == nil)
    #expect(departure(from: log("polled", at: 0..<20), to: log("polled", at: 100..<160)) == nil)
  }

  @Test(arguments: [
    ("Tue upload rejected", true), ("key doesn't fit", true), ("Tue login failed", false),
    ("done, failed=0", false),
  ])
  func onlyANewKindOfComplaintCounts(line: String, counts: Bool) {
    let found = departure(from: log("Mon login failed", at: [5]), to: log(line, at: 140..<160))
    #expect((found != nil) == counts)
  }

  @Test(arguments: 0..<40)
  func takingAllHunksBackGivesTheOldBytes(seed: Int) throws {
    var dice = SeededGenerator(seed: seed)
    func text() -> String {
      (0..<dice.below(12)).map { _ in "ä\(dice.below(5))" + ["\n", "\n", "\r\n", ""][dice.below(4)]
      }.joined()
    }
    let (old, new, folder) = (text(), text(), try TemporaryFolder())
    try folder.write("a.conf", new)
    let comparison = FileComparison(ComposeProject { _ in nil }, ProjectFolder(folder.path))
    let hunks = withExtendedLifetime(folder) {
      comparison.hunks(of: "a.conf", since: old, isSettings: false)
    }
    var bytes: [UInt8]? = Array(new.utf8)
    for hunk in try #require(hunks).reversed() { bytes = bytes.flatMap(hunk.undo.applied) }
    #expect(bytes == Array(old.utf8))
  }
}
