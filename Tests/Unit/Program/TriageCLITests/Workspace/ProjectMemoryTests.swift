@testable import Collecting
import Analysis
import ComposeFile
import Failures
import Findings
import Foundation
import Health
import Intake
import ReportModel
import TestSupport
import Testing

/// The parts of remembering that need no engine.
struct ProjectMemoryTests {
  private func time(_ second: Int) -> Timestamp {
    Timestamp(nanoseconds: Int64(1_700_000_000 + second) * 1_000_000_000)
  }

  private func log(_ text: String, at seconds: some Sequence<Int>) -> [TailLine] {
    RecentLog(seconds.flatMap { Array("\(time($0)) \(text)\n".utf8) }).lines
  }

  private func history(of lines: [TailLine]) -> WorkHistory {
    RecentLog(lines.flatMap { line in "\(line.time) \(line.text)\n".utf8 }).history
  }

  private func state(_ identity: UInt64, _ log: [TailLine] = []) -> GoodState {
    GoodState(
      identity: identity, files: [:], container: "", image: "", imageID: "", imageContent: "",
      mounts: [], behaviour: UsualActivity(log, now: time(20)), firstSeen: time(20),
      lastSeen: time(20),
      isProven: identity == 0)
  }

  private func departure(from before: [TailLine], to after: [TailLine]) -> String? {
    Deviations(
      service: "api", good: state(0, before), log: after, history: history(of: after), changes: [],
      changed: time(100),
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
    ("done, failed=0", false), ("DEBUG lookup failed", false), ("ERROR no debug port", true),
  ])
  func onlyANewKindOfComplaintCounts(line: String, counts: Bool) {
    let found = departure(from: log("Mon login failed", at: [5]), to: log(line, at: 140..<160))
    #expect((found != nil) == counts)
  }

  private func requests(_ path: String, _ status: Int, at seconds: Range<Int>) -> [TailLine] {
    log("10.0.0.1 - - \"GET \(path) HTTP/1.1\" \(status) 15", at: seconds)
  }

  private func hasSucceeded(_ lines: [TailLine], hasCrashed: Bool = false) -> Bool? {
    let good = UsualActivity(
      requests("/a", 200, at: 0..<2) + log("sent", at: 2..<20), now: time(20))
    return FailingWork(
      log: lines, history: history(of: lines), good: good, hasCrashed: hasCrashed, banner: nil,
      now: time(160)
    )
    .hasSucceeded(since: time(100))
  }

  @Test(arguments: [("/a", 100..<110, true), ("/b", 100..<110, false), ("/a", 90..<101, false)])
  func onlyTheFailingRequestClearsAChange(path: String, seconds: Range<Int>, clears: Bool) {
    let lines = requests(path, 200, at: seconds) + requests("/a", 500, at: 120..<130)
    #expect(hasSucceeded(lines) == clears)
  }

  @Test(arguments: [("sent", true), ("loading", false)])
  func onlyKnownWorkBeforeACrashClearsAChange(line: String, clears: Bool) {
    #expect(hasSucceeded(log(line, at: 100..<110), hasCrashed: true) == clears)
  }

  @Test(arguments: [(105, true), (400, false)])
  func onlyLinesFromTheTimeOfAChangeShowThatItNeverWorked(first: Int, reachesBack: Bool) {
    let lines = requests("/a", 500, at: first..<first + 10)
    let work = FailingWork(
      log: lines, history: history(of: lines), good: UsualActivity([], now: time(20)),
      hasCrashed: false, banner: nil, now: time(first + 10))
    #expect(work.reachesBack(to: time(100)) == reachesBack)
  }

  @Test func theSuccessesOfARouteThatFailsInPartClearNoChange() {
    let lines = (100..<150).flatMap { second in
      requests("/a", second % 6 == 5 ? 500 : 200, at: second..<second + 1)
    }
    #expect(hasSucceeded(lines) == false)
  }

  @Test(arguments: ["/a", "/visits/17/scan"], [201, 403])
  func onlyARequestThatIsNoLongerServedIsADeviation(path: String, status: Int) {
    let before = requests(path, 201, at: 0..<20)
    let found = departure(from: before, to: requests(path, status, at: 100..<160))
    #expect((found != nil) == (status == 403))
  }

  @Test func aRoutineRefusalIsNotTheFailingWork() {
    let routine = requests("/b", 200, at: 100..<110) + requests("/b", 409, at: 110..<111)
    #expect(hasSucceeded(routine + requests("/a", 500, at: 120..<130)) == false)
  }

  @Test func workThatGoesOnIsNotTheFailingWork() {
    let lines =
      log("sent", at: 100..<120) + log("upload failed", at: [120]) + log("sent", at: [121])
    #expect(hasSucceeded(lines) == nil)
  }

  @Test(
    arguments: [
      ("rate_limit 5", true, 429, 200, true), ("rate_limit 5", true, 429, 429, false),
      ("rate_limit 5", true, 500, 200, false), ("colour red", true, 429, 200, false),
      ("route '/a'", false, 404, 200, true), ("route '/c'", false, 404, 200, false),
    ] as [(String, Bool, Int, Int, Bool)])
  func aChangeAnnouncesOnlyItsOwnRefusals(
    text: String, isAdded: Bool, status: Int, others: Int, isAnnounced: Bool
  ) {
    var shown = RecentChange(service: "api", kind: .file, name: "a.conf", time: time(100))
    shown.lines = [.init(number: 1, isAdded: isAdded, text: text)]
    let lines = requests("/a", status, at: 100..<105) + requests("/b", others, at: 105..<110)
    let found = ExpectedRejections(of: .init(shown, effective: time(100)), in: lines)
    #expect((found != nil) == isAnnounced)
  }

  @Test(arguments: [
    ("DB_NAME: a", "DB_NAME: b", true), ("datadir=/a", "", true), ("TITLE: a", "TITLE: b", false),
    ("URL=postgres://u@db/a", "URL=postgres://u@db/b", true),
    ("URL=postgres://u@db:1/a", "URL=postgres://v@db:2/a?ssl=on", false),
  ])
  func otherDataIsRecognised(former: String, present: String, isOther: Bool) {
    #expect(ChangedText(former: former, present: present).pointsToOtherData == isOther)
  }

  @Test func aStateOfAnEarlierReleaseOpens() throws {
    let text = #"{"lines":[1],"served":[2],"refused":[]}"#
    let usual = try JSONDecoder().decode(UsualActivity.self, from: Data(text.utf8))
    #expect(usual.hasLogged(1) && usual.hasServed(2) && !usual.hasServed(1) && !usual.isWork(1))
  }

  @Test(arguments: [([15], false), ([15, 18], true)])
  func aSecondLookMakesNoWorkOfOneLine(seconds: [Int], isWork: Bool) throws {
    let lines = log("starting", at: [0]) + log("sent", at: seconds)
    var usual = UsualActivity(lines, now: time(20))
    usual.add(try JSONDecoder().decode(UsualActivity.self, from: JSONEncoder().encode(usual)))
    #expect(usual.isWork(lines[1].kind) == isWork)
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
