import Findings
import Health

/// What the stops and starts of the services say about a period.
extension Circumstances {
  /// Whether an event lies beyond the middle of a pause between this period and another.
  private func belongsToNeighbor(_ time: Double) -> Bool {
    neighbors.contains { other in
      let pause = -other.shared(with: span)
      let distance = other.first < span.first ? span.first - time : time - span.last
      return pause > OutagePolicy.lag && distance > pause / 2
    }
  }

  /// Whether another period of the front ends or begins with this one, as a deployment does.
  var touchesNeighbor: Bool {
    neighbors.contains { other in other.shared(with: span) >= -OutagePolicy.lag }
  }

  func lastStart(of service: Service) -> Double? {
    // The start that ends a fault comes only after the failures of its deployment.
    let deployment = neighbors.first { other in
      abs(other.first - span.last) <= OutagePolicy.lag
        && other.length <= IncidentPolicy.maxDeployment
    }
    let end = (deployment ?? span).last + OutagePolicy.lead
    return service.runs.starts.last { start in
      start > span.first && start <= end && (deployment != nil || !belongsToNeighbor(start))
    }
  }

  /// Whether the failures ended when it started, or go on only until then.
  func hasStartedAtEnd(_ service: Service) -> Bool {
    lastStart(of: service) ?? 0 >= span.last - min(OutagePolicy.lead, span.length / 2)
  }

  /// Whether it was started or reloaded as the period began, in a stack that had worked.
  func wasChanged(_ service: Service) -> Bool {
    let onset = Span(
      span.first - OutagePolicy.lead, min(span.middle, span.first + OutagePolicy.lead))
    return followsSuccess
      && (service.runs.starts + service.runs.reloads).contains { time in
        onset.contains(time) && !belongsToNeighbor(time)
      }
  }

  /// Whether it crashed as the period began, or was started again and again.
  func hasCrashed(_ service: Service) -> Bool {
    !service.runs.crashes(in: Span(earliest, span.last)).isEmpty || service.runs.isLooping(in: span)
  }

  /// The stop with which the period began, if the service crashed or stayed away for most of it.
  func stop(of service: Service) -> Runs.Stop? {
    guard !service.timeline.isFinishedJob else { return nil }
    let onset = Span(
      earliest, span.first + max(OutagePolicy.lag, min(OutagePolicy.lead, span.length / 2)))
    let stops = service.runs.stops.filter { onset.contains($0.time) && !belongsToNeighbor($0.time) }
    if let crash = stops.first(where: { stop in stop.kind == .crash }) { return crash }
    if service.runs.isLooping(in: span) {
      return service.runs.crashes(in: span).first ?? Runs.Stop(time: span.first, kind: .crash)
    }
    guard let stop = stops.last(where: { stop in stop.kind != .announced }) ?? stops.last else {
      return nil
    }
    let back = service.runs.starts.first { start in start > stop.time }
    let away = Span(min(span.middle, stop.time + HealthPolicy.sameEvent), span.middle)
    // A front that has logged the failures was running.
    guard back ?? .infinity >= span.middle,
      service.activity.counts(within: away)?.records ?? 0 == 0,
      service !== front || period.measure == .gap
    else { return nil }
    // A reload or a single worker announces a stop too, but then the log simply goes on.
    let log = service.timeline.log
    let endsLog =
      service.timeline.isLogOnly && log.ready != nil && log.end.time?.clock ?? 0 <= away.first
    let isProven = stop.kind != .announced || period.kind == .down || lastStart(of: service) != nil
    return isProven || endsLog ? stop : nil
  }
}
