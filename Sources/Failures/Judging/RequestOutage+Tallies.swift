package import Findings

extension RequestOutage {
  /// Seconds before the last failed request in which others belong to the same outage.
  private static let longest = 600.0
  /// The requests must succeed for this many of the usual pauses between two failures, within bounds.
  private static let pauses = 4.0
  private static let peace = 10.0...120.0

  /// The last outage of a stack, if every kind of request that failed in it has succeeded since.
  ///
  /// The success of other requests, such as a health check's, shows nothing.
  package init?(endedIn tallies: some Sequence<FailureTally>) {
    let logs = tallies.map(\.requests).filter { $0.failures > 0 }
    guard let end = logs.compactMap({ $0.failed.newest.first?.time }).max(),
      let start = logs.compactMap(\.firstFailure).min()
    else { return nil }
    func sinceEnd(_ time: Int64) -> Double { (Double(time) - Double(end)) / 1e9 }
    var worksFor = 0.0
    for log in logs {
      let served = Dictionary(uniqueKeysWithValues: log.served.newest)
      for (kind, time) in log.failed.newest where -sinceEnd(time) <= Self.longest {
        guard let success = served[kind], success > end else { return nil }
        worksFor = max(worksFor, sinceEnd(success))
      }
    }
    let pause = -sinceEnd(start) / Double(logs.map(\.failures).max() ?? 1)
    guard worksFor >= min(max(Self.pauses * pause, Self.peace.lowerBound), Self.peace.upperBound)
    else { return nil }
    let first = -sinceEnd(start) > Self.longest ? end &- Int64(Self.longest * 1e9) : start
    self.init(first: Timestamp(nanoseconds: first), last: Timestamp(nanoseconds: end))
  }
}
