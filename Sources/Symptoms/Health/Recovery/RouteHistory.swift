package import Findings

/// Decides whether one route or job fails, for symptoms, outages and the verification of repairs.
package struct RouteHistory: Sendable {
  package let route: Activity.Route
  /// Its last fault, if that failed only a share of the attempts.
  package let partialFailure: PartialFailure?
  private let activity: Activity

  package init(of route: Activity.Route, in activity: Activity) {
    self.route = route
    self.activity = activity
    partialFailure = PartialFailure(of: route, in: activity)
  }

  package var rate: FailureRate { partialFailure?.rate ?? .always }

  /// The successes since its last failure.
  var successesInRow: Int { route.successes - (route.failures.kept.last?.last.successes ?? 0) }

  /// The failures from which it has not recovered; nil if it works.
  package var unresolvedFailures: Burst? {
    guard successesInRow < partialFailure?.successesNeeded ?? 1,
      activity.resumedRefusals(of: route) == nil
    else { return nil }
    if let partialFailure { return partialFailure.failures }
    return activity.openFailures(of: route).flatMap { run in sharesRecovery(run) ? nil : run }
  }

  /// A gateway's error says nothing about a route, if the others failed then too and work again.
  private func sharesRecovery(_ failures: Burst) -> Bool {
    let ending = route.responses(ending: failures) { last in last.outcome == .failed }
    guard ending?.kind.isGatewayError == true else { return false }
    let outages = activity.endedOutages(besides: route)
    return [failures.first, failures.last].allSatisfy { end in
      outages.contains { outage in outage.contains(Burst(first: end, last: end, count: 1)) }
    }
  }

  /// The same, unless they are one or two accidents of a busy route or of a gateway that serves again.
  package var fault: (failures: Burst, responses: Activity.Route.Responses)? {
    guard let failures = unresolvedFailures,
      let responses = route.responses(ending: failures, where: { last in last.outcome == .failed })
    else { return nil }
    let lastFailure = activity.failures.kept.last?.last.record ?? 0
    let servesAgain = activity.lastRequests.successes.last?.record ?? 0 > lastFailure
    let mayBeAccident =
      route.successes > failures.count * HealthPolicy.longSeries
      || responses.kind.isGatewayError && servesAgain
    let isSeries = partialFailure != nil || failures.count >= HealthPolicy.minRepeats
    return isSeries || !mayBeAccident || repeatsException(failures) ? (failures, responses) : nil
  }

  /// Whether its last attempts each ended in the same exception with an application frame.
  private func repeatsException(_ failures: Burst) -> Bool {
    failures.count > 1
      && activity.errors.all.contains { group in
        group.error.frame != nil && group.lastSeries?.count ?? 0 >= failures.count
          && abs(group.last.record - failures.last.record) <= HealthPolicy.lastRecords
          && activity.work(failedBy: group).contains { failed in failed.text == route.text }
      }
  }

  var timeOfLastSuccess: Timestamp? {
    route.responses.filter { responses in responses.outcome == .done }.compactMap(\.last).max()
  }

  /// The refusals that no success has followed.
  package var unresolvedRefusals: Burst? {
    route.openRefusals.flatMap { run in hasSucceeded(after: run.last) ? nil : run }
  }

  /// Its last server errors and its last refusals, each only if no success came among or after them.
  package var uninterruptedRuns: [Burst] {
    guard !activity.lastRequests.hasGaps else { return [] }
    let refusals = route.openRefusals.flatMap { run in hasSucceeded(after: run.first) ? nil : run }
    return [activity.openFailures(of: route), refusals].compactMap(\.self)
  }

  /// The 404s of a route have an entry of their own, which does not count the route's successes.
  private func hasSucceeded(after place: Occurrence) -> Bool {
    guard route.successes == 0 else { return false }
    return activity.routes.contains { entry in
      entry.successes > 0 && entry.text == route.text
        && entry.lastSuccess?.record ?? .max > place.record
    }
  }

  /// The last success of a route; the last requests also cover routes that have no entry.
  package static func lastSuccess(ofRoute kind: UInt64, in activity: Activity) -> Moment? {
    if let known = activity.routes(hash: kind).compactMap(\.lastSuccess).first {
      return Moment(known)
    }
    let successes = activity.lastRequests.probes + activity.lastRequests.successes
    let last = successes.last { request in request.kind == kind && request.isSuccess }
    return last.map { request in Moment(record: request.record, time: request.time) }
  }

  /// The runs of failures from which it has recovered.
  var resolvedFailures: [Burst] {
    guard let unresolved = unresolvedFailures else { return route.failures.kept }
    return route.failures.kept.filter { run in !run.meets(unresolved) }
  }
}
