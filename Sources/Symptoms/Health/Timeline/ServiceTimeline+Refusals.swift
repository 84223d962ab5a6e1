package import Findings

extension Activity {
  /// Its answers, if it has given several to its clients and all were refusals; else empty.
  ///
  /// A client that logs only its failed calls, as errors or without a route, is no such server.
  package var soleRefusals: [Route.Responses] {
    guard served == nil, failures.count == 0, unit == .request, lastRequests.probes.isEmpty,
      !lastRequests.hasGaps
    else { return [] }
    let last = lastRequests.all.last?.record
    guard
      !errors.all.contains(where: { group in !group.key.isWarning && group.last.record == last })
    else { return [] }
    let answers = routes.filter { route in route.text.contains("/") }.flatMap(\.responses)
    let refusals = answers.filter { responses in responses.outcome == .refused }
    return refusals.map(\.count).reduce(0, +) >= HealthPolicy.minRepeats ? refusals : []
  }

  /// Whether it turns every client away for more than a wrong path or a missing login.
  package var turnsAllAway: Bool {
    let firm = soleRefusals.filter { responses in
      ![.notFound, .loginRequired].contains(responses.kind)
    }
    return firm.map(\.count).reduce(0, +) >= HealthPolicy.minRepeats
  }
}

extension ServiceTimeline {
  /// Whether it has only refused requests, and no health check or API speaks for it.
  var hasOnlyRefused: Bool { !isProbed && !activity.soleRefusals.isEmpty }
}
