import Findings
import Foundation
import Testing

struct IntervalCountsTests {
  private static func counts(_ seconds: some Sequence<Int>) -> IntervalCounts {
    var counts = IntervalCounts()
    for second in seconds {
      counts.add(
        at: Timestamp(nanoseconds: Int64(second) * 1_000_000_000),
        status: second.isMultiple(of: 5) ? 500 : 200,
        trouble: second.isMultiple(of: 3) ? .error : .warning)
    }
    return counts
  }

  /// Some hours, a pause of a month, and a clock that was not set yet.
  private static let parts = [
    Array(stride(from: 1_790_000_000, to: 1_790_009_000, by: 7)),
    Array(stride(from: 1_792_700_000, to: 1_792_700_100, by: 1)), [-5, 0, 12],
  ]

  @Test(arguments: [[0, 1, 2], [2, 1, 0], [1, 2, 0]])
  func partsInAnyOrderGiveWhatTheWholeDoes(order: [Int]) {
    var merged = IntervalCounts()
    for index in order { merged.merge(Self.counts(Self.parts[index])) }
    #expect(merged == Self.counts(Self.parts.joined()))
  }

  @Test func nothingIsLostInLongerIntervals() {
    let all = Self.parts.joined()
    let counts = Self.counts(all)
    #expect(counts.all.count <= 400)
    #expect(counts.sum().errors == all.count { $0.isMultiple(of: 3) })
    #expect(counts.sum().failed == all.count { $0.isMultiple(of: 5) })
    #expect(counts.sum().requests == all.count)
  }

  @Test func whatIsWrittenIsRead() throws {
    let counts = Self.counts(Self.parts.joined())
    let json = try JSONEncoder().encode(counts)
    #expect(try JSONDecoder().decode(IntervalCounts.self, from: json) == counts)
  }

  @Test func theBarsOfAnEarlierReleaseAreRead() throws {
    let stored = Data(#"{"length":5,"bars":[7,2,3]}"#.utf8)
    let sum = try JSONDecoder().decode(IntervalCounts.self, from: stored).sum()
    #expect((sum.warnings, sum.errors, sum.requests) == (2, 3, 0))
  }

  @Test(
    arguments: [
      #"{"length":7,"bars":[]}"#, #"{"length":1,"bars":[1,2]}"#,
      #"{"length":1,"bars":[9223372036854775807,1,1]}"#,
      #"{"length":1,"bars":[1,1,1],"traffic":[1]}"#,
    ])
  func invalidCountsAreRejected(json: String) {
    #expect(throws: DecodingError.self) {
      try JSONDecoder().decode(IntervalCounts.self, from: Data(json.utf8))
    }
  }
}
