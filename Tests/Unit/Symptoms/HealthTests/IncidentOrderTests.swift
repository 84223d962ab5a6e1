import Findings
import Testing

@testable import Health

struct IncidentOrderTests {
  @Test(arguments: [(20.0, ["wiki", "api"]), (30.0, ["api", "wiki"])])
  func aRouteThatHasFailedForOverADayRanksBelowANewFault(hours: Double, roots: [String]) {
    let now = hours * 3600
    let wiki = MadeTimeline.running("wiki").fails(100...130, .ongoing)
      .logs(.request(status: 200, route: "GET /"), every: 1, 100...130)
      .needs("db").logs(.requests(.failedRequests), every: 1, now - 30...now)
    let api = MadeTimeline.running().logs(.ready, at: [0]).logs(.error, every: 1, now - 30...now)
    let health = MadeTimeline.health([wiki, api], at: now).including([])
    #expect(health.incidents.map(\.root) == roots)
  }
}
