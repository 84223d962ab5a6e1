import Foundation
import Testing

@testable import Findings

/// Parts and histories of release 0.2 have `notFound` in the place of `refusals`.
struct RouteUsageTests {
  private struct Stored: Encodable {
    var notFound = Bursts()
    var lastNotFound: Evidence?
  }

  private func opened(_ stored: Stored) throws -> RouteUsage {
    try JSONDecoder().decode(RouteUsage.self, from: JSONEncoder().encode(stored))
  }

  @Test func storedRunsOfNotFoundOpenAsRefusals() throws {
    var stored = Stored(lastNotFound: Evidence(source: "a.log", line: 3))
    for line in 1...3 {
      stored.notFound.add(
        Occurrence(record: line, line: line, time: nil), pause: .success, limit: 8)
    }
    let expected = RefusalRuns(status: 404, runs: stored.notFound, lastLine: stored.lastNotFound)
    #expect(try opened(stored).refusals == [expected])
  }

  @Test func aRouteThatWasAlwaysFoundHasNoRefusals() throws {
    #expect(try opened(Stored()).refusals.isEmpty)
  }
}
