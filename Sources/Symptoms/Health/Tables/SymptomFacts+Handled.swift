import Findings

/// Exceptions that an application has caught and logged, in requests that then succeeded.
extension SymptomFacts {
  /// Whether each of its last occurrences came in a request that succeeded all the same.
  ///
  /// A known failure stays one, whatever the application answers.
  var isHandled: Bool {
    guard symptom.kind == .line, symptom.isException, level == .error, !hasCrashed, !namesJob,
      !symptom.isKnownFault, let error = symptom.group?.error, mayComeFromInput(error),
      !(error.outer + [error.message]).contains(where: WorkSign.unhandled.isIn)
    else { return false }
    let occurrences = symptom.recent.suffix(HealthPolicy.minRepeats) + [symptom.last]
    guard service.activity.requests == 0 else {
      return occurrences.allSatisfy(isAnsweredInOwnLog)
    }
    // Many application servers log no requests, and leave that to their proxy.
    return stack.services.contains { client in
      client.isProxy && (client.isLogOnly || client.dependencies.contains(service.name))
        && occurrences.allSatisfy { moment in isAnswered(at: moment, by: client.activity) }
    }
  }

  /// Whether a server has only warned of a bug in its code, and has answered no request since.
  var isWarningOfBug: Bool {
    level == .warning && symptom.failureClass == .programBug && !symptom.isRoutine
      && !log.successes.isEmpty && successesSince == 0 && servedSince.isEmpty
      && !isRestartedSince && !isOld
  }

  /// A value that cannot be parsed may be a client's as well as a setting.
  private func mayComeFromInput(_ error: LoggedError) -> Bool {
    guard let known = symptom.failureClass, known != .programBug else { return true }
    return known == .settingInvalid
      && (error.type == "ValueError" || error.type == "NumberFormatException")
  }

  private func isAnsweredInOwnLog(_ moment: Moment) -> Bool {
    let requests = service.activity.lastRequests.all
    // Some servers log the failed request first, and its trace after it.
    let previous = requests.last { request in request.record < moment.record }
    if let previous, !previous.isSuccess, moment.record - previous.record <= HealthPolicy.minRepeats
    {
      return false
    }
    guard let next = requests.first(where: { request in request.record > moment.record }),
      next.record - moment.record <= HealthPolicy.minRepeats
    else { return false }
    return isAnswered(at: moment, by: service.activity, among: [next])
  }

  /// On a busy server, any error lies near some request by chance, so the request must be the only one.
  private func isAnswered(
    at moment: Moment, by activity: Activity, among untimed: [Activity.Request] = []
  ) -> Bool {
    let near = activity.lastRequests.all.filter { request in
      abs(seconds(from: moment.time, to: request.time) ?? .infinity) <= HealthPolicy.sameAttempt
    }
    let requests = moment.time == nil ? untimed : near
    guard requests.count == 1, requests[0].isSuccess else { return false }
    // JSON-RPC and GraphQL answer a failed call with 200, too.
    return symptom.isCaughtByApplication
      || activity.routes(hash: requests[0].kind).first?.text.hasPrefix("GET ") == true
  }
}
