import Findings
import Health

/// A period with its root.
struct Period {
  private(set) var incident: Incident
  var outage: Outage
  let circumstances: Circumstances
  let root: Root

  init(_ circumstances: Circumstances) {
    self.circumstances = circumstances
    root = circumstances.root
    incident = Incident(
      root: root.service.name, affected: circumstances.followers(of: root.service))
    incident.basis = root.basis
    incident.replica = circumstances.onlyReplica(of: root.service)
    outage = circumstances.period
    (outage.line, outage.rootSign) = (circumstances.line(about: root), root.sign)
    outage.restarted = circumstances.restarted.map(\.name)
    outage.unlogged = circumstances.unlogged.map(\.name)
    if circumstances.isInterruption { outage.status = .interruption }
  }

  /// What the episodes of a fault that comes and goes have in common; nil where too little is known.
  var identity: [String]? {
    // A node that is restarted twice for one repair is missed twice.
    if root.service.timeline.cluster != nil, !outage.countsRequests, outage.status != .interruption
    {
      return [root.service.name, outage.front]
    }
    let hasOwnError = outage.line?.failureClass?.isAboutPeer != true && root.basis != .ended
    // A service that somebody stops twice has two outages, and one that keeps crashing has one.
    guard outage.status != .interruption,
      outage.line != nil && hasOwnError || circumstances.hasCrashed(root.service)
    else { return nil }
    let words = hasOwnError ? WorkSign.words(in: outage.line?.evidence.text ?? "").sorted() : []
    return [root.service.name, outage.front, outage.kind.rawValue, "\(outage.measure)"] + words
  }
}

extension Incident {
  /// The incident with the kind and the times of a period.
  func during(_ outage: Outage) -> Incident {
    var incident = self
    (incident.outage, incident.kind) = (outage, outage.kind)
    incident.since = outage.first ?? since
    incident.until = outage.status == .ongoing ? nil : outage.last
    incident.isPeriodExact = !outage.isEndLost
    return incident
  }
}

/// The periods in which the work of a stack suffered, each with its root.
struct Periods {
  private let stack: Stack
  /// As the present containers show them, which alone decide a state.
  private let present: [ServiceTimeline]
  /// In the order of time.
  private(set) var ofWork: [Period] = []
  /// How many the user accepts.
  private(set) var ignored: Int = 0

  init(of present: [ServiceTimeline], in logs: WholeLogs) {
    self.present = present
    stack = Stack(logs.services, now: logs.end, read: logs.read)
    let all = explained(stack.periodsOfWork().compactMap(endedWithItsContainer), besides: [])
    ofWork = all.filter { !$0.outage.isSilent || !logs.isIgnored($0.outage.id, $0.incident.root) }
    ignored = all.count - ofWork.count
  }

  /// What the health tables need to know of them.
  var evidence: ServiceStates.Periods {
    let lines = ofWork.compactMap { period in
      period.circumstances.leadingLine.map { line in
        LeadingLine(front: period.outage.front, service: line.name, text: line.symptom.text)
      }
    }
    return (ofWork.map(\.outage), lines)
  }

  /// The periods of work, and those of the errors that the health tables have found to be over.
  func all(_ health: [String: ServiceHealth]) -> [Period] {
    let known = ofWork.map(\.outage)
    let ofErrors = ErrorPeriods(stack: stack, present: present, health: health).all(besides: known)
    return (ofWork + explained(ofErrors, besides: known)).sorted { left, right in
      left.outage.span.first < right.outage.span.first
    }
  }

  /// History never makes the present faulty: what only a deleted log shows is over.
  private func endedWithItsContainer(_ period: Outage) -> Outage? {
    guard period.status == .ongoing, let whole = stack[period.front],
      let own = present.first(where: { service in service.name == period.front })
    else { return period }
    let deletedRecords = whole.activity.records - own.activity.records
    guard deletedRecords > 0, own.replicas.isEmpty || !period.keepsClientsWaiting else {
      return period
    }
    // A gap has no end until the present container has done some work.
    if period.measure == .gap {
      return period.failures.first.record > deletedRecords ? period : nil
    }
    var result = period
    if period.failures.last.record <= deletedRecords { result.status = .over }
    return result
  }

  /// Finds the root of each, and joins the episodes of a fault that soon returns.
  private func explained(_ outages: [Outage], besides known: [Outage]) -> [Period] {
    let periods = outages.compactMap { Circumstances($0, among: known + outages, in: stack) }
      .map(Period.init)
    let identities = periods.map(\.identity)
    func chains(of indices: [Int], within seconds: Double) -> [[Int]] {
      indices.overlapping(within: seconds) { index in periods[index].outage.failures }
    }
    let faults = Dictionary(grouping: periods.indices) { index in identities[index] }
    let series = faults.flatMap { identity, indices -> [[Int]] in
      guard identity != nil else { return indices.map { index in [index] } }
      return chains(of: indices, within: IncidentPolicy.maxPause.ofMore).flatMap { chain in
        chain.count >= OutagePolicy.minFlaps
          ? [chain] : chains(of: chain, within: IncidentPolicy.maxPause.ofTwo)
      }
    }
    return series.sorted { left, right in left[0] < right[0] }.map { indices in
      indices.dropFirst().map { index in periods[index] }.reduce(periods[indices[0]]) {
        whole, next in
        var joined = next
        joined.outage = whole.outage.adding(next.outage)
        joined.outage.status = next.outage.status
        joined.outage.restarted = next.outage.restarted
        joined.outage.gaps += next.outage.gaps
        if next.outage.span.first - whole.outage.span.last > OutagePolicy.lag {
          joined.outage.episodes += 1
        }
        return joined
      }
    }
  }
}
