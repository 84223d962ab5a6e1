@testable import Collecting
import Foundation
import Testing

struct EarlierGoodStateTests {
  /// One ordinary kind with the hash 7, in the two tables that an activity had.
  private static let text = """
    {"activity":{"answered":0,"failures":{"count":0,"kept":[]},"hasReplicas":false,
    "intervals":{"bars":[],"length":1,"traffic":[]},"lastRequests":{"hasGaps":false,"requests":[]},
    "routeTable":{"keys":[],"values":[]},"troubleKinds":{"keys":[],"values":[]},
    "otherKinds":{"keys":[1217727718128393],"values":[{"isHarmless":false,"role":4,"source":"",
    "text":"","bursts":{"count":2,"kept":[{"count":2,
    "first":{"line":0,"record":0,"successes":0,"time":{"nanoseconds":1}},
    "last":{"line":0,"record":0,"successes":0,"time":{"nanoseconds":2}}}]}}]}},"servedPaths":[]}
    """

  @Test func itsKindsOfLinesAreKept() throws {
    let opened = try JSONDecoder().decode(UsualActivity.self, from: Data(Self.text.utf8))
    let stored = try JSONDecoder().decode(UsualActivity.self, from: JSONEncoder().encode(opened))
    #expect(stored.isWork(7) && !stored.hasLogged(8))
  }
}
