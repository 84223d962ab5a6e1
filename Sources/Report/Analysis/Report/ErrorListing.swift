import Basics
import CauseSources
import Failures
import Findings
import Health
import ReportModel

/// Lists the error groups of all services, with what the health tables have decided about each.
struct ErrorListing {
  let timelines: [ServiceTimeline]
  let logs: [String: LogAnalysis]
  let health: StackHealth
  let table: ActivityTable
  let code: OwnCode

  /// The seconds around a start in which services miss each other.
  private static let startPeriod = 60.0
  /// A request logs its exception and the lines that pass it on within so many records.
  private static let maxRecordsToWrapper = 4
  /// The services with whose routes each other one is compared.
  private static let maxFronts = 8

  var list: ErrorList {
    var list = ErrorList()
    let first = timelines.flatMap { [$0.container?.started, $0.log.ready?.time] }.compactMap { $0 }
    let starts = first + table.rows.flatMap(\.starts)
    for service in timelines {
      let groups = service.activity.errors.all.compactMap { entry(of: $0, in: service, starts) }
      let logged = Self.joiningWrappers(groups, service.activity)
      list.entries +=
        logged + failedWork(of: service, besides: logged).foldingRoutes(of: service.activity)
      list.omitted += service.activity.errors.omitted
      list.otherWork.add(service.activity.otherWork)
      list.records += service.activity.recordsRead
    }
    list.entries.sort { Self.rank($0) > Self.rank($1) }
    list.services = timelines.count
    list.work = work.sorted { $0.count > $1.count }
    list.first = timelines.compactMap(\.log.start).min()
    list.last = timelines.compactMap(\.log.end.time).max()
    return list
  }

  /// The work of each service; requests that were passed on count where they came in.
  private var work: [ErrorList.Work] {
    var fronts: [ServiceTimeline] = []
    let working = timelines.filter { $0.activity.requests > 0 }
    return working.nearestToClientsFirst(by: \.activity.requests).map { service in
      var work = ErrorList.Work(service.name, service.activity)
      work.failed += service.refusedPeriods.map(\.failures.count).reduce(0, +)
      work.countedIn = fronts.prefix(Self.maxFronts).first { $0.passesRequests(to: service) }?.name
      if work.countedIn == nil { fronts.append(service) }
      return work
    }
  }

  private static func rank(_ entry: ErrorList.Entry) -> (Int, Int64, Int) {
    let merits = [
      entry.status != .startup, !entry.isWarning, entry.id != nil, entry.status == .current,
      entry.isNew, entry.error.type != nil,
    ]
    let merit = merits.reduce(0) { sum, holds in 2 * sum + (holds ? 1 : 0) }
    return (merit, entry.extent.last.time?.nanoseconds ?? .min, entry.extent.last.line)
  }

  /// Nil for an error that the user ignores.
  private func entry(of group: ErrorGroup, in service: ServiceTimeline, _ starts: [Timestamp])
    -> ErrorList.Entry?
  {
    let judged = zip(service.symptoms, health.services[service.name]?.symptoms ?? []).first {
      symptom, _ in
      symptom.kind != .failedRequests && symptom.last.record == group.last.record
    }
    let status = judged?.1.status
    guard status != .ignored else { return nil }
    let extent = Self.extent(of: group, in: service)
    var entry = ErrorList.Entry(service.name, group.error, sample: group.sample, extent: extent)
    (entry.id, entry.keys, entry.isWarning) = (group.key.id, [group.key], group.key.isWarning)
    entry.isNew = Self.isAfterLastStart(group.first, of: service)
    let ofReplicas = service.replicas.values.flatMap(\.errors.all).filter {
      $0.key.matches(group.key)
    }
    entry.bursts = (ofReplicas.isEmpty ? [group] : ofReplicas).flatMap(\.bursts.kept)
    entry.instances = (ofReplicas.isEmpty ? [group] : ofReplicas).flatMap(\.instances)
    entry.isPartial = service.activity.lines.isCut
    entry.isFromCompose = service.name == ServiceTimeline.composeName
    entry.code = code.location(of: group.error, in: service.name)
    entry.isBackground = service.backgroundReason(of: group.key) != nil && status != .current
    let failed = entry.isWarning || entry.isBackground ? [] : service.work(failedBy: group)
    entry.work = failed.map(\.text)
    entry.isTolerated =
      [.minor, .background].contains(status) && judged?.0.level ?? .note >= .error
    let failsNow =
      health.services[service.name]?.incident != nil
      && failed.compactMap(service.activity.openFailures).contains { failures in
        (failures.first.record - HealthPolicy.lastRecords...failures.last.record)
          .contains(group.last.record)
      }
      && entry.isTolerated
    let isUsualAtStart = service.cluster != nil || judged?.0.failureClass?.isAboutPeer == true
    // Redis writes its banner at the level of a warning.
    let isBanner =
      entry.isWarning && status == .minor && judged?.0.failureClass == nil
      && group.last.record < service.log.firstReady?.record ?? 0
    let belongsToOutage = health.past.contains { incident in
      incident.outage?.countsRequests == true
        && incident.outage?.overlaps(group.last.time, nil, within: HealthPolicy.sameEvent) == true
    }
    if [.current, .unconfirmed, .awaitingRetry].contains(status) || failsNow {
      entry.status = .current
    } else if health.services[service.name]?.incident == nil, !belongsToOutage,
      health.services[service.name]?.status.state != .unknown || isUsualAtStart,
      status == .startup || isBanner || isUsualAtStart && Self.isOnlyAround(starts, group)
    {
      entry.status = .startup
    }
    entry.isKnownNoise =
      entry.status != .current && health.past.isEmpty
      && health.services.values.allSatisfy { other in other.incident == nil }
      && logs[service.name]?.isNoise(line: group.sample.text) == true
    return entry
  }

  /// The logs of replicas are joined one after the other, so any of them may have the last error.
  private static func extent(of group: ErrorGroup, in service: ServiceTimeline) -> Burst {
    func order(_ place: Occurrence) -> (Int64, Int) { (place.time?.nanoseconds ?? 0, place.line) }
    var extent = Burst(first: group.first, last: group.last, count: group.count)
    for own in service.replicas.values.flatMap(\.errors.all) where own.key.matches(group.key) {
      if order(own.first) < order(extent.first) { extent.first.time = own.first.time }
      guard order(own.last) > order(extent.last) else { continue }
      extent.last.time = own.last.time
      extent.last.line = own.last.line
    }
    return extent
  }

  /// Joins each exception with the plain lines that came with it each time, and only announce or repeat it.
  private static func joiningWrappers(_ groups: [ErrorList.Entry], _ activity: Activity)
    -> [ErrorList.Entry]
  {
    var joined = groups
    var wrappers: Set<Int> = []
    let notes = activity.kinds.filter { kind in kind.role == .suspicious }
    for index in groups.indices where groups[index].error.type != nil {
      let own = groups.indices.filter { other in
        !wrappers.contains(other) && isWrapper(groups[other], of: groups[index])
      }
      wrappers.formUnion(own)
      for wrapper in own.map({ other in groups[other] }) {
        joined[index].error.outer.append(wrapper.error.text)
        joined[index].identity.add(wrapper: wrapper.identity)
        joined[index].keys += wrapper.keys
        joined[index].isWarning = joined[index].isWarning && wrapper.isWarning
        if wrapper.status == .current { joined[index].status = .current }
        if wrapper.extent.first.record + 1 == groups[index].extent.first.record {
          joined[index].extent = wrapper.extent
        }
      }
      let before = groups[index].extent.first.record - 1
      let note = notes.first { kind in kind.bursts.kept.first?.first.record == before
      }
      if own.isEmpty, let note {
        let text = Evidence(source: "", text: note.text).text
        joined[index].error.outer.append(text)
        joined[index].identity.add(wrapper: ErrorIdentity(message: text))
      }
    }
    return joined.indices.filter { index in !wrappers.contains(index) }.map { index in joined[index]
    }
  }

  private static func isWrapper(_ line: ErrorList.Entry, of exception: ErrorList.Entry) -> Bool {
    guard line.error.type == nil, line.extent.count == exception.extent.count else { return false }
    let leads = [
      exception.extent.first.record - line.extent.first.record,
      exception.extent.last.record - line.extent.last.record,
    ]
    return leads == [1, 1]
      || leads.allSatisfy { lead in abs(lead) <= maxRecordsToWrapper }
        && line.identity.passesOn(exception.identity)
  }

  private static func isOnlyAround(_ starts: [Timestamp], _ group: ErrorGroup) -> Bool {
    group.bursts.kept.flatMap { [$0.first.time, $0.last.time] }.allSatisfy { time in
      starts.contains { start in abs(time?.seconds(since: start) ?? .infinity) <= startPeriod }
    }
  }

  private static func isAfterLastStart(_ first: Occurrence, of service: ServiceTimeline) -> Bool {
    let log = service.log
    if let started = service.container?.started, let begin = log.start, let time = first.time {
      // A program may log whole seconds, so its first line can seem older than its start.
      return started.seconds(since: begin) > 1 && started <= time
    }
    let starts = [
      log.earlierRunEnd, log.lastBanner,
      log.starts > 1 && service.cluster == nil ? log.ready?.record : nil,
    ]
    return first.record > starts.compactMap { $0 }.max() ?? .max
  }

  /// The failures of each route, unless logged errors account for most of them.
  private func failedWork(of service: ServiceTimeline, besides logged: [ErrorList.Entry])
    -> [ErrorList.Entry]
  {
    let pairs = logged.flatMap { entry in entry.work.map { route in (route, entry.extent.count) } }
    let errors = Dictionary(pairs, uniquingKeysWith: +)
    let unexplained = service.activity.routes.filter { route in
      2 * errors[route.text, default: 0] <= route.failures.count
    }
    let cells = Dictionary(grouping: service.activity.failureCells?.all ?? []) { cell in
      service.activity.routes(hash: cell.route).first?.text ?? ""
    }
    return unexplained.flatMap { route in
      route.responses.filter { $0.outcome == .failed }.map { responses in
        let isJob = !route.text.isEmpty && !route.text.contains("/")
        let message = ErrorList.Entry.message(
          ofFailed: route.text, status: isJob ? nil : responses.status)
        let isOnlyStatus = responses.count == route.failures.count
        let last = isOnlyStatus ? route.failures.kept.last?.last : nil
        let extent = Burst(
          first: Occurrence(record: 0, line: responses.sample.line ?? 0, time: responses.first),
          last: last ?? Occurrence(record: 0, line: 0, time: responses.last), count: responses.count
        )
        var entry = ErrorList.Entry(
          service.name, LoggedError(message: message), sample: responses.sample, extent: extent)
        entry.work = [route.text]
        entry.responseStatus = isJob ? nil : responses.status
        let timed = cells[route.text, default: []].filter { cell in cell.status == responses.status
        }
        let isComplete = timed.map(\.failures.count).reduce(0, +) == responses.count
        entry.bursts = isComplete ? timed.map(\.failures) : [extent]
        entry.isPartial = service.activity.lines.isCut
        entry.isNew = Self.isAfterLastStart(
          route.failures.kept.first?.first ?? extent.first, of: service)
        entry.isTolerated =
          !health.outages.contains { $0.overlaps(responses.last, nil, within: 0) }
          && table.since.flatMap { responses.last?.seconds(since: $0) } ?? 0 >= 0
        let isOpen = service.activity.openFailures(of: route) != nil
        if isOpen, health.services[service.name]?.incident != nil {
          entry.status = .current
        }
        return entry
      }
    }
  }
}
