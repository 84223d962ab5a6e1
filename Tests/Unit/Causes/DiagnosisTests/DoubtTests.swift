import Findings
import Testing

@testable import Diagnosis

/// What a doubt makes of the verdict.
struct DoubtTests {
  private static func stack(_ verdict: Assessment.Verdict, _ doubts: [Doubt]) -> Assessment {
    Assessment(
      judgement: Judgement(verdict, "As judged.", isFaultSeen: verdict == .faulty), doubts: doubts)
  }

  @Test(arguments: [
    (Assessment.Verdict.healthy, Assessment.Verdict.unknown), (.recovered, .unknown),
    (.faulty, .faulty),
  ])
  func aDoubtRulesOutOnlyAGoodVerdict(judged: Assessment.Verdict, verdict: Assessment.Verdict) {
    #expect(Self.stack(judged, [.filter(showing: [])]).verdict == verdict)
  }

  @Test(arguments: [false, true])
  func anOpenErrorAloneIsNoReasonToWait(isDamaged: Bool) throws {
    let service = ServiceStatus(
      name: "api", state: .healthy, reason: "runs, but logged an error", since: nil,
      rule: ServiceStatus.Basis.loggedErrors.rawValue, dependsOn: [], notes: [])
    let doubt = try #require(Doubt.openErrors(of: [service]))
    let stack = Self.stack(.healthy, [doubt] + (isDamaged ? [.damagedInput] : []))
    #expect(stack.verdict == .unknown && stack.isWorking != isDamaged)
  }

  @Test func theOrderInWhichDoubtsAriseDoesNotMatter() {
    let doubts: [Doubt] = [.damagedInput, .unverifiedRepair("Nothing was requested.")]
    for order in [doubts, doubts.reversed()] {
      #expect(Self.stack(.healthy, order).summary.hasPrefix("The last repair has not been"))
    }
  }

  @Test(arguments: [(Assessment.Verdict.healthy, false), (.unknown, true)])
  func damagedInputKeepsTheReasonOfAnUnknownStack(judged: Assessment.Verdict, isKept: Bool) {
    #expect((Self.stack(judged, [.damagedInput]).summary == "As judged.") == isKept)
  }
}
