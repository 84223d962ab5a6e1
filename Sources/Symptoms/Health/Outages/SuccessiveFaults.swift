import Findings

/// Divides failed work in which one fault follows another.
///
/// A fault may end at a deployment, at a pause, or where one error gives way to another. It goes on
/// wherever one of its errors does.
struct SuccessiveFaults {
  /// In the order of time, without the failures of the deployments.
  private let work: [FailedWork]
  private let deployments: [Burst]
  /// The runs of failures of each route, which its next success ends.
  private let runs: [Burst]
  private let front: ServiceTimeline
  private let services: [ServiceTimeline]
  private let errors: [ErrorSeries]

  init(
    _ work: [FailedWork], of front: ServiceTimeline, between deployments: [Burst],
    _ services: [ServiceTimeline]
  ) {
    (self.work, self.deployments, self.services) = (work, deployments, services)
    self.front = front
    runs = front.activity.routes.flatMap(\.failures.kept)
    errors = Self.newErrors(with: work, in: services)
  }

  private static func newErrors(with work: [FailedWork], in services: [ServiceTimeline])
    -> [ErrorSeries]
  {
    guard let period = work.span else { return [] }
    return ErrorSeries.all(during: period, in: services).filter { error in
      let isBackground = period.first.seconds(since: error.span.first) ?? 0 > OutagePolicy.lead
      return !error.isFromProxy && !isBackground
    }
  }

  /// The work of each fault, in the order of time.
  var faults: [[FailedWork]] {
    var stretches = [work]
    // The last answers of the old container may come after the first refusal.
    let middles = deployments.compactMap { deployment in
      deployment.first.time?.adding(seconds: Int64((deployment.seconds ?? 0) / 2))
    }
    for middle in middles where !isAmidError(middle) {
      stretches += Self.halves(of: stretches.removeLast(), at: middle)
    }
    return stretches.flatMap(dividedByPause).flatMap(dividedByError)
  }

  /// Whether failures are too few for a fault, and have neither an error nor a diagnosis of their own.
  func isStray(_ work: [FailedWork]) -> Bool {
    work.total < OutagePolicy.minFailures && !wasDiagnosed(work) && !hasError(work, in: services)
  }

  private func dividedByPause(_ stretch: [FailedWork]) -> [[FailedWork]] {
    stretch.split(where: isPause).reduce(into: []) { faults, episode in
      if let earlier = faults.last, !differs(earlier, from: episode),
        !differs(episode, from: earlier)
      {
        faults[faults.count - 1] += episode
      } else {
        faults.append(episode)
      }
    }
  }

  /// Whether an episode has an error, a status or a diagnosis that another is known to lack.
  private func differs(_ episode: [FailedWork], from other: [FailedWork]) -> Bool {
    guard !isStray(episode), let period = other.span else { return false }
    // A few stray failures do not prolong a fault, whatever a lost log said of them.
    let witnesses = isStray(other) ? services : services.filter { !$0.lacksLog(of: period) }
    if hasError(episode, in: witnesses) { return true }
    if wasDiagnosed(episode), wasDiagnosed(other) || episode.routes.isDisjoint(with: other.routes) {
      return true
    }
    return Set(episode.map(\.isGatewayError)).isDisjoint(with: other.map(\.isGatewayError))
      || hasFailures(episode, missingIn: other)
  }

  /// Whether a route, or a gateway, failed so often in one episode that the same fault would show it in another.
  private func hasFailures(_ episode: [FailedWork], missingIn other: [FailedWork]) -> Bool {
    guard let seconds = episode.span?.seconds, let otherSeconds = other.span?.seconds else {
      return false
    }
    func isMissing(_ isOfKind: (FailedWork) -> Bool) -> Bool {
      let expected = Double(episode.filter(isOfKind).total) * min(1, otherSeconds / max(1, seconds))
      return expected >= Double(HealthPolicy.longSeries)
        && other.filter(isOfKind).total < HealthPolicy.minRepeats
    }
    return isMissing(\.isGatewayError)
      || episode.routes.contains { route in isMissing { share in share.route == route } }
  }

  private func wasDiagnosed(_ work: [FailedWork]) -> Bool {
    work.span.map(front.wasDiagnosed) == true
  }

  private func hasError(_ work: [FailedWork], in logs: [ServiceTimeline]) -> Bool {
    work.total >= HealthPolicy.minRepeats
      && Self.newErrors(with: work, in: logs).contains { error in error.distance(to: work) != nil }
  }

  /// Whether work succeeded between two failures, and neither a route's failures nor an error went on.
  private func isPause(after earlier: Occurrence, before later: Occurrence) -> Bool {
    guard let seconds = later.seconds(since: earlier), seconds > OutagePolicy.lag,
      later.successes - earlier.successes >= HealthPolicy.minRepeats,
      let middle = earlier.time?.adding(seconds: Int64(seconds / 2))
    else { return false }
    return !isAmidError(middle) && !continuesPartialFailure(later)
      && !runs.contains { run in
        run.first.record <= earlier.record && later.record <= run.last.record
      }
  }

  /// Whether a failure is one more of a route that fails by turns, and so often succeeds a few times.
  private func continuesPartialFailure(_ failure: Occurrence) -> Bool {
    front.activity.routes.contains { route in
      let runs = route.failures.kept
      guard let index = runs.firstIndex(where: { run in run.first.record == failure.record }) else {
        return false
      }
      return PartialFailure.lastFault(among: runs[...index]).count > OutagePolicy.minFlaps
    }
  }

  private func dividedByError(_ stretch: [FailedWork]) -> [[FailedWork]] {
    var faults = [stretch]
    let inOrder = errors.sorted { left, right in left.span.begins(before: right.span) }
    for error in inOrder.filter(\.span.canStandAlone).prefix(OutagePolicy.maxLines) {
      guard let start = error.span.first.time, !isAmidError(start), let rest = faults.last else {
        continue
      }
      let halves = Self.halves(of: rest, at: start)
      // An error whose log was deleted may have gone on.
      let replacesError = errors.contains { earlier in
        earlier.service == error.service && earlier.words != error.words && !earlier.isCutOff
          && earlier.distance(to: halves[0]) != nil
      }
      if replacesError, halves.allSatisfy({ half in half.span?.canStandAlone == true }) {
        faults = faults.dropLast() + halves
      }
    }
    return faults
  }

  private func isAmidError(_ time: Timestamp) -> Bool {
    errors.flatMap(\.bursts).contains { burst in
      guard let first = burst.first.time, let last = burst.last.time else { return false }
      return min(time.seconds(since: first), last.seconds(since: time)) > HealthPolicy.sameEvent
    }
  }

  private static func halves(of work: [FailedWork], at time: Timestamp) -> [[FailedWork]] {
    let earlier = work.prefix { share in
      time.seconds(since: share.failures.first.time ?? time) > OutagePolicy.streamSkew
    }
    return [Array(earlier), Array(work.dropFirst(earlier.count))]
  }
}
