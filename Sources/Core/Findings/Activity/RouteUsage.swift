/// Which clients and paths one route has served, and its refusals among those successes.
package struct RouteUsage: Equatable, Sendable, Codable {
  package private(set) var served: RequestSpread?
  /// The same since its last server error.
  package private(set) var servedSinceFailure: RequestSpread?
  /// Sorted by status.
  package private(set) var refusals: [RefusalRuns] = []

  private static let maxStatuses = 8
  /// More paths share too many bits of a spread to be told apart.
  private static let maxRecurringPaths = 16
  private static let minRequestsPerPath = 3

  mutating func add(_ outcome: WorkOutcome, _ spread: RequestSpread?) {
    if outcome == .failed { noteFailure() }
    guard outcome == .done else { return }
    served = served?.adding(spread) ?? spread
    servedSinceFailure = servedSinceFailure?.adding(spread) ?? spread
  }

  private mutating func noteFailure() {
    servedSinceFailure = nil
    for index in refusals.indices { refusals[index].noteFailure() }
  }

  /// Changes the refusals of a status; where there are too many statuses, the highest is dropped.
  mutating func updateRefusals(of status: Int, _ change: (inout RefusalRuns) -> Void) {
    let index = refusals.firstIndex { known in known.status >= status } ?? refusals.count
    if index == refusals.count || refusals[index].status != status {
      refusals.insert(RefusalRuns(status: status), at: index)
    }
    change(&refusals[index])
    if refusals.count > Self.maxStatuses { refusals.removeLast() }
  }

  /// Appends the usage in a later part of the log; `hasFailed` says which parts have a server error.
  mutating func append(
    _ later: RouteUsage, after earlier: Occurrence, hasFailed: (earlier: Bool, later: Bool)
  ) {
    served = served?.adding(later.served) ?? later.served
    if hasFailed.later { noteFailure() }
    servedSinceFailure =
      servedSinceFailure?.adding(later.servedSinceFailure) ?? later.servedSinceFailure
    for more in later.refusals {
      updateRefusals(of: more.status) { known in
        known.append(more, after: earlier, hasFailed: hasFailed.earlier)
      }
    }
  }

  /// Whether clients keep asking for the same few paths, and none of those that failed is served again.
  package func hasUntriedPaths(after failures: Burst) -> Bool {
    guard let served, let failed = failures.spread, let since = servedSinceFailure else {
      return false
    }
    let isRecurring = failures.first.successes >= Self.minRequestsPerPath * served.paths
    return isRecurring && served.paths <= Self.maxRecurringPaths && failed.paths > 0
      && failures.count >= Self.minRequestsPerPath && !since.sharesPath(with: failed)
  }

  var isPlausible: Bool { refusals.count <= Self.maxStatuses && refusals.allSatisfy(\.isPlausible) }
}

extension RouteUsage {
  /// Earlier releases stored only the runs of 404s.
  private struct Stored: Decodable {
    var served, servedSinceFailure: RequestSpread?
    var refusals: [RefusalRuns]?
    var notFound: Bursts?
    var lastNotFound: Evidence?
  }

  package init(from decoder: any Decoder) throws {
    let stored = try Stored(from: decoder)
    let earlier = RefusalRuns(
      status: 404, runs: stored.notFound ?? Bursts(), lastLine: stored.lastNotFound)
    self.init(
      served: stored.served, servedSinceFailure: stored.servedSinceFailure,
      refusals: stored.refusals ?? (earlier.count > 0 ? [earlier] : []))
  }
}
