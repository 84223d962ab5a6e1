/// The longest times in which a service finished no work.
package struct WorkGaps: Equatable, Sendable, Codable {
  /// The time between two pieces of work.
  package struct Gap: Equatable, Sendable, Codable {
    package var before: Occurrence
    package var after: Occurrence

    package init(before: Occurrence, after: Occurrence) {
      (self.before, self.after) = (before, after)
    }

    package var seconds: Double { after.seconds(since: before) ?? 0 }
    /// The number of other records in it.
    package var records: Int { after.record - before.record - 1 }

    /// The silent gaps of many nights must not push out one with the lines of a restart.
    fileprivate var weight: (Int, Double) { (min(records, 3), seconds) }
  }

  /// In the order of the log.
  package private(set) var kept: [Gap] = []
  private var first: Occurrence
  /// The last piece of work.
  package private(set) var last: Occurrence

  private static let minSeconds = 5.0
  private static let maxGaps = 32

  init(at place: Occurrence) { (first, last) = (place, place) }

  mutating func add(_ place: Occurrence) {
    keep(Gap(before: last, after: place))
    last = place
  }

  /// These gaps of a later part of the log, appended to those of the part that ends at `end`.
  func appended(to earlier: WorkGaps?, after end: Occurrence) -> WorkGaps {
    var result = earlier ?? WorkGaps(at: first.following(end))
    result.add(first.following(end))
    for gap in kept {
      result.keep(Gap(before: gap.before.following(end), after: gap.after.following(end)))
    }
    result.last = last.following(end)
    return result
  }

  private mutating func keep(_ gap: Gap) {
    guard gap.seconds >= Self.minSeconds else { return }
    if kept.count >= Self.maxGaps {
      var lightest = (index: 0, weight: kept[0].weight)
      for index in kept.indices {
        if case let weight = kept[index].weight, weight < lightest.weight {
          lightest = (index, weight)
        }
      }
      guard gap.weight >= lightest.weight else { return }
      kept.remove(at: lightest.index)
    }
    kept.append(gap)
  }

  var isPlausible: Bool {
    kept.count <= Self.maxGaps
      && ([first, last] + kept.map(\.before) + kept.map(\.after)).allSatisfy(\.isPlausible)
  }
}
