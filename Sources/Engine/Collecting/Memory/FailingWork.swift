import Failures
import Findings
import Health

/// Decides from a service's log whether the work that fails now has succeeded since a change.
struct FailingWork {
  let log: [TailLine]
  let history: WorkHistory
  let good: UsualActivity
  let hasCrashed: Bool
  /// The kind of line with which each run of a restarting service begins.
  let banner: UInt64?
  let now: Timestamp

  /// Work has gone on for a while after so many successes in a row, over so many seconds.
  private static let minStretch = (lines: 3, seconds: 3.0)

  /// Nil if the log does not show which work fails.
  func hasSucceeded(since start: Timestamp) -> Bool? {
    let lines = log.filter { $0.time >= start }
    let kinds = Set(lines.map(\.kind))
    let served = Set(kinds.filter(good.hasServed) + log.filter(\.isSuccess).map(\.kind))
    let requests = lines.filter { served.contains($0.kind) }
    let routes = Set(requests.compactMap(\.route))
    let failing = history.failingRoutes(since: start).filter { routes.contains($0.route.text) }
    if !failing.isEmpty {
      let stretches = requests.split { request in !request.isSuccess }.filter(Self.hasLasted)
      return failing.contains { failed in
        // A route that fails for a share of its requests has a few successes in a row anyway.
        stretches.contains { stretch in
          stretch.count { line in line.route == failed.route.text } >= failed.rate.successesNeeded
        }
      }
    }
    let known = kinds.filter(good.hasLogged)
    let work = kinds.filter(good.isWork)
    let isTrouble = { (line: TailLine) in !known.contains(line.kind) && line.isComplaint }
    let stretches = lines.split { $0.kind == banner || isTrouble($0) }
      .map { $0.filter { $0.isSuccess || work.contains($0.kind) }[...] }
    if hasCrashed { return stretches.contains(where: Self.hasLasted) }
    // A service that runs and refuses no request fails at the work that it no longer logs.
    guard let stretch = stretches.last(where: Self.hasLasted),
      let end = lines.last(where: isTrouble)?.time
        ?? (served.isEmpty && !good.servesRequests ? now : nil),
      let lastWork = stretches.joined().reversed().first
    else { return nil }
    let pause = zip(stretch.dropFirst(), stretch).map { $0.time.seconds(since: $1.time) }.max()
    return end.seconds(since: lastWork.time) > 3 * (pause ?? 0) ? true : nil
  }

  /// Whether the lines begin early enough to show the first attempts after a time.
  func reachesBack(to start: Timestamp) -> Bool {
    log.first?.time.seconds(since: start) ?? 0 <= HealthPolicy.repairDelay
  }

  private static func hasLasted(_ stretch: ArraySlice<TailLine>) -> Bool {
    guard let first = stretch.first, let last = stretch.last else { return false }
    return stretch.count >= minStretch.lines
      && last.time.seconds(since: first.time) >= minStretch.seconds
  }
}
