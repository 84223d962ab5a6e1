import Health
import Diagnosis
import Docker
import Findings
import Intake
import ReportModel

/// Completes the past of a finished report with what earlier reports saw, and with what ended each incident.
///
/// It runs after all states and causes are decided, so history cannot make the present faulty.
struct PastIncidents {
  private let stack: ExaminedStack
  private let endings: IncidentEndings

  /// Older incidents share one line, unless the logs or `--since` reach them.
  private static let recentSeconds: Double = 86_400

  init(_ stack: ExaminedStack) {
    self.stack = stack
    endings = IncidentEndings(evidence: stack.evidence)
  }

  func complete(_ report: inout TriageReport) {
    var past = report.assessment.recovered
    var older: [IncidentRecord] = []
    let records = stack.evidence.history.filter { record in
      addsKnowledge(record) && isOver(record, in: report.assessment)
        && !stack.ignored.covers(record.explanation.id, of: record.root)
    }
    // Of two records within one outage, the better one explains it.
    for record in records.sorted(by: { $0.explanation.detail > $1.explanation.detail }) {
      let interruptions = report.assessment.interruptions
      if let index = index(of: record, in: past) {
        past[index] = explained(past[index], by: record)
      } else if let index = index(of: record, in: interruptions) {
        // A bad deployment that is rolled back at once looks like any other in a proxy's log.
        guard record.explanation.change != nil || record.explanation.place != nil else { continue }
        past.append(explained(report.assessment.interruptions.remove(at: index), by: record))
      } else if !isRecent(record) {
        older.append(record)
      } else if let incident = separateIncident(of: record, beside: past + interruptions) {
        past.append(incident)
      }
    }
    for index in past.indices {
      past[index].ending = endings.ending(of: past[index], report.activity)
    }
    report.olderIncidents = older.sorted { $0.first < $1.first }.map(Incident.init)
    report.assessment.recovered = past
    let recalled = past.compactMap(\.record)
    guard !recalled.isEmpty else { return }
    past.sort { $0.until?.nanoseconds ?? .max > $1.until?.nanoseconds ?? .max }
    report.assessment.replaceRecovered(with: past)
    report.addDeletedLogs(of: recalled.filter(hasLostLog))
  }

  // MARK: Which records are told

  /// What only its log showed is judged anew while that log exists.
  private func addsKnowledge(_ record: IncidentRecord) -> Bool {
    hasLostLog(record) || record.explanation.hasCause || record.explanation.change != nil
      || record.repair != nil
  }

  private func hasLostLog(_ record: IncidentRecord) -> Bool {
    let created = stack.evidence.engine.inspections.values.newest(of: record.root)?.created
    let firstLine = stack.pass.logs.first { log in log.service == record.root }?.first
    return created != record.containerCreated
      || firstLine?.seconds(since: record.first) ?? 0 > IncidentRecord.tolerance
  }

  /// While its root is in trouble, a record may be of the present fault.
  private func isOver(_ record: IncidentRecord, in assessment: Assessment) -> Bool {
    // Only the responses of a cluster's nodes show that their data agrees again.
    let isUnasked =
      stack.clusterNodes.contains(record.root)
      && !stack.product.respondingServices.contains(record.root)
    if isUnasked, record.ending == nil { return false }
    guard let status = assessment.services.first(where: { $0.name == record.root }),
      status.state.isTrouble || status.state == .starting
    else { return true }
    let since = assessment.incidents.first { incident in incident.root == record.root }?.since
    return record.ending != nil && since.map { start in start > record.last } ?? true
  }

  private func isRecent(_ record: IncidentRecord) -> Bool {
    stack.evidence.isHistorySelected
      || stack.evidence.engine.now?.seconds(since: record.last) ?? 0 <= Self.recentSeconds
  }

  // MARK: Joining records with what the logs show

  /// The largest incident of the logs that is the one of a record.
  private func index(of record: IncidentRecord, in incidents: [Incident]) -> Int? {
    let unexplained = incidents.indices.filter { index in
      incidents[index].record == nil && incidents[index].overlaps(record)
    }
    let ofRoot = unexplained.filter { index in incidents[index].root == record.root }
    // Without the root's log, its clients seem to be at fault.
    let ofClients = unexplained.filter { index in
      let incident = incidents[index]
      return hasLostLog(record)
        && (record.affected.contains(incident.root)
          || incident.basis == .unknown && incident.outage?.unlogged.contains(record.root) == true)
    }
    return (ofRoot.isEmpty ? ofClients : ofRoot).max { left, right in
      incidents[left].outage?.failures.count ?? 0 < incidents[right].outage?.failures.count ?? 0
    }
  }

  /// The period and the size stay those of the logs, which have seen the end.
  private func explained(_ logged: Incident, by record: IncidentRecord) -> Incident {
    var record = record
    // The log of a remaining replica has only a part of the failures.
    let outage = logged.outage.flatMap { outage in
      outage.failures.count >= record.failures ? outage : nil
    }
    if let outage {
      record.first = outage.first ?? record.first
      record.last = outage.last ?? record.last
      record.isStartKnown = true
      record.isEndKnown = true
      record.failures = outage.failures.count
      record.size = logged.extent
    } else {
      record.last = max(record.last, logged.until ?? record.last)
    }
    var incident = Incident(record)
    incident.basis = logged.basis
    incident.replica = logged.replica
    incident.cause.evidence = logged.cause.evidence
    incident.outage = outage
    incident.outage?.status = .over
    if let line = record.explanation.line {
      incident.outage?.line = DecisiveLine(service: record.root, evidence: line)
    }
    return incident
  }

  /// The incident that only a record shows; nil for a client's view of another incident.
  private func separateIncident(of record: IncidentRecord, beside others: [Incident]) -> Incident? {
    let sharing = others.filter { other in
      other.overlaps(record) && other.outage != nil && other.services.contains(record.root)
    }
    guard sharing.isEmpty || hasLostLog(record) else { return nil }
    var incident = Incident(record)
    if sharing.contains(where: { other in other.root == record.root }) {
      // That outage counts its failures already.
      incident.record?.size = []
      incident.record?.failures = 0
    }
    return incident
  }
}

extension Incident {
  fileprivate init(_ record: IncidentRecord) {
    self.init(root: record.root, affected: record.affected, since: record.first, until: record.last)
    kind = record.kind
    cause = Cause(record.explanation.id, record.explanation.headline)
    self.record = record
  }

  fileprivate func overlaps(_ record: IncidentRecord) -> Bool {
    guard let start = since ?? until, !record.excludes(route: outage?.route) else { return false }
    return record.overlaps(start, until ?? start)
  }
}
