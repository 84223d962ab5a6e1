import Findings
import Testing

@testable import Health

/// The faults of containers that are gone are listed once each.
struct EarlierFaultTests {
  private static let server = MadeTimeline.running().logs(.ready, at: [0])

  private func fault(_ service: MadeTimeline, seen: Double) throws -> StackHealth.EarlierFault {
    try #require(StackHealth.EarlierFault(of: service.made, seen: MadeTimeline.time(seen)))
  }

  @Test(arguments: [(100, [160]), (140, [130, 160])] as [(Double, [Double])])
  func aLongerLogGivesTheEndOfTheSameFaultOnly(start: Double, ends: [Double]) throws {
    let part = Self.server.logs(.error, every: 1, 100...130)
    let whole = Self.server.logs(.error, every: 1, start...160).logs(.work, every: 1, 161...200)
    var health = StackHealth()
    health.add([try fault(part, seen: 131), try fault(whole, seen: 200)])
    #expect(health.past.map(\.until) == ends.map(MadeTimeline.time))
  }
}
