import Findings
import TestSupport
import Testing

@testable import Health

/// Crash loops of all speeds, cut at every second.
struct CrashLoopTests {
  /// `api` crashes some times and then works; `web` fails whenever `api` does not serve.
  private struct Loop {
    let runs: [(start: Double, end: Double)]
    let repair: Double
    /// The seconds from a start to the ready line.
    let startup: Double
    let getsReadyBeforeCrash: Bool
    let retries: Bool

    init(seed: Int) {
      var random = SeededGenerator(seed: seed)
      let length = Double([1, 2, 5, 12, 30, 50][seed % 6])
      (getsReadyBeforeCrash, retries) = (random.below(3) == 0, random.below(2) == 0)
      startup = length * 0.6
      var (runs, start) = ([(start: Double, end: Double)](), 0.0)
      for index in 0...random.below(5) {
        let end = start + length * (1 + Double(random.below(20)) / 100)
        runs.append((start, end))
        start = end + 0.1 * Double(1 << (2 * index))
      }
      (self.runs, repair) = (runs, start)
    }

    func health(at now: Double) -> StackHealth {
      let ended = runs.filter { $0.end <= now }
      let starts = (runs.map(\.start) + [repair]).filter { $0 <= now }
      var api = MadeTimeline.container("api", starts.count > ended.count ? .running : .restarting) {
        $0.runs = starts.enumerated().map { index, start in
          let end = index < ended.count ? MadeTimeline.time(ended[index].end) : nil
          return .init(start: MadeTimeline.time(start), end: end, exitCode: end.map { _ in 1 })
        }
        ($0.started, $0.finished) = ($0.runs.last?.start, $0.crashes.last?.end)
        $0.restarts = starts.count - 1
      }
      func past(_ seconds: [Double]) -> [Double] { seconds.filter { $0 <= now } }
      let readies = (getsReadyBeforeCrash ? runs.map(\.start) : []) + [repair]
      api = api.logs(.work, at: starts.map { $0 + 0.01 })
        .logs(.ready, at: past(readies.map { $0 + startup }))
        .logs(.fatal, at: past(runs.map { $0.end - 0.05 }))
      let attempts = runs.flatMap { stride(from: $0.start + 0.2, to: $0.end - 0.1, by: 3) }
      if retries { api = api.logs(.error, at: past(attempts)) }
      let seconds = Array(stride(from: 0.5, through: now, by: 1))
      let web = MadeTimeline.running("web").logs(.ready, at: [0])
        .logs(.refused(by: "api"), at: seconds.filter { $0 < repair + startup })
        .logs(.success, at: seconds.filter { $0 >= repair + startup })
      return MadeTimeline.health([api, web], at: now)
    }
  }

  @Test(arguments: Sweep.of(0..<36, few: 7))
  func rootAndCauseStayUntilTheRepair(seed: Int) {
    let loop = Loop(seed: seed)
    for now in stride(from: loop.runs[0].end, to: loop.repair + loop.startup, by: 1) {
      let health = loop.health(at: now)
      #expect(health.incidents.map(\.root) == ["api"], "at \(now)")
      #expect(health.services["api"]?.status.rule == "crash-loop", "at \(now)")
      #expect(health.services["api"]?.symptoms.allSatisfy { $0.status == .current } == true)
    }
  }

  @Test(arguments: Sweep.of(0..<36, few: 5))
  func itRecoversOnce(seed: Int) {
    let loop = Loop(seed: seed)
    let isBroken = stride(from: loop.runs[0].end, to: loop.repair + 110, by: 1).map {
      !loop.health(at: $0).incidents.isEmpty
    }
    #expect(zip(isBroken, isBroken.dropFirst()).count(where: !=) == 1)
  }
}
