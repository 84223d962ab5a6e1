@testable import Monitoring
import Testing

struct HeadlineHoldTests {
  private static let shown = HeadlineHold.Answer(
    subject: ["faulty", "worker"], causes: ["a"], knowledge: 1)

  private func admits(root: String = "worker", knowledge: Int, after seconds: Int = 0) -> Bool {
    let next = HeadlineHold.Answer(subject: ["faulty", root], causes: ["b"], knowledge: knowledge)
    let start = ContinuousClock.now
    var hold = HeadlineHold()
    hold.show(Self.shown)
    _ = hold.admits(next, at: start)
    return hold.admits(next, at: start + .seconds(seconds))
  }

  @Test(arguments: [(0, false), (1, false), (2, true)])
  func onlyMoreKnowledgeReplacesAHeadlineAtOnce(knowledge: Int, replaces: Bool) {
    #expect(admits(knowledge: knowledge) == replaces)
  }

  @Test func anotherIncidentIsNotHeldBack() { #expect(admits(root: "db", knowledge: 0)) }

  @Test(arguments: [(10, false), (40, true)])
  func aCauseThatLastsReplacesTheHeadline(seconds: Int, replaces: Bool) {
    #expect(admits(knowledge: 1, after: seconds) == replaces)
  }
}
