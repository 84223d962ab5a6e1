package import Findings

/// Finds the series of errors in one service's log that were a fault and have ended.
struct EndedErrors {
  let service: ServiceTimeline
  let health: ServiceHealth
  /// All services, with the logs of their deleted containers.
  let stack: [ServiceTimeline]

  var series: [Burst] {
    let trouble = health.status.state == .recovered ? health.pastTrouble : nil
    let past = errors { status in status == .past }
    let dismissed = errors { status in status == .past || status == .background }
    // Some servers log each rejected request as an error.
    let refusals = service.activity.routes.flatMap(\.refusals.kept).map(\.first.record)
    return service.errorKinds.flatMap { kind in
      kind.bursts.kept.filter { burst in
        guard Self.isSeries(burst), !refusals.contains(burst.first.record) else { return false }
        let isOwnFault = trouble?.kind == .failed || precedesCrashes(burst, trouble)
        return isOwnFault && past.contains { symptom in symptom.spans(burst.last) }
          || dismissed.contains { symptom in
            symptom.group?.key.matches(kind.first.errorKey) == true
              && isRepeatedByClient(symptom, during: burst)
          }
      }
    }
  }

  /// Whether some errors interrupted the work of a run, and ended long before a crash.
  private func precedesCrashes(_ burst: Burst, _ trouble: Incident?) -> Bool {
    guard trouble?.kind == .down, burst.canStandAlone, let end = burst.last.time,
      let crash = trouble?.since ?? trouble?.until
    else { return false }
    let laterWork = WorkHistory(service.activity).lastWorkLine(after: burst.last.record)
    return crash.seconds(since: end) > HealthPolicy.repairDelay && laterWork != nil
      && burst.first.record > HealthPolicy.longSeries
  }

  private func errors(where isWanted: (SymptomStatus) -> Bool) -> [Symptom] {
    zip(service.symptoms, health.symptoms).compactMap { symptom, decision in
      isWanted(decision.status) && symptom.level >= .error ? symptom : nil
    }
  }

  /// Whether a client that had worked logged the same error meanwhile, and has worked since.
  ///
  /// A repair deletes the client's log, so the server's log has the exact period and count.
  private func isRepeatedByClient(_ symptom: Symptom, during burst: Burst) -> Bool {
    guard burst.canStandAlone, let end = burst.last.time, let error = symptom.group?.error
    else { return false }
    let identity = ErrorIdentity(error)
    return stack.prefix(OutagePolicy.maxServices).contains { client in
      guard client.name != service.name,
        client.lastSuccessOrResult?.time?.seconds(since: end) ?? 0 > OutagePolicy.lag
      else { return false }
      return client.activity.errors.all.contains { group in
        !group.key.isWarning
          && group.bursts.kept.contains { own in
            abs(own.first.seconds(since: burst.first) ?? .infinity) <= HealthPolicy.sameEvent
              && own.first.record > HealthPolicy.longSeries
          } && ErrorIdentity(group.error).passesOn(identity)
      }
    }
  }

  /// A few lines at one moment, as when a peer is restarted, are no outage.
  private static func isSeries(_ burst: Burst) -> Bool {
    burst.count >= HealthPolicy.minRepeats && burst.seconds ?? 0 > HealthPolicy.sameEvent
  }
}

extension Symptom {
  fileprivate func spans(_ place: Occurrence) -> Bool {
    first.record <= place.record && place.record <= last.record
  }
}

extension ServiceTimeline {
  /// A worker may log its results as plain lines, which do not count as jobs.
  fileprivate var lastSuccessOrResult: Moment? {
    log.successes.last ?? WorkHistory(activity).lastWorkLine(after: 0)
  }

  /// Whether it logged a series of results before an error.
  package func loggedResults(before error: Occurrence) -> Bool {
    TaskLines(activity).series.contains { lines in
      lines.reportsResult && !lines.isGauge
        && lines.count(after: 0) - lines.count(after: error.record) >= HealthPolicy.minRepeats
    }
  }

  fileprivate var errorKinds: [Activity.Kind] {
    notableKinds.filter { kind in kind.role == .error }
  }

  /// Counts the errors of a period, also the single ones that make no outage by themselves.
  ///
  /// Of a burst that reaches beyond the period, only the first and the last line have a known place.
  func errorCount(within period: Burst) -> Int {
    errorKinds.flatMap(\.bursts.kept).reduce(0) { sum, burst in
      let endsInside = [burst.first, burst.last].count { end in
        period.first.record <= end.record && end.record <= period.last.record
      }
      return sum + (endsInside == 2 ? burst.count : endsInside)
    }
  }
}
