/// The responses of one 4xx status on one route, among the other answers of that route.
package struct RefusalRuns: Equatable, Sendable, Codable {
  package let status: Int
  /// The runs that no success of the route interrupts.
  package private(set) var runs = Bursts()
  /// The periods that only ordinary work ends; a rate limit lets some requests pass in between.
  package private(set) var periods = Bursts()
  package private(set) var lastLine: Evidence?
  /// How many came before the first server error of the route, and after the last one.
  package private(set) var beforeFailure: Int = 0
  package private(set) var sinceFailure: Int = 0

  private static let maxRuns = 8

  init(status: Int, runs: Bursts = Bursts(), lastLine: Evidence? = nil) {
    self.status = status
    self.runs = runs
    self.lastLine = lastLine
  }

  package var count: Int { runs.count }
  package var kind: ResponseKind { ResponseKind(status: status) }

  /// `hasFailed` says whether the route has had a server error before.
  mutating func add(at place: Occurrence, _ spread: RequestSpread?, line: Evidence, hasFailed: Bool)
  {
    runs.add(place, spread: spread, pause: .success, limit: Self.maxRuns)
    periods.add(place, spread: spread, pause: .work, limit: Self.maxRuns)
    lastLine = line
    if !hasFailed { beforeFailure += 1 }
    sinceFailure += 1
  }

  mutating func noteFailure() { sinceFailure = 0 }

  /// Appends those of a later part of the log; `hasFailed` is about the earlier part.
  mutating func append(_ later: RefusalRuns, after earlier: Occurrence, hasFailed: Bool) {
    runs.append(later.runs, after: earlier, pause: .success, limit: Self.maxRuns)
    periods.append(later.periods, after: earlier, pause: .work, limit: Self.maxRuns)
    if !hasFailed { beforeFailure += later.beforeFailure }
    sinceFailure += later.sinceFailure
    guard var line = later.lastLine else { return }
    line.line = line.line.map { number in number + earlier.line }
    lastLine = line
  }

  var isPlausible: Bool {
    runs.isPlausible && periods.isPlausible
      && [lastLine?.line ?? 0, beforeFailure, sinceFailure].allSatisfy(\.isPlausibleCount)
  }
}
