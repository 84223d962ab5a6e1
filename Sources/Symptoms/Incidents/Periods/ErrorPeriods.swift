import Findings
import Health

/// Finds the series of errors that were a fault and have ended, where no request or job shows them.
struct ErrorPeriods {
  let stack: Stack
  /// As the present containers show them.
  let present: [ServiceTimeline]
  let health: [String: ServiceHealth]

  /// Those that overlap are one period, which is counted in the log that has the largest series.
  func all(besides known: [Outage]) -> [Outage] {
    let series = present.flatMap { service -> [(service: ServiceTimeline, burst: Burst)] in
      self.series(of: service).map { burst in (service: service, burst: burst) }
    }.filter { _, burst in
      !known.contains { other in other.span.shared(with: burst.span) >= -OutagePolicy.lead }
    }
    let periods = series.overlapping(within: HealthPolicy.sameEvent, by: \.burst).compactMap {
      group -> Outage? in
      guard let front = group.max(by: { $0.burst.count < $1.burst.count })?.service,
        var errors = Burst(spanning: group.filter { $0.service.name == front.name }.map(\.burst))
      else { return nil }
      errors.count = max(errors.count, Self.errorCount(of: front, within: errors))
      var period = Outage(front: front.name, failures: errors, measure: .errorLines)
      period.status = .over
      return period
    }
    return periods.flatMap(dividedByRestarts).largest(by: \.failures.count)
  }

  /// A rolling restart keeps a node logging the same errors, each time about another peer.
  private func dividedByRestarts(_ period: Outage) -> [Outage] {
    guard let front = stack[period.front], let cluster = front.timeline.cluster,
      case let intervals = front.activity.intervals, Double(intervals.length) <= OutagePolicy.lag
    else { return [period] }
    let peers = stack.services.filter { $0 !== front && $0.timeline.cluster == cluster }
    let stops = peers.flatMap { peer in
      let earlier = peers.filter { other in other !== peer }.flatMap(\.runs.starts)
      return peer.runs.stops.filter { stop in
        stop.kind == .exit && earlier.contains(where: Span(period.span.first, stop.time).contains)
      }.map(\.time)
    }
    let length = Double(intervals.length)
    let bars = intervals.all.filter { interval in interval.counts.errors > 0 }.map { interval in
      (start: intervals.start(of: interval), errors: interval.counts.errors)
    }.filter { bar in Span(period.span.first - length, period.span.last).contains(bar.start.clock) }
    // The errors must have paused between the start of one node and the stop of the next.
    let cut = bars.indices.dropFirst().first { index in
      let (earlier, later) = (bars[index - 1].start.clock, bars[index].start.clock)
      return later - earlier > length + OutagePolicy.lag
        && stops.contains { stop in abs(stop - later) <= OutagePolicy.lag }
    }
    guard let cut else { return [period] }
    var (first, rest) = (period, period)
    first.failures.last.time = max(bars[cut - 1].start, period.first ?? bars[0].start)
    rest.failures.first.time = bars[cut].start
    first.failures.count = bars[..<cut].map(\.errors).reduce(0, +)
    rest.failures.count = bars[cut...].map(\.errors).reduce(0, +)
    return [first] + dividedByRestarts(rest)
  }

  private static func errorKinds(of service: ServiceTimeline) -> [Activity.Kind] {
    service.activity.kinds.filter { kind in
      kind.role == .error && service.backgroundReason(of: kind.first.errorKey) == nil
    }
  }

  /// Of a burst that reaches beyond the period, only the first and the last line have a known place.
  private static func errorCount(of service: ServiceTimeline, within period: Burst) -> Int {
    errorKinds(of: service).flatMap(\.bursts.kept).reduce(0) { sum, burst in
      let endsInside = [burst.first, burst.last].count { end in
        period.first.record <= end.record && end.record <= period.last.record
      }
      return sum + (endsInside == 2 ? burst.count : endsInside)
    }
  }

  private func series(of service: ServiceTimeline) -> [Burst] {
    guard let health = health[service.name] else { return [] }
    let ended = zip(service.symptoms, health.symptoms).filter { symptom, decision in
      symptom.level >= .error && symptom.isSeries && [.past, .background].contains(decision.status)
    }
    guard !ended.isEmpty else { return [] }
    let trouble = health.status.state == .recovered ? health.pastTrouble : nil
    // Some servers log each rejected request as an error.
    let refusals = service.activity.routes.flatMap(\.refusals.kept).map(\.first.record)
    return Self.errorKinds(of: service).flatMap { kind in
      kind.bursts.kept.filter { burst in
        // A few lines at one moment, as when a peer is restarted, are no outage.
        guard burst.count >= HealthPolicy.minRepeats, burst.seconds ?? 0 > HealthPolicy.sameEvent,
          !refusals.contains(burst.first.record)
        else { return false }
        let interruptedWork = burst.canStandAlone && burst.first.record > HealthPolicy.longSeries
        return ended.contains { symptom, decision in
          let isPast =
            decision.status == .past && symptom.first.record <= burst.last.record
            && burst.last.record <= symptom.last.record
          return isPast && (trouble?.kind == .failed || trouble != nil && interruptedWork)
            || burst.canStandAlone && symptom.group?.key.matches(kind.first.errorKey) == true
              && isRepeatedByClient(symptom, of: service.name, during: burst)
        }
      }
    }
  }

  /// Whether a client that had worked logged the same error meanwhile, and has worked since.
  ///
  /// A repair deletes the client's log, so the server's log has the exact period and count.
  private func isRepeatedByClient(_ symptom: Symptom, of server: String, during burst: Burst)
    -> Bool
  {
    guard let identity = symptom.group.map({ group in ErrorIdentity(group.error) }) else {
      return false
    }
    return stack.services.prefix(OutagePolicy.maxServices).contains { client in
      client.name != server
        && client.activity.errors.all.contains { group in
          !group.key.isWarning
            && group.bursts.kept.contains { own in
              abs(own.first.clock - burst.first.clock) <= HealthPolicy.sameEvent
                && own.first.record > HealthPolicy.longSeries
            } && ErrorIdentity(group.error).passesOn(identity)
        }
        && client.timeline.lastSuccessOrResult?.time?.clock ?? 0 > burst.last.clock
          + OutagePolicy.lag
    }
  }
}
