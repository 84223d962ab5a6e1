@testable import Monitoring
import Foundation
import Testing

/// The message at the end of an incident, with a settle time of 30 seconds.
struct RecoveryTests {
  /// Each phase gives its seconds and the state of api and db: `well`, `unsure` or a cause.
  private func recoveries(_ phases: [(Int, String, String)]) -> [String] {
    var (tracker, now, texts) = (IncidentTracker(settleTime: 30), 0.0, [String]())
    for (seconds, api, db) in phases {
      var condition = StackCondition()
      condition.services = ["api": api, "db": db].mapValues { state in
        var service = StackCondition.Service(project: "shop", isWell: state == "well")
        if !["well", "unsure"].contains(state) {
          service.trouble = .init(cause: state, message: state, summary: state)
        }
        return service
      }
      for _ in 0..<seconds {
        now += 1
        for case .recovery(let recovery) in tracker.take(condition, at: now) {
          texts.append(NotificationText(host: "box").recovery(recovery, in: condition))
        }
      }
    }
    return texts
  }

  @Test func servicesThatRecoverOneAfterTheOtherAreOneMessage() {
    let texts = recoveries([(200, "a", "b"), (150, "unsure", "well"), (900, "well", "well")])
    let text = "api and db are well again\nended: a\nended: b\nlasted: about 3 min"
    #expect(texts == ["RECOVERED  shop on box: " + text])
  }

  @Test func aServiceThatStaysUnsureDoesNotHoldItBackForEver() {
    #expect(recoveries([(200, "a", "b"), (900, "unsure", "well")]).count == 1)
  }

  @Test func aFaultThatHasNoMessageYetIsNamed() {
    let texts = recoveries([(60, "a", "well"), (50, "well", "well"), (20, "well", "b")])
    #expect(texts.first?.contains("api is well again; still failing: db\n") == true)
  }

  @Test(arguments: [("b", 2), ("a", 1)])
  func onlyARelapseDelaysTheNextRecovery(cause: String, count: Int) {
    let phases = [(60, "a"), (300, "well"), (60, cause), (70, "well")]
    #expect(recoveries(phases.map { ($0, $1, "well") }).count == count)
  }

  @Test func theStateOfAnEarlierReleaseIsRead() throws {
    let data = Data(#"{"announced":{"api":["a"]},"unsent":[]}"#.utf8)
    #expect(try JSONDecoder().decode(NotifierState.self, from: data).announced == ["api": ["a"]])
  }
}
