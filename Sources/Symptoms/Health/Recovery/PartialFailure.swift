package import Findings

/// The last fault of a route or job, if it failed only a share of the attempts.
package struct PartialFailure: Sendable {
  /// Its last failures, with an exact count; a long fault began earlier.
  package let failures: Burst
  package let rate: FailureRate
  /// The successes of the route since the last failure.
  package let successesSince: Int

  /// The successes in a row that end it; those of other ids than the failed ones prove less.
  let successesNeeded: Int

  /// Nil if the route's last fault failed every attempt, or if its failures are strays.
  init?(of route: Activity.Route, in activity: Activity) {
    let recent = Self.lastFault(among: route.failures.kept.suffix(Bursts.newestRuns))
    let runs = Self.runsOfLastError(among: recent, activity.errors.all)
    guard let first = runs.first?.first, let last = runs.last else { return nil }
    let isUntried = route.usage?.hasUntriedPaths(after: last) == true
    guard runs.count > 1 || isUntried else { return nil }
    rate = FailureRate(of: runs)
    successesNeeded = max(rate.successesNeeded, isUntried ? HealthPolicy.longSeries : 1)
    failures = Burst(first: first, last: last.last, count: rate.failures)
    successesSince = route.successes - last.last.successes

    let ending = route.responses(ending: last) { responses in responses.outcome == .failed }
    if ending?.kind.isGatewayError == true {
      // Each restart of its server gives a gateway one run of errors.
      guard runs.count >= HealthPolicy.longSeries else { return nil }
    }
    let isSeldomUsed = route.successes <= rate.failures * HealthPolicy.longSeries
    guard isSeldomUsed || !rate.isStray else { return nil }
    guard runs.count > 1 else { return }
    // A seldom used route that meets several outages seems to fail and succeed by turns.
    let outages = activity.endedOutages(besides: route)
    let ownRuns = runs.count { run in !outages.contains { outage in outage.contains(run) } }
    guard ownRuns > 1 else { return nil }
  }

  /// Leaves out the failures of an earlier error that had ended before the last error began.
  private static func runsOfLastError(among runs: ArraySlice<Burst>, _ errors: [ErrorGroup])
    -> ArraySlice<Burst>
  {
    guard runs.count > 1 else { return runs }
    let errors = errors.filter { group in !group.key.isWarning }
    var start = runs.startIndex
    for index in runs.indices.dropFirst() {
      let end = runs[index - 1].last
      let next = runs[index].first
      guard next.successes - end.successes >= FailureRate(of: runs[start..<index]).successesNeeded,
        let ended = errors.closest(to: end, by: \.last),
        let begun = errors.closest(to: next, by: \.first), begun.isAnotherFault(than: ended)
      else { continue }
      start = index
    }
    return runs[start...]
  }

  /// The runs of failures after the last stretch of successes that the failures around it cannot explain.
  static func lastFault(among runs: ArraySlice<Burst>) -> ArraySlice<Burst> {
    let start = runs.indices.dropFirst().last { index in
      let stretch = runs[index].first.successes - runs[index - 1].last.successes
      let sides = [runs[index...], runs[..<index], runs[..<index].suffix(1)]
      return sides.contains { side in !FailureRate(of: side).allows(successesInRow: stretch) }
    }
    return runs[(start ?? runs.startIndex)...]
  }
}

extension [ErrorGroup] {
  /// The group whose first or last error was logged with a failed request.
  fileprivate func closest(to failure: Occurrence, by end: (ErrorGroup) -> Occurrence)
    -> ErrorGroup?
  {
    func distance(_ group: ErrorGroup) -> Int { abs(end(group).record - failure.record) }
    let near = filter { group in distance(group) <= HealthPolicy.minRepeats }
    let exceptions = near.filter { group in group.error.type != nil }
    return (exceptions.isEmpty ? near : exceptions).min { left, right in
      distance(left) < distance(right)
    }
  }
}

extension ErrorGroup {
  /// One fault may word each of its errors differently, so a new message alone is not enough.
  fileprivate func isAnotherFault(than earlier: ErrorGroup) -> Bool {
    guard earlier.last.record < first.record else { return false }
    return error.type != earlier.error.type || error.frame != earlier.error.frame
      || min(count, earlier.count) > 1
  }
}

extension FailureRate {
  fileprivate init(of runs: ArraySlice<Burst>) {
    let successesBefore = runs.first?.first.successes ?? 0
    let successesAtEnd = runs.last?.last.successes ?? 0
    self.init(
      failures: runs.map(\.count).reduce(0, +), successes: max(0, successesAtEnd - successesBefore))
  }

  /// Whether the failures are the noise of a busy service; any two may be an accident and its retry.
  var isStray: Bool {
    let beyondAccident = failures - (HealthPolicy.minRepeats - 1)
    return successes > beyondAccident * OutagePolicy.maxOwnSuccessesPerFailure
  }
}
