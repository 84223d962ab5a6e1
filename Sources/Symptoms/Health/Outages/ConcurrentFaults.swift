import Findings

/// Divides failed work in which several faults overlap.
///
/// Routes belong to different faults if they began or ceased to fail at different times, each with an
/// error that the others lack. Neither suffices alone: a database that is down gives many kinds of
/// errors, and a route that is seldom used notices it late.
struct ConcurrentFaults {
  let work: [FailedWork]
  let services: [ServiceTimeline]

  /// The work of each fault.
  var faults: [[FailedWork]] {
    let faults = routesByTime
    return faults.count > 1 && haveOwnErrors(faults) ? faults : [work]
  }

  /// Adds each route to the larger fault that is nearest in time, unless it clearly differs.
  private var routesByTime: [[FailedWork]] {
    var faults: [(work: [FailedWork], span: Burst)] = []
    for route in work.byRoute {
      guard let span = route.span else { continue }
      let distances = faults.map { fault in fault.span.distance(to: span) }
      guard let distance = distances.min(), let nearest = distances.firstIndex(of: distance),
        distance <= span.tolerance || !span.canStandAlone,
        let joined = Burst(spanning: [faults[nearest].span, span])
      else {
        faults.append((route, span))
        continue
      }
      faults[nearest] = (faults[nearest].work + route, joined)
    }
    return faults.map(\.work)
  }

  private func haveOwnErrors(_ faults: [[FailedWork]]) -> Bool {
    guard let period = work.span else { return false }
    let errors = ErrorSeries.all(during: period, in: services)
    let leastDistances = errors.map { error in faults.compactMap(error.distance).min() }
    let wordings = faults.map { fault in
      // One error that names each route is still one error.
      let routeWords = Set(fault.routes.flatMap(WorkSign.words))
      let own = zip(errors, leastDistances).filter { error, least in
        least != nil && error.distance(to: fault) == least
      }
      return Set(own.map { error, _ in error.words.subtracting(routeWords) })
    }
    return wordings.allSatisfy { own in
      own.contains { wording in wordings.count { other in other.contains(wording) } == 1 }
    }
  }
}
