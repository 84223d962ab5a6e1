import Findings
import TestSupport
import Testing

struct ActivityTests {
  /// A request if it has a status, else an error line.
  private struct Entry {
    var second: Int?
    var kind: UInt64
    var status: Int?
    var seconds: Double?
  }

  private static func activity(_ entries: some Collection<Entry>) -> Activity {
    var activity = Activity()
    for (index, entry) in entries.enumerated() {
      let time = entry.second.map { Timestamp(nanoseconds: Int64($0) * 1_000_000_000) }
      activity.addRecord(source: "a.log", line: index + 1, time: time, level: nil)
      let place = Occurrence(record: index + 1, line: index + 1, time: time)
      if let time {
        activity.intervals.add(at: time, status: entry.status, seconds: entry.seconds, trouble: nil)
      }
      guard let status = entry.status else {
        activity.lines.add(.failure, .error, hash: entry.kind, at: place) { sample, _ in
          (sample.place, sample.excerpt) = (place, Excerpt(message: "kind \(entry.kind)"))
        }
        continue
      }
      activity.addRequest(
        status: status, seconds: entry.seconds, hash: entry.kind, segments: 1, at: place,
        route: { "GET /\(entry.kind)" },
        sample: { Evidence(source: "a.log", line: index + 1) })
    }
    return activity
  }

  /// More routes, statuses and bursts than an activity keeps.
  private static func overflowing(_ random: inout SeededGenerator, hasTimes: Bool, kinds: Int = 300)
    -> [Entry]
  {
    var second = 0
    return (0..<4000).map { _ in
      second += random.below(8) == 0 ? random.below(200) : 1
      let statuses = [200, 200, 200, 302, 404, 499, 500, 400 + random.below(30)]
      let kind = random.below(3) == 0 ? random.below(kinds) : random.below(3)
      return Entry(
        second: hasTimes ? second : nil, kind: UInt64(kind),
        status: random.below(3) == 0 ? nil : statuses[random.below(statuses.count)],
        seconds: random.below(5) == 0 ? nil : 40 / Double(1 + random.below(300)))
    }
  }

  /// In a full table, a part forgets the 404s that come before its first other response of a route.
  @Test(arguments: 0..<6, [true, false])
  func thePartsOfALogGiveWhatTheWholeDoes(seed: Int, isTableFull: Bool) {
    var random = SeededGenerator(seed: seed)
    var entries = Self.overflowing(&random, hasTimes: seed > 1, kinds: isTableFull ? 300 : 60)
    for index in entries.indices where isTableFull && entries[index].status == 404 {
      entries[index].kind += 1000
    }
    let cuts = [0] + (0..<3).map { _ in random.below(entries.count) }.sorted() + [entries.count]
    var merged = Activity()
    for (start, end) in zip(cuts, cuts.dropFirst()) {
      merged.append(Self.activity(entries[start..<end]), lines: start)
    }
    let isSame = merged == Self.activity(entries)
    #expect(isSame)
  }

  @Test(arguments: [0, 1500]) func aCountIsExactOrCalledPartial(cut: Int) {
    var random = SeededGenerator(seed: 7)
    let entries = Self.overflowing(&random, hasTimes: true, kinds: 2000)
    var activity = Self.activity(entries[..<cut])
    activity.append(Self.activity(entries[cut...]), lines: cut)
    #expect(activity.kinds.count(where: activity.lines.isCountPartial) == 64)
    for kind in activity.kinds {
      let number = UInt64(kind.text.dropFirst(5))
      let naive = entries.count { $0.status == nil && $0.kind == number }
      #expect(
        activity.lines.isCountPartial(kind)
          ? kind.bursts.count <= naive : kind.bursts.count == naive)
    }
  }

  @Test(arguments: 0..<4) func aPercentileIsWithinASixteenthOfTheTrueOne(seed: Int) throws {
    var random = SeededGenerator(seed: seed)
    let values = (0..<1000).map { _ in 500 / Double(1 + random.below(100_000)) }
    var durations = Durations()
    for value in values { durations.add(seconds: value) }
    for percent in [1, 50, 95, 100] {
      let exact = values.sorted()[percent * 10 - 1]
      #expect(abs(try #require(durations.percentile(percent)) - exact) <= exact / 16)
    }
  }

  @Test(arguments: [Double.nan, .infinity, -1, 1e300])
  func anAbsurdDurationIsBounded(seconds: Double) {
    #expect(Self.activity([Entry(second: 0, kind: 1, status: 200, seconds: seconds)]).isPlausible)
  }

  @Test func aSlowMinuteOutlastsAnyNumberOfStraySlowRequests() throws {
    let entries = (0..<10_000).map { second in
      let isSlow = (1000..<1060).contains(second) || second % 200 == 100 && second > 2000
      return Entry(second: second, kind: 1, status: 200, seconds: isSlow ? 5 : 0.02)
    }
    let timing = try #require(Self.activity(entries).routes.first?.timing)
    #expect(timing.longWork.map(\.limit) == [1, 2, 4])
    let largest = try #require(timing.longWork[2].bursts.kept.max { $0.count < $1.count })
    #expect(largest.count == 60 && largest.seconds == 64 && largest.spent?.mean == 5)
  }

  @Test func theFirstAndTheNewestKindsOutlastAFlood() {
    let kinds = Self.activity((0..<3000).map { Entry(kind: $0) }).kinds
    let wanted = (Array(0..<32) + (2968..<3000)).map { "kind \($0)" }
    #expect(kinds.count == 320 && Set(kinds.map(\.text)).isSuperset(of: wanted))
  }

  @Test func anOutageOutlastsAnyNumberOfStrayFailures() {
    let entries = (0..<50_000).map { second in
      let fails = (1000..<1060).contains(second) || second % 200 == 100 && second > 2000
      return Entry(second: second, kind: 1, status: fails ? 500 : 200)
    }
    let largest = Self.activity(entries).failures.kept.max { $0.count < $1.count }
    #expect(largest?.count == 60 && largest?.first.line == 1001 && largest?.seconds == 59)
  }

  @Test(arguments: [(0, 1), (5, 2)])
  func onlyWorkSeparatesTwoOutages(successes: Int, bursts: Int) {
    let between = (0..<successes).map { Entry(second: 100 + $0, kind: 1, status: 200) }
    let failures = [0, 3600].map { Entry(second: $0, kind: 1, status: 500) }
    #expect(Self.activity([failures[0]] + between + [failures[1]]).failures.kept.count == bursts)
  }
}
