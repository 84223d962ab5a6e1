import Findings
import Foundation
import Testing

@Suite struct TroubleHistogramTests {
  private static func histogram(_ seconds: some Sequence<Int>) -> TroubleHistogram {
    var histogram = TroubleHistogram()
    for second in seconds {
      histogram.add(
        second.isMultiple(of: 3) ? .error : .warning,
        at: Timestamp(nanoseconds: Int64(second) * 1_000_000_000))
    }
    return histogram
  }

  /// Some hours, a pause of a month, and a clock that was not set yet.
  private static let parts = [
    Array(stride(from: 1_790_000_000, to: 1_790_009_000, by: 7)),
    Array(stride(from: 1_792_700_000, to: 1_792_700_100, by: 1)), [-5, 0, 12],
  ]

  @Test(arguments: [[0, 1, 2], [2, 1, 0], [1, 2, 0]])
  func partsInAnyOrderGiveWhatTheWholeDoes(order: [Int]) {
    let merged = order.map { Self.histogram(Self.parts[$0]) }
      .reduce(TroubleHistogram()) { $0.merged(with: $1) }
    #expect(merged == Self.histogram(Self.parts.joined()))
  }

  @Test func nothingIsLostInLongerBars() {
    let all = Self.parts.joined()
    let histogram = Self.histogram(all)
    #expect(histogram.bars.count <= 128)
    #expect(histogram.errors == all.count { $0.isMultiple(of: 3) })
    #expect(histogram.warnings == all.count { !$0.isMultiple(of: 3) })
  }

  @Test func whatIsWrittenIsRead() throws {
    let histogram = Self.histogram(Self.parts.joined())
    let json = try JSONEncoder().encode(histogram)
    #expect(try JSONDecoder().decode(TroubleHistogram.self, from: json) == histogram)
  }

  @Test(
    arguments: [
      #"{"length":7,"bars":[]}"#, #"{"length":1,"bars":[1,2]}"#,
      #"{"length":1,"bars":[9223372036854775807,1,1]}"#,
    ])
  func rejectsInvalidHistograms(json: String) {
    #expect(throws: DecodingError.self) {
      try JSONDecoder().decode(TroubleHistogram.self, from: Data(json.utf8))
    }
  }
}
