import Findings

/// The activity of one container; unlike that of a service with replicas, it is in the order of time.
struct WorkLog {
  let service: ServiceTimeline
  let activity: Activity
  /// The service's last record, at the time at which the evidence ends.
  let end: Occurrence

  var starts: [Timestamp] { service.starts.flatMap { [$0.first, $0.last] }.compactMap(\.time) }

  func isProbe(_ route: Activity.Route) -> Bool { service.probeRoutes.contains(route.text) }

  func outage(_ kind: Incident.Kind, _ burst: Burst, isOver: Bool) -> Outage {
    var outage = Outage(front: service.name, failures: burst)
    (outage.kind, outage.unit) = (kind, activity.requests > 0 ? activity.unit : .job)
    outage.status = isOver ? .over : .ongoing
    return outage
  }
}

extension Array {
  /// Groups the elements whose periods overlap, in the order of time; one without times stands alone.
  func overlapping(within seconds: Double, by period: (Element) -> Burst) -> [[Element]] {
    func start(_ element: Element) -> (Int64, Int) {
      (period(element).first.time?.nanoseconds ?? .max, period(element).first.record)
    }
    var groups: [(whole: Burst, elements: [Element])] = []
    for element in sorted(by: { start($0) < start($1) }) {
      let burst = period(element)
      if let end = groups.last?.whole.last, burst.first.seconds(since: end) ?? .infinity <= seconds
      {
        groups[groups.count - 1].whole.add(burst)
        groups[groups.count - 1].elements.append(element)
      } else {
        groups.append((burst, [element]))
      }
    }
    return groups.map(\.elements)
  }
}

extension Burst {
  /// One burst for several, in any order.
  init?(spanning bursts: [Burst]) {
    let inOrder = bursts.sorted { left, right in right.first.seconds(since: left.first) ?? 0 > 0 }
    guard let first = inOrder.first else { return nil }
    self = inOrder.dropFirst().reduce(into: first) { whole, next in whole.add(next) }
  }

  /// The seconds by which the starts or the ends of two bursts differ, whichever is more.
  func distance(to other: Burst) -> Double {
    guard let atStart = first.seconds(since: other.first),
      let atEnd = last.seconds(since: other.last)
    else { return .infinity }
    return max(abs(atStart), abs(atEnd))
  }
}
