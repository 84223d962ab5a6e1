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
  private let services: [ServiceTimeline]
  private let errors: [ErrorSeries]

  init(
    _ work: [FailedWork], of front: Activity, between deployments: [Burst],
    _ services: [ServiceTimeline]
  ) {
    (self.work, self.deployments, self.services) = (work, deployments, services)
    runs = front.routes.flatMap(\.failures.kept)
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

  /// Episodes are different faults if one has an error or a gateway status that the other lacks.
  private func dividedByPause(_ stretch: [FailedWork]) -> [[FailedWork]] {
    stretch.split(where: isPause).reduce(into: []) { faults, episode in
      guard let earlier = faults.last else { return faults.append(episode) }
      let differsInStatus = Set(earlier.map(\.isGatewayError)).isDisjoint(
        with: episode.map(\.isGatewayError))
      if differsInStatus && max(earlier.total, episode.total) >= OutagePolicy.minFailures
        || hasError(episode, lackedBy: earlier) || hasError(earlier, lackedBy: episode)
      {
        faults.append(episode)
      } else {
        faults[faults.count - 1] += episode
      }
    }
  }

  /// Whether work succeeded between two failures, and neither a route's failures nor an error went on.
  private func isPause(after earlier: Occurrence, before later: Occurrence) -> Bool {
    guard let seconds = later.seconds(since: earlier), seconds > OutagePolicy.lag,
      later.successes - earlier.successes >= HealthPolicy.minRepeats,
      let middle = earlier.time?.adding(seconds: Int64(seconds / 2))
    else { return false }
    return !isAmidError(middle)
      && !runs.contains { run in
        run.first.record <= earlier.record && later.record <= run.last.record
      }
  }

  private func hasError(_ episode: [FailedWork], lackedBy other: [FailedWork]) -> Bool {
    guard episode.total >= OutagePolicy.minFailures, let period = other.span else { return false }
    // A few stray failures do not prolong a fault, whatever a lost log said of them.
    let witnesses = services.filter { service in
      period.count < OutagePolicy.minFailures || !service.lacksLog(of: period)
    }
    return Self.newErrors(with: episode, in: witnesses).contains { error in
      error.distance(to: episode) != nil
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
