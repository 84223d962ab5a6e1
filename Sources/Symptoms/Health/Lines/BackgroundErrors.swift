package import Findings

/// Finds the errors that a stack also logs while it works.
///
/// Such an error is listed, but it is never an incident, a root or a cause.
package struct BackgroundErrors {
  package enum Reason: Sendable {
    /// The error reports a client's mistake, such as a request for a file that never existed.
    case clientMistake
    /// The error was about as frequent while the service's requests or jobs succeeded.
    case usualRate
  }

  /// The services that log requests or jobs.
  private let working: [ServiceTimeline]
  /// The periods in which any of those failed, without overlaps.
  private let failures: [Burst]
  private let read: ServiceTimeline.LineReader

  /// Access logs often have only whole seconds.
  private static let sameRequestSeconds = 1.5
  /// A routine error pauses for this many of its mean intervals once in 150 times.
  private static let maxPauseIntervals = 5.0

  package init(in services: [ServiceTimeline], read: @escaping ServiceTimeline.LineReader) {
    working = services.prefix(OutagePolicy.maxServices).filter { service in
      service.activity.served != nil
    }
    failures = services.prefix(OutagePolicy.maxServices).flatMap(\.activity.failures.kept)
      .overlapping(within: HealthPolicy.sameEvent, by: \.self).compactMap(Burst.init(spanning:))
    self.read = read
  }

  /// The background errors of one service.
  package func groups(of service: ServiceTimeline) -> [ErrorGroup.Key: Reason] {
    guard !working.isEmpty else { return [:] }
    let kinds = service.activity.kinds.filter(\.role.isTrouble)
    var found: [ErrorGroup.Key: Reason] = [:]
    for group in service.activity.errors.all where group.error.frame == nil {
      guard let kind = kinds.first(where: { kind in group.key.matches(kind.first.errorKey) }),
        let reason = reason(for: group, kind, in: service), isWeak(kind, in: service)
      else { continue }
      found[group.key] = reason
    }
    return found
  }

  private func reason(for group: ErrorGroup, _ kind: Activity.Kind, in service: ServiceTimeline)
    -> Reason?
  {
    if namesUnknownPath(group, in: service.activity) { return .clientMistake }
    guard !group.key.isWarning else { return nil }
    // The rules of a product know more harmless errors than those that hold for any program.
    let isHarmless = { group.isHarmless || symptom(of: kind, in: service)?.isRoutine == true }
    let isRejection = working.contains { client in
      accompaniesRejections(group, in: client.activity, isHarmless: isHarmless)
    }
    if isRejection { return .clientMistake }
    guard group.count > 1 else { return nil }
    // Other services speak only for an error that a rule knows as a client's mistake.
    let witnesses = group.isHarmless ? working : [service]
    let recent = service.activity.lines.recentPlaces(of: kind).suffix(HealthPolicy.longSeries)
    let isUsual = witnesses.contains { witness in
      occursDuringSuccesses(group, of: witness.activity)
        && Self.hasSteadyRate(group, recent: Array(recent), over: witness.activity)
    }
    guard isUsual else { return nil }
    return group.isHarmless ? .clientMistake : .usualRate
  }

  /// A crash, a refused login or an unreachable server is never routine, however often it occurs.
  private func isWeak(_ kind: Activity.Kind, in service: ServiceTimeline) -> Bool {
    guard let symptom = symptom(of: kind, in: service) else { return false }
    return symptom.level < .fatal && [nil, .fileMissing].contains(symptom.failureClass)
  }

  private func symptom(of kind: Activity.Kind, in service: ServiceTimeline) -> Symptom? {
    kind.bursts.kept.last.flatMap { burst in read(kind, burst, service.name) }
  }

  // MARK: Mistakes of clients

  /// Whether the error names a path that has only ever been answered with 404.
  private func namesUnknownPath(_ group: ErrorGroup, in activity: Activity) -> Bool {
    guard group.sample.text.contains("/"), Self.rejectsFewRequests(activity) else { return false }
    let words = group.sample.text.split { character in " \"'?,".contains(character) }
    return activity.routes.contains { route in
      guard route.responses.first?.kind == .notFound,
        let path = route.text.split(separator: " ").last, path != "/"
      else { return false }
      // A web server puts its own folder before the path of the request.
      let isOfRequest = Self.coincide(route.responses.first?.first, group.first)
      return words.contains { word in word == path || isOfRequest && word.hasSuffix(path) }
        && Self.isUnknownPath(route, in: activity)
    }
  }

  /// Whether the error began and ended with the ordinary 4xx responses of a route, and is as frequent.
  private func accompaniesRejections(
    _ group: ErrorGroup, in activity: Activity, isHarmless: () -> Bool
  ) -> Bool {
    activity.routes.contains { route in
      route.responses.contains { responses in
        guard Self.coincide(responses.first, group.first),
          Self.endTogether(responses, group, logEnd: activity.end),
          Self.rejectsFewRequests(activity)
        else { return false }
        if responses.kind == .notFound {
          return group.count > 1 && Self.isUnknownPath(route, in: activity)
        }
        guard responses.kind == .otherRefusal else { return false }
        guard route.successes > 0 else { return isHarmless() }
        // A route that has often alternated with successes rejects a few in a row by chance.
        let inRow = route.refusals.kept.map(\.count).max() ?? 0
        let isUsual = isHarmless() || route.refusals.count - inRow >= HealthPolicy.minRepeats
        return inRow < (isUsual ? HealthPolicy.longSeries : HealthPolicy.minRepeats)
      }
    }
  }

  /// Logs are read one after the other, so one of two may lack the newest requests.
  private static func endTogether(
    _ responses: Activity.Route.Responses, _ group: ErrorGroup, logEnd: Timestamp?
  ) -> Bool {
    if coincide(responses.last, group.last) {
      // A request that a deployment cuts off leaves an error without its response.
      return (group.count - group.count / 10...2 * group.count).contains(responses.count)
    }
    guard let logEnd, let newest = [responses.last, group.last.time].compactMap(\.self).max()
    else { return false }
    return logEnd.seconds(since: newest) <= OutagePolicy.lag
      && (newest > logEnd || min(responses.count, group.count) > 1)
      && abs(responses.count - group.count) < HealthPolicy.minRepeats
  }

  private static func isUnknownPath(_ route: Activity.Route, in activity: Activity) -> Bool {
    route.refusals.count * HealthPolicy.workPerError <= activity.served ?? 0
      && !activity.routes.contains { other in other.text == route.text && other.successes > 0 }
  }

  /// A server that rejects most requests is misconfigured, and its errors say how.
  private static func rejectsFewRequests(_ activity: Activity) -> Bool {
    let latest = activity.lastRequests.all
    return 2 * latest.count { request in request.outcome == .refused } < latest.count
  }

  private static func coincide(_ response: Timestamp?, _ error: Occurrence) -> Bool {
    guard let response, let time = error.time else { return false }
    return abs(response.seconds(since: time)) <= sameRequestSeconds
  }

  // MARK: The usual rate

  /// Whether the error repeated while nothing failed, and successes far outnumbered it.
  private func occursDuringSuccesses(_ group: ErrorGroup, of activity: Activity) -> Bool {
    let count = Int(group.bursts.kept.map(occurrencesOutsideFailures).reduce(0, +).rounded())
    return count >= HealthPolicy.minRepeats
      && activity.served ?? 0 >= HealthPolicy.workPerError * count
  }

  /// An estimate, which assumes that the occurrences of a burst are evenly spread.
  private func occurrencesOutsideFailures(_ burst: Burst) -> Double {
    guard let seconds = burst.seconds else { return 0 }
    let overlaps = failures.map(\.span).map(burst.span.shared).filter { shared in
      shared >= -Self.sameRequestSeconds
    }
    guard !overlaps.isEmpty else { return Double(burst.count) }
    let covered = overlaps.reduce(0) { sum, shared in sum + max(0, shared) + OutagePolicy.lag }
    return Double(burst.count) * max(0, 1 - covered / max(1, seconds))
  }

  /// Whether the error occurs throughout a log, and is at no time much more frequent than otherwise.
  private static func hasSteadyRate(
    _ group: ErrorGroup, recent: [Occurrence], over activity: Activity
  ) -> Bool {
    guard let start = activity.start, let end = activity.end, let first = group.first.time,
      let last = group.last.time
    else { return false }
    let meanInterval = last.seconds(since: first) / Double(group.count - 1)
    let pause = max(first.seconds(since: start), end.seconds(since: last))
    guard pause <= maxPauseIntervals * meanInterval else { return false }
    var bursts = group.bursts.kept
    if let oldest = recent.first, let newest = recent.last {
      bursts.append(Burst(first: oldest, last: newest, count: recent.count))
    }
    let duration = max(end, last).seconds(since: min(start, first))
    return bursts.allSatisfy { burst in
      let seconds = burst.seconds ?? 0
      let expected = Double(group.count - burst.count + 1) * seconds / max(1, duration - seconds)
      return burst.count < HealthPolicy.longSeries
        || Double(burst.count) < OutagePolicy.newLineFactor * expected
    }
  }
}

extension ServiceTimeline {
  /// Why the errors of a group are background; nil if they are not.
  package func backgroundReason(of key: ErrorGroup.Key?) -> BackgroundErrors.Reason? {
    guard let key else { return nil }
    return backgroundErrors[key] ?? key.folded.flatMap { family in backgroundErrors[family] }
  }

  /// Whether the last line of a series is a client's mistake, or a detail that was logged with one.
  package func reportsClientMistake(_ line: Evidence) -> Bool {
    activity.errors.all.contains { group in
      guard backgroundReason(of: group.key) == .clientMistake else { return false }
      let delay = group.last.time.flatMap { time in line.time?.seconds(since: time) } ?? .infinity
      return abs(delay) <= OutagePolicy.streamSkew
    }
  }
}

extension SymptomFacts {
  /// Whether the symptom is a background error.
  ///
  /// A steady error may be a task that always fails. Its rate shows that it did not cause an outage,
  /// but never makes a stack healthy.
  var isBackgroundError: Bool {
    guard symptom.kind == .line, !symptom.isKnownFault else { return false }
    let line =
      symptom.isSummary
      ? service.symptoms.first { other in other.text == symptom.text } : symptom
    switch service.backgroundReason(of: line?.group?.key) {
    case nil: return false
    case .clientMistake: return true
    case .usualRate:
      return stack.outages.contains { outage in
        outage.status == .ongoing && outage.services.contains(service.name)
      }
    }
  }
}
