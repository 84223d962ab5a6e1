import Testing

@testable import Findings

struct DeletedPartTests {
  private static func time(_ second: Int) -> Timestamp {
    Timestamp(nanoseconds: Int64(second) * 1_000_000_000)
  }

  @Test(arguments: [(20, "at 20"), (4000, nil)])
  func aPartKeepsTheLatestSampleOnlyIfItIsItsOwn(second: Int, expected: String?) throws {
    var activity = Activity()
    for (index, moment) in [10, second, 5000].enumerated() {
      let place = Occurrence(record: index + 1, line: index + 1, time: Self.time(moment))
      activity.addRecord(source: "a.log", line: place.line, time: place.time, level: nil)
      guard moment < 5000 else { continue }
      activity.lines.add(.failure, .error, hash: 1, at: place) { sample, _ in
        (sample.place, sample.excerpt) = (place, Excerpt(message: "at \(moment)"))
      }
    }
    let kind = try #require(activity.part(before: Self.time(3000))?.kinds.first)
    #expect(kind.latest?.excerpt.words.message == expected)
  }
}
