import Basics
package import Findings

/// Finds the periods in which the work of a stack suffered, and the size of each.
///
/// A proxy and its application both log a failed request. Bursts that overlap in time are therefore
/// one outage, whose size is counted once: in the log of the service nearest to the clients.
package struct OutagePeriods {
  /// Reads a burst of lines by the rules of its service; nil if they report no failure.
  package typealias LineReader = (Activity.Kind, Burst, _ service: String) -> Symptom?

  /// With the logs of the containers that are gone.
  let services: [ServiceTimeline]
  /// As the present containers show them, which alone decide a state.
  private let present: [ServiceTimeline]
  let read: LineReader
  var ofWork: [OutageOnset] = []
  /// How many the user accepts.
  package private(set) var ignored: Int = 0

  /// Finds the periods of work; the user may accept waiting work by its id and its root.
  package init(
    _ present: [ServiceTimeline], withDeletedLogs whole: [ServiceTimeline]? = nil, now: Timestamp?,
    read: @escaping LineReader,
    isIgnored: (_ id: String, _ root: String) -> Bool
  ) {
    self.present = present
    services = (whole ?? present).withProxiesByTraffic
    self.read = read
    let all = onsets(
      of: outagesOfWork(now: now).compactMap(endedWithItsContainer).flatMap(dividedByFault))
    ofWork = all.filter { period in
      !period.outage.isSilent || !isIgnored(period.outage.id, RootSearch.incident(of: period).root)
    }
    ignored = all.count - ofWork.count
  }

  /// History never makes the present faulty: what only a deleted log shows is over.
  private func endedWithItsContainer(_ outage: Outage) -> Outage? {
    guard outage.status == .ongoing,
      let (own, whole) = zip(present, services).first(where: { own, _ in own.name == outage.front })
    else { return outage }
    let deletedRecords = whole.activity.records - own.activity.records
    guard deletedRecords > 0, own.replicas.isEmpty || !outage.keepsClientsWaiting else {
      return outage
    }
    // A gap has no end until the present container has done some work.
    if outage.measure == .gap {
      return outage.failures.first.record > deletedRecords ? outage : nil
    }
    var result = outage
    if outage.failures.last.record <= deletedRecords { result.status = .over }
    return result
  }

  /// What began with each outage, once the episodes of each fault are joined.
  private func onsets(of outages: [Outage], besides known: [Outage] = []) -> [OutageOnset] {
    let episodes = outages.map { outage in
      OutageOnset(outage, among: known + outages, services, read)
    }
    let joined = RecurringFaults(periods: episodes).outages
    guard joined.count < episodes.count else { return episodes }
    return joined.map { outage in OutageOnset(outage, among: known + joined, services, read) }
  }

  /// A service has one state and one diagnosis, so the faults that go on in it are parts of one outage.
  private func dividedByFault(_ whole: Outage) -> [Outage] {
    let faults = OutageDivision(whole, services).outages { candidate, all in
      OutageOnset(candidate, among: all, services, read).isDeployment
    }
    let open = faults.filter { fault in fault.status == .ongoing }
    guard open.count > 1 else { return faults }
    let incidents = open.map { fault in
      RootSearch.incident(of: OutageOnset(fault, among: faults, services, read))
    }
    let ofRoots = incidents.map(\.root).distinct().map { root in
      let parts = incidents.filter { incident in incident.root == root }.compactMap(\.outage)
      return whole.narrowed(to: parts)
    }
    return faults.filter { fault in fault.status != .ongoing } + ofRoots
  }

  /// Of several kinds at one time, the gravest stands for all.
  private func outagesOfWork(now: Timestamp?) -> [Outage] {
    let time = (services.map(\.log.end.time) + [now]).compactMap { $0 }.max()
    let logs = services.flatMap { service in
      let replicas = service.replicas.sorted { $0.key < $1.key }.map(\.value)
      let end = Occurrence(record: service.log.end.record + 1, line: 0, time: time)
      return (replicas.isEmpty ? [service.activity] : replicas).map { activity in
        WorkLog(service: service, activity: activity, end: end)
      }
    }
    let gaps = logs.map { GapPeriods(log: $0, services: services) }
    let waits = logs.map(SlowPeriods.init)
    var failed: [Outage] = []
    for service in services {
      for var outage in service.failedPeriods {
        outage.isCut = beginsLog(outage.failures, of: service)
        outage.isEndLost = service.activity.isLost(after: outage.failures)
        failed.append(outage)
      }
    }
    let kinds: [[Outage]] = [
      failed, services.flatMap(\.lostRoutes), waits.flatMap(\.abandoned), gaps.flatMap(\.down),
      gaps.flatMap(\.stalled), gaps.flatMap(\.skipped), waits.flatMap(\.slow),
    ]
    var found: [Outage] = []
    for outage in kinds.flatMap({ Self.overlapping($0).compactMap(atFront) }) {
      // A gap seems to last as long as the lines after a look are lost.
      let front = services.first { service in service.name == outage.front }
      let looks = outage.measure == .gap ? front?.activity.lostPeriods ?? [] : []
      let look = looks.map(\.lowerBound).first { time in outage.overlaps(time, nil, within: 0) }
      var seen = outage
      if let look, outage.status != .ongoing { seen.failures.last.time = look }
      if let graver = found.firstIndex(where: { Self.covers($0, seen) }) {
        found[graver].slowWork += outage.slowWork
      } else {
        found.append(outage)
      }
    }
    return found
  }

  /// Whether an outage has most of the time of another, and does not end while that goes on.
  private static func covers(_ outage: Outage, _ other: Outage) -> Bool {
    guard outage.overlaps(other.first, other.last, within: 0) else { return false }
    let before = outage.failures.first.seconds(since: other.failures.first) ?? 0
    let after = other.failures.last.seconds(since: outage.failures.last) ?? 0
    if other.status == .ongoing { return outage.status == .ongoing && after <= OutagePolicy.lead }
    let outside = max(0, before) + max(0, after)
    return outside <= max(OutagePolicy.lead, (other.failures.seconds ?? 0) / 2)
  }

  /// The periods of errors that have ended, where no failed requests or jobs show them.
  func ofErrors(_ health: [String: ServiceHealth]) -> [OutageOnset] {
    let known = ofWork.map(\.outage)
    let all = present.flatMap { service -> [Outage] in
      guard let health = health[service.name] else { return [] }
      return EndedErrors(service: service, health: health, stack: services).series.map { burst in
        Outage(front: service.name, failures: burst, measure: .errorLines)
      }
    }
    let others = all.filter { outage in
      !known.contains { $0.overlaps(outage.first, outage.last, within: OutagePolicy.lead) }
    }
    let found: [Outage] = Self.overlapping(others).compactMap { group in
      guard var outage = group.max(by: { $0.failures.count < $1.failures.count }) else {
        return nil
      }
      // The size is that of all kinds of errors in the log that has the largest one.
      let bursts = group.filter { $0.front == outage.front }.map(\.failures)
      let period = Burst(spanning: bursts) ?? outage.failures
      let front = present.first { service in service.name == outage.front }
      let count = max(period.count, front?.errorCount(within: period) ?? 0)
      outage.failures = Burst(first: period.first, last: period.last, count: count)
      outage.status = .over
      return outage
    }
    return onsets(of: found, besides: known)
  }

  /// The largest groups of outages that overlap in time.
  private static func overlapping(_ outages: [Outage]) -> [[Outage]] {
    let groups = outages.overlapping(within: HealthPolicy.sameEvent, by: \.failures)
    let sizes = groups.map { group in group.map(\.failures.count).max() ?? 0 }
    let kept = groups.indices.sorted { (sizes[$0], $0) > (sizes[$1], $1) }.prefix(
      OutagePolicy.maxOutages)
    return kept.sorted().map { groups[$0] }
  }

  /// Whether neither a success nor a start precedes the failures, as after a rotation.
  private func beginsLog(_ burst: Burst, of service: ServiceTimeline) -> Bool {
    let first = burst.first
    let hasBanner = service.activity.kinds.contains { kind in
      !kind.role.isTrouble && kind.bursts.kept.first?.first.record ?? .max < first.record
    }
    // A client without a banner starts together with the servers that have one.
    let isStackStarting = services.contains { other in
      let distance = other.log.start.flatMap { first.time?.seconds(since: $0) } ?? .infinity
      return other.name != service.name && other.log.starts > 0
        && abs(distance) <= OutagePolicy.lead
    }
    let age = service.container?.started.flatMap { first.time?.seconds(since: $0) } ?? .infinity
    return service.activity.failures.kept.first?.first == first && first.successes == 0
      && !hasBanner && !isStackStarting && age > OutagePolicy.lead
  }

  /// The outage as the service nearest to the clients saw it.
  private func atFront(_ group: [Outage]) -> Outage? {
    let names = Set(group.map(\.front))
    let front = services.filter { names.contains($0.name) }.nearestToClientsFirst { service in
      let failed = group.filter { $0.front == service.name }.reduce(0) { $0 + $1.failures.count }
      // A caller is as often slow as its server, but has other work too.
      return group[0].kind == .slow ? service.activity.requests : failed
    }.first
    let own = group.filter { $0.front == front?.name }
    guard var outage = own.first else { return nil }
    // The replicas of the front have bursts of their own.
    for other in own.dropFirst() {
      outage.failures.add(other.failures)
      (outage.requests, outage.gaps) = (nil, other.gaps)
      outage.refusalStatuses.formUnion(other.refusalStatuses)
      if other.route != outage.route { outage.route = nil }
      if other.status == .ongoing { outage.status = .ongoing }
    }
    outage.services = names
    outage.slowWork = Self.joined(group.flatMap(\.slowWork))
    return outage
  }

  /// One entry for each route of a service, the longest total wait first.
  static func joined(_ work: [Outage.SlowWork]) -> [Outage.SlowWork] {
    work.distinct { [$0.service, $0.route] }.map { first in
      let same = work.filter { $0.service == first.service && $0.route == first.route }
      var sum = first
      sum.bursts = same.flatMap(\.bursts)
      return sum
    }.sorted { $0.wait > $1.wait }
  }
}

extension Outage {
  /// The outage with only some of its concurrent faults.
  fileprivate func narrowed(to faults: [Outage]) -> Outage {
    guard var joined = faults.first else { return self }
    joined.line = nil
    guard faults.count > 1, let all = Burst(spanning: faults.map(\.failures)) else { return joined }
    if all.count == failures.count {
      joined = self
    } else {
      joined.failures = all
      joined.route = nil
    }
    joined.parts = faults.sorted { left, right in
      left.failures.first.record < right.failures.first.record
    }
    return joined
  }

  /// Without times, only a line of the front's own log can be placed.
  func contains(_ moment: Moment, of service: String) -> Bool {
    guard first == nil else { return overlaps(moment.time, nil, within: HealthPolicy.minQuiet) }
    return service == front && failures.first.record <= moment.record
      && moment.record <= failures.last.record
  }

  /// Whether something of a service happened in its time; without times, only the service tells.
  package func meets(_ start: Timestamp?, _ end: Timestamp?, of service: String?) -> Bool {
    first == nil ? service == front : overlaps(start, end, within: OutagePolicy.lead)
  }
}
