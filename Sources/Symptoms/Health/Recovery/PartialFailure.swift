package import Findings

/// The last fault of a route or job, if it failed only a share of the attempts.
package struct PartialFailure: Sendable {
  /// Its last failures, with an exact count; a long fault began earlier.
  package let failures: Burst
  package let rate: FailureRate
  /// The successes of the route since the last failure.
  package let successesSince: Int

  /// Nil if the route's last fault failed every attempt, or if its failures are strays.
  package init?(of route: Activity.Route) {
    let runs = Self.lastFault(among: route.failures.kept.suffix(Bursts.newestRuns))
    guard runs.count > 1, let first = runs.first?.first, let last = runs.last else { return nil }
    rate = FailureRate(of: runs)
    failures = Burst(first: first, last: last.last, count: rate.failures)
    successesSince = route.successes - last.last.successes

    let ending = route.responses(ending: last) { responses in responses.outcome == .failed }
    if ending?.kind.isOfGateway == true {
      // Each restart of its server gives a gateway one run of errors.
      guard runs.count >= HealthPolicy.longSeries else { return nil }
    }
    let isSeldomUsed = route.successes <= rate.failures * HealthPolicy.longSeries
    guard isSeldomUsed || !rate.isStray else { return nil }
  }

  /// Whether the successes since are too many for chance.
  package var hasRecovered: Bool { successesSince >= rate.successesNeeded }

  /// The runs of failures after the last stretch of successes that the failures around it cannot explain.
  private static func lastFault(among runs: ArraySlice<Burst>) -> ArraySlice<Burst> {
    let start = runs.indices.dropFirst().last { index in
      let stretch = runs[index].first.successes - runs[index - 1].last.successes
      let sides = [runs[index...], runs[..<index], runs[..<index].suffix(1)]
      return sides.contains { side in !FailureRate(of: side).allows(successesInRow: stretch) }
    }
    return runs[(start ?? runs.startIndex)...]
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
    return successes > beyondAccident * OutagePolicy.maxSuccessesPerFailure
  }
}
