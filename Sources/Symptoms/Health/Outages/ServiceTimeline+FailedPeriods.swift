import Findings

/// The periods in which the work of one service failed.
extension ServiceTimeline {
  var failedPeriods: [Outage] {
    let scans = PathScans(activity)
    var outages = activity.failures.kept.filter { burst in
      (burst.count >= OutagePolicy.minFailures || wasDiagnosed(burst))
        && !scans.contain(record: burst.last.record)
        && burst.successes <= burst.count * OutagePolicy.maxSuccessesPerFailure
    }.map { burst in
      var outage = Outage(front: name, failures: burst)
      outage.requests = activity.hasReplicas ? nil : burst.count + burst.successes
      outage.route = burst.successes > 0 ? onlyRoute(of: burst) : nil
      return outage
    }
    // A route that is seldom used can fail every time, and still be lost among the other requests.
    for route in activity.routes where !scans.explainFailures(of: route) {
      for burst in route.failures.kept where burst.count >= OutagePolicy.minFailures {
        // Crawlers ask for a path that never existed once in a while, for months.
        let isSparse = burst.seconds ?? 0 > HealthPolicy.longTime * Double(burst.count)
        if isSparse, route.successes == 0 { continue }
        let covered = outages.filter { $0.failures.meets(burst) }
        guard covered.reduce(0, { $0 + $1.failures.count }) < burst.count else { continue }
        outages.removeAll(where: covered.contains)
        var outage = Outage(front: name, failures: burst)
        outage.route = route.text.isEmpty ? nil : route.text
        outages.append(outage)
      }
    }
    guard !outages.isEmpty else { return [] }
    let routes = RouteHistories(activity)
    for index in outages.indices {
      outages[index].unit = activity.unit
      let failures = outages[index].failures
      let later = successes(after: failures.last.record)
      if routes.hasRecovered(from: failures, laterSuccesses: later) {
        outages[index].status = .over
      }
    }
    // History never changes what is said of the present.
    return outages.filter { outage in
      outage.status == .over || outage.failures.count >= OutagePolicy.minFailures
    }
  }

  /// Whether an earlier report found a cause while some of its failures went on.
  func wasDiagnosed(_ failures: Burst) -> Bool {
    failures.count >= HealthPolicy.minRequestFailures && diagnoses.contains(where: failures.wentOn)
  }

  private func onlyRoute(of burst: Burst) -> String? {
    let route = activity.routes.first { route in
      route.failures.kept.filter(burst.contains).reduce(0) { $0 + $1.count } == burst.count
    }
    return route.flatMap { $0.text.isEmpty ? nil : $0.text }
  }

  /// The failures of an open period, without those of the earlier faults in it.
  private func openFailures(in period: Outage, among services: [ServiceTimeline]) -> Burst {
    let faults = OutageDivision(period, services).outages { _, _ in false }
    let open = faults.filter { fault in fault.status == .ongoing }
    return Burst(spanning: open.map(\.failures)) ?? period.failures
  }

  /// Adds the failed requests of a service that also succeeds, where no single route shows them.
  package mutating func addIntermittentFailures(among services: [ServiceTimeline]) {
    let open = failedPeriods.last { period in
      period.status == .ongoing && RouteHistories(activity).isIntermittent(period.failures)
    }
    guard let failures = open.map({ period in openFailures(in: period, among: services) }),
      failures.count >= HealthPolicy.longSeries,
      RouteHistories(activity).isIntermittent(failures),
      let request = activity.lastRequests.lastFailure,
      !symptoms.contains(where: { symptom in symptom.route?.isPartial == true })
    else { return }
    let symptom = Symptom(.failedRequests, request.text, in: failures)
    // The indexes of the other symptoms must stay, so a shorter run is replaced in its place.
    if let index = symptoms.firstIndex(where: { $0.kind == .failedRequests }) {
      symptoms[index] = symptom
    } else {
      symptoms.append(symptom)
    }
  }
}
