/// Keeps the first error of each burst, so that a period is never told with the values of another.
extension ErrorGroup {
  /// One error of a group with its own values, such as an address or a count.
  package struct Instance: Equatable, Sendable, Codable {
    package var message: String
    /// The line that states it.
    package var line: Evidence
  }

  /// The first error of the group and of each later burst, in the order of the log.
  package var instances: [Instance] {
    [Instance(message: error.message, line: sample)] + (laterInstances ?? [])
  }

  /// The first error of the burst in which a record lies; nil where it was not kept.
  package func instance(at place: Occurrence) -> Instance? {
    let burst = bursts.kept.first { burst in
      (burst.first.record...max(burst.first.record, burst.last.record)).contains(place.record)
    }
    guard let start = burst?.first.time else { return nil }
    return instances.first { instance in instance.line.time == start }
  }

  /// Keeps those of some further errors with which a kept burst begins.
  ///
  /// A log without times has no periods, and the message of a folded family has no values.
  mutating func keep(_ more: @autoclosure () -> [Instance]) {
    guard bursts.kept.count > 1, !key.isWarning, key.folded != key else { return }
    var starts = Set(bursts.kept.dropFirst().compactMap(\.first.time))
    guard !starts.isEmpty else { return }
    laterInstances = ((laterInstances ?? []) + more()).filter { instance in
      instance.line.time.flatMap { time in starts.remove(time) } != nil
    }
  }
}
