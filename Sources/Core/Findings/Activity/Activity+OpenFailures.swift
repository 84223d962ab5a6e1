/// Whether the server errors of one route are over.
extension Activity {
  /// So many answers make a habit, and end server errors that came by turns with them.
  private static let minUsualAnswers = 3
  /// An outage is a series of so many failures, on a route that is busy enough to date it.
  private static let outageSeries = (minCount: 5, maxRecordsApart: 20)

  /// The server errors of a route since its last success or usual answer.
  package func openFailures(of route: Route) -> Burst? {
    resumedRefusals(of: route) == nil ? route.failures.last(after: route.successes) : nil
  }

  /// The latest refusals of a route, if they were its usual answer before its server errors and are so again.
  package func resumedRefusals(of route: Route) -> Burst? {
    guard let failures = route.failures.kept.last else { return nil }
    let ending = route.responses(ending: failures) { last in last.outcome == .failed }
    let lastFailure = Burst(first: failures.last, last: failures.last, count: 1)
    let usual = route.usage?.refusals.first { refusals in
      let wereUsualAtFirst =
        refusals.beforeFailure >= Self.minUsualAnswers
        && refusals.beforeFailure > route.failures.kept.first?.first.successes ?? 0
      // A route that first created items may refuse more and more duplicates.
      let haveBecomeUsual =
        min(refusals.count - refusals.sinceFailure, refusals.sinceFailure)
        >= 3 * Self.minUsualAnswers
      guard wereUsualAtFirst || haveBecomeUsual, refusals.sinceFailure > 0,
        // A login or a limit turns a request away before it reaches the code that failed.
        refusals.kind == .otherRefusal || ending?.kind.isGatewayError == true
      else { return false }
      let hasAlternated = refusals.count > refusals.beforeFailure + refusals.sinceFailure
      return !hasAlternated || refusals.sinceFailure >= Self.minUsualAnswers
        || endedOutages(besides: route).contains { outage in outage.contains(lastFailure) }
    }
    return usual?.runs.kept.last
  }

  /// The series in which other routes failed every request before they worked again.
  ///
  /// A seldom used route that fails only within these has no fault of its own. Each series is widened by
  /// two of its gaps, since any route may be the first or the last to meet an outage.
  package func endedOutages(besides route: Route) -> [Burst] {
    routes.filter { other in other.text != route.text }.flatMap { other in
      other.failures.kept.compactMap { series -> Burst? in
        guard series.count >= Self.outageSeries.minCount, series.last.successes < other.successes
        else { return nil }
        let gap = (series.last.record - series.first.record) / (series.count - 1)
        guard gap <= Self.outageSeries.maxRecordsApart else { return nil }
        var outage = series
        outage.first.record -= 2 * gap
        outage.last.record += 2 * gap
        return outage
      }
    }
  }
}
