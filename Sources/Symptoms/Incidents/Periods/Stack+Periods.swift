import Basics
import Findings
import Health

/// Cuts the periods of a whole stack from its attempts alone.
extension Stack {
  /// The periods in which work suffered, in the order of time.
  ///
  /// A proxy and its application both log a bad attempt, so it counts once: in the log that is
  /// nearest to the clients. Of several kinds at one time, the gravest stands for all.
  func periodsOfWork() -> [Outage] {
    let byFailures = nearestToClientsFirst(by: \.failures.count)
    let byRequests = nearestToClientsFirst(by: \.requests)
    func waits(of service: Service) -> [WaitingPeriods] {
      service.timeline.logs.map { log in WaitingPeriods(service: service, activity: log, end: end) }
    }
    let silences = services.flatMap { service in
      service.timeline.logs.flatMap { log in
        SilentPeriods(service: service, activity: log, stack: self).all
      }
    }
    let nearness = Dictionary(zip(byRequests.map(\.name), 0...)) { first, _ in first }
    let kinds: [[Outage]] = [
      byFailures.flatMap { service in
        (service.activity.failures.count > 0 ? FailedPeriods(of: service, in: self).all : [])
          + waits(of: service).flatMap(\.abandoned)
      },
      byRequests.flatMap(\.timeline.refusedPeriods),
      silences.sorted { nearness[$0.front] ?? .max < nearness[$1.front] ?? .max },
      byRequests.flatMap(waits).flatMap(\.slow),
    ]
    var found: [Outage] = []
    for kind in kinds {
      let known = found.count
      for period in kind { add(period, to: &found) }
      found = found.prefix(known) + Array(found.dropFirst(known)).largest(by: \.failures.count)
    }
    return found.sorted { left, right in left.span.first < right.span.first }
  }

  private func add(_ period: Outage, to found: inout [Outage]) {
    let overlapping = found.indices.filter { index in
      found[index].first != nil && period.first != nil
        && found[index].span.shared(with: period.span) >= -HealthPolicy.sameEvent
        && mayBeConnected(found[index].front, period.front)
    }
    let ofFront = overlapping.filter { index in found[index].front == period.front }
    let alike = ofFront.filter { index in found[index].counts(with: period) }
    if let first = alike.first {
      found[first] = (alike.dropFirst().map { index in found[index] } + [period])
        .reduce(found[first]) { whole, more in whole.adding(more) }
      for index in alike.dropFirst().reversed() { found.remove(at: index) }
      return
    }
    // The faults of one log have been divided already.
    let others = overlapping.filter { !period.isFailedWork || !ofFront.contains($0) }
    let shared = others.map { index in max(0, found[index].span.shared(with: period.span)) }
    let outside = period.span.length - shared.reduce(0, +)
    let hasEnded = others.allSatisfy { index in found[index].status != .ongoing }
    guard !others.isEmpty, outside <= max(OutagePolicy.lead, period.span.length / 2),
      period.status != .ongoing || !hasEnded || period.isFailedWork
    else { return found.append(period) }
    for (index, seconds) in zip(others, shared) where seconds > 0 || others.count == 1 {
      if found[index].kind == period.kind { found[index].services.insert(period.front) }
      let slowWork = period.slowWork.filter { slow in
        slow.bursts.contains { 2 * $0.span.shared(with: found[index].span) >= $0.span.length }
      }
      found[index].slowWork = (found[index].slowWork + slowWork).joinedByRoute
    }
  }
}

extension Outage {
  var isFailedWork: Bool { kind == .failed && measure == .work && !consistsOfRefusals }

  /// Whether another period of its front counts the same work: a replica's, or that of clients who left.
  fileprivate func counts(with other: Outage) -> Bool {
    guard !other.isFailedWork, kind == other.kind, consistsOfRefusals == other.consistsOfRefusals
    else { return false }
    return measure == other.measure || other.measure == .abandoned && !isConcurrent
  }

  /// One period with the failures of both.
  func adding(_ other: Outage) -> Outage {
    var sum = self
    sum.failures = Burst(spanning: [failures, other.failures]) ?? failures
    if measure == .work {
      sum.abandoned += other.measure == .abandoned ? other.failures.count : other.abandoned
    }
    sum.slowWork = (slowWork + other.slowWork).joinedByRoute
    sum.services.formUnion(other.services)
    sum.refusalStatuses.formUnion(other.refusalStatuses)
    sum.isEndLost = isEndLost || other.isEndLost
    sum.isConcurrent = isConcurrent || other.isConcurrent
    // Other failures in between would be missing from a total.
    sum.requests = nil
    if other.route != route { sum.route = nil }
    if other.status == .ongoing { sum.status = .ongoing }
    return sum
  }
}

extension [Outage.SlowWork] {
  /// One entry for each route of a service, the longest total wait first.
  var joinedByRoute: [Outage.SlowWork] {
    distinct { work in [work.service, work.route] }.map { first in
      var sum = first
      sum.bursts = filter { $0.service == first.service && $0.route == first.route }.flatMap(
        \.bursts)
      return sum
    }.sorted { left, right in left.wait > right.wait }
  }
}
