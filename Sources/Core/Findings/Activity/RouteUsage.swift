/// Which clients and paths one route has served, and its responses of 404 among those successes.
package struct RouteUsage: Equatable, Sendable, Codable {
  package private(set) var served: RequestSpread?
  /// The same since its last server error.
  package private(set) var servedSinceFailure: RequestSpread?
  /// The runs of 404s that no success of the route interrupts.
  package private(set) var notFound = Bursts()
  package private(set) var lastNotFound: Evidence?

  private static let maxRuns = 8
  /// More paths share too many bits of a spread to be told apart.
  private static let maxRecurringPaths = 16
  private static let minRequestsPerPath = 3

  mutating func add(_ outcome: WorkOutcome, _ spread: RequestSpread?) {
    if outcome == .failed { servedSinceFailure = nil }
    guard outcome == .done else { return }
    served = served?.adding(spread) ?? spread
    servedSinceFailure = servedSinceFailure?.adding(spread) ?? spread
  }

  mutating func addNotFound(at place: Occurrence, _ spread: RequestSpread?, line: Evidence) {
    notFound.add(place, spread: spread, pause: .success, limit: Self.maxRuns)
    lastNotFound = line
  }

  /// Appends the usage in a later part of the log; `hasFailed` says whether that has a server error.
  mutating func append(_ later: RouteUsage, after earlier: Occurrence, hasFailed: Bool) {
    served = served?.adding(later.served) ?? later.served
    if hasFailed { servedSinceFailure = nil }
    servedSinceFailure =
      servedSinceFailure?.adding(later.servedSinceFailure) ?? later.servedSinceFailure
    notFound.append(later.notFound, after: earlier, pause: .success, limit: Self.maxRuns)
    guard var line = later.lastNotFound else { return }
    line.line = line.line.map { number in number + earlier.line }
    lastNotFound = line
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

  var isPlausible: Bool { notFound.isPlausible && (lastNotFound?.line ?? 0).isPlausibleCount }
}
