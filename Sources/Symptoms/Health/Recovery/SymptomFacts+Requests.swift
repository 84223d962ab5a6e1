import Findings

/// Requests that went wrong although their status or their route does not count as a failure.
///
/// PHP answers with 200 after a fatal error, and the failure of a scrape marks no route as broken.
extension SymptomFacts {
  /// The failures that lie in a service's own setup, so that they come again in the same request.
  private static let setupFailures: Set<FailureClass?> = [
    .fileMissing, .pathNotPermitted, .settingMissing, .moduleMissing, .diskFull,
  ]

  /// Whether the error ends the code that handles a request, whatever status is sent.
  var abortsRequest: Bool { isError && WorkSign.aborted.isIn(symptom.text) }

  /// Whether it last came in a request that went wrong, and that route has not succeeded since.
  func isLastRequestUnrepeated() -> Bool {
    guard symptom.kind == .line, !symptom.concernsRefusedRequest, !symptom.isFromScanner,
      !hasCrashed,
      abortsRequest || Self.setupFailures.contains(symptom.failureClass) && !symptom.isRoutine,
      !isRestartedSince, !isOld, !namesJob, service.cluster == nil,
      let request = service.activity.request(endingAfter: symptom.last), wentWrong(request)
    else { return false }
    return !service.hasRepeated(request)
  }

  private func wentWrong(_ request: Activity.Request) -> Bool {
    let delay = seconds(until: request.time)
    if abortsRequest { return request.isSuccess }
    // A setup failure says less, so it must not lie beside the request by chance.
    guard let delay, delay < HealthPolicy.sameRequest, delay > -HealthPolicy.sameEvent else {
      return false
    }
    guard request.isSuccess else {
      let successes = service.activity.routes(hash: request.kind).map(\.successes).reduce(0, +)
      return isError && request.response == .serverError
        && successes <= symptom.count * HealthPolicy.longSeries
    }
    // An error beside a success has been handled, but PHP only warns, and continues without the file.
    return level == .warning && symptom.hasAdvice
  }

  /// Whether it is an error that each of several requests of one route has brought, and nothing else has.
  var comesWithEachRequest: Bool {
    guard isError, !symptom.isRoutine, symptom.isSeries else { return false }
    let requests = service.activity.lastRequests.all
    let own = symptom.recent.compactMap { moment in
      requests.first { request in request.record > moment.record }
    }
    guard let kind = own.first?.kind, own.count == symptom.count else { return false }
    // A client that polls may have the interval of a timer by chance.
    let mayBePoll = service.activity.routes(hash: kind).first?.text.hasPrefix("GET ") != false
    guard !(isScheduled && mayBePoll) else { return false }
    return own == requests.filter { request in request.kind == kind }
  }

  /// Whether a server has refused the login of another service, which has shown no work since.
  var hasRefusedIdleClient: Bool {
    guard symptom.refusedClient != nil, isError, !symptom.isRoutine,
      !symptom.isException, service.activity.requests == 0, service.isRunning, !isRestartedSince,
      !isOld
    else { return false }
    return stack.services.contains { client in
      client.name == symptom.refusedClient && !service.dependencies.contains(client.name)
        && client.isRunning && !stack.crashed.contains(client.name) && !hasWorkedSince(client)
    }
  }

  /// The request in which the login was refused may get 200, so only a later one of its route counts.
  private func hasWorkedSince(_ client: ServiceTimeline) -> Bool {
    func isLater(_ time: Timestamp?) -> Bool { seconds(until: time) ?? 0 > 0 }
    if isLater(client.container?.started) || isLater(client.log.ready?.time) { return true }
    let request = client.activity.lastRequests.all.first { request in
      seconds(until: request.time).map((0..<HealthPolicy.sameEvent).contains) ?? false
    }
    if let request { return client.hasRepeated(request) }
    return isLater(client.log.successes.last?.time)
      || isLater(WorkHistory(client.activity).lastWorkLine(after: 0)?.time)
  }
}

extension ServiceTimeline {
  /// Whether the route of a request has succeeded after it.
  fileprivate func hasRepeated(_ request: Activity.Request) -> Bool {
    RouteHistory.lastSuccess(ofRoute: request.kind, in: activity)?.record ?? 0 > request.record
  }
}

extension Activity {
  fileprivate func request(endingAfter moment: Moment) -> Request? {
    request(endingAfter: Occurrence(record: moment.record, line: 0, time: moment.time))
  }
}
