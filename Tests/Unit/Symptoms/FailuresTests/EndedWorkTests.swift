import Failures
import Findings
import Testing

struct EndedWorkTests {
  private static func time(_ second: Int) -> Timestamp {
    Timestamp(nanoseconds: Int64(1_800_000_000 + second) * 1_000_000_000)
  }

  private static func log(_ line: (Int) -> String?) -> StampedLog {
    let lines = (0..<600).compactMap { second in line(second).map { "\(time(second)) \($0)\n" } }
    return StampedLog(Array(lines.joined().utf8))
  }

  /// A worker that logged every fourth second, for 100 seconds.
  private static func work(started: Int = 0, now: Int = 600) -> EndedWork? {
    let worker = log { $0 < 100 && $0 % 4 == 0 ? "resized picture \($0)" : nil }
    return EndedWork(worker, started: time(started), now: time(now))
  }

  @Test(arguments: [(600, 125), (100, 0)])
  func onlyTheInputThatItAnsweredCounts(uploadsUntil: Int, unanswered: Int) {
    let web = Self.log { second in
      if second % 4 == 1 { return "GET /gallery 200" }
      return second % 4 == 0 && second < uploadsUntil ? "POST /pictures 201" : nil
    }
    #expect(Self.work()?.unansweredInput(in: web).count == unanswered)
  }

  @Test func busierTrafficIsNotItsInput() {
    #expect(Self.work()?.unansweredInput(in: Self.log { _ in "GET /health 200" }).count == 0)
  }

  @Test func aShortPauseIsNoSilence() { #expect(Self.work(now: 120) == nil) }

  @Test func anEarlierRunMayHaveLoggedMore() { #expect(Self.work(started: 101) == nil) }
}
