import Diagnosis
import Docker
import Findings
import Health
import Intake
import ReportModel

/// Adds to the past incidents of a finished report what was seen during each, and what ended it.
///
/// Their periods and counts stay as the logs show them.
struct PastIncidents {
  private let stack: ExaminedStack

  init(_ stack: ExaminedStack) { self.stack = stack }

  func complete(_ report: inout TriageReport) {
    var past = report.assessment.recovered.map(withKeptCrash)
    let others = report.assessment.interruptions + report.assessment.incidents
    for sighting in stack.evidence.history.sightings {
      if let index = Self.index(of: sighting, in: past) {
        past[index].take(sighting)
      } else if let incident = Incident(onlyShownBy: sighting),
        isOver(incident, in: report.assessment), !(past + others).contains(where: incident.isPart)
      {
        if !stack.deleted.isOld(incident) {
          past.append(incident)
        } else if !report.olderIncidents.contains(where: incident.isPart) {
          report.olderIncidents.append(incident)
        }
      }
    }
    // A kept log cannot be cut at the start of a chosen period.
    if let since = stack.evidence.selection?.since, !stack.deleted.containers.isEmpty {
      past.removeAll { incident in incident.until ?? since < since }
    }
    let endings = IncidentEndings(evidence: stack.evidence)
    for index in past.indices {
      past[index].ending = endings.ending(of: past[index], report.activity)
    }
    report.assessment.recovered = past
    report.addDeletedLogs(stack.deleted, since: stack.evidence.selection?.since)
    guard past.contains(where: { incident in incident.sighting != nil }) else { return }
    past.sort { left, right in left.until?.nanoseconds ?? .max > right.until?.nanoseconds ?? .max }
    report.assessment.replaceRecovered(with: past)
  }

  /// Names the crash behind an otherwise unexplained outage after the engine has forgotten it.
  private func withKeptCrash(_ incident: Incident) -> Incident {
    guard let outage = incident.outage, incident.basis == .ended, incident.cause.id == outage.id
    else { return incident }
    let crash = stack.deleted.runs(of: incident.root).last { run in
      !run.isStopRequested && outage.meets(run.end, nil, of: incident.root)
    }
    guard let status = crash?.exitCode, status != 0 else { return incident }
    var result = incident
    result.cause = Incident.Cause(
      "container/crashes", "\(incident.root) crashed with exit status \(status)")
    return result
  }

  /// The incident in whose period something was seen; of several, the one with its error.
  private static func index(of sighting: Sighting, in incidents: [Incident]) -> Int? {
    // The period that an earlier release stated may span several faults, unlike its line.
    let time = sighting.statedSize == nil ? sighting.last : sighting.line?.time ?? sighting.last
    let during = incidents.indices.filter { index in incidents[index].overlaps(time, time) }
    let withError = during.first { index in
      sighting.line != nil && sighting.hasError(of: incidents[index].line)
    }
    let ofService = during.filter { index in incidents[index].root == sighting.service }
    if let found = withError ?? (ofService.count == 1 ? ofService.first : nil) { return found }
    let ofClient = during.first { index in incidents[index].followsEdit(ofClientIn: sighting) }
    if let ofClient { return ofClient }
    // A reading may show the cause in a server that logs nothing.
    let isReading = sighting.fact != nil && sighting.statedSize == nil
    let unexplained = during.filter { index in
      incidents[index].outage != nil
        && [.named, .waited, .restarted, .unknown].contains(incidents[index].basis)
    }
    return isReading && unexplained.count == 1 ? unexplained.first : nil
  }

  private func isOver(_ incident: Incident, in assessment: Assessment) -> Bool {
    let root = incident.root
    // Only the responses of a cluster's nodes show that their data agrees again.
    let isUnasked =
      stack.clusterNodes.contains(root) && !stack.product.respondingServices.contains(root)
    guard !isUnasked, !stack.ignored.covers(incident.cause.id, of: root),
      !assessment.causes.contains(where: { cause in cause.id == incident.cause.id })
    else { return false }
    let state = assessment.services.first { service in service.name == root }?.state ?? .unknown
    guard state.isTrouble || state == .starting else { return true }
    let present = assessment.incidents.first { other in other.services.contains(root) }
    let pause = incident.until.flatMap { end in present?.since?.seconds(since: end) }
    return pause ?? 0 > HealthPolicy.longTime || present?.outage != nil && pause ?? 0 > 0
  }
}

extension Incident {
  /// A fault that left nothing in the logs, such as a frozen process or a split cluster.
  fileprivate init?(onlyShownBy sighting: Sighting) {
    guard let fact = sighting.fact else { return nil }
    self.init(root: sighting.service, since: sighting.first, until: sighting.last)
    kind = sighting.kind
    cause = Cause(fact.id, fact.text)
    self.sighting = sighting
    isPeriodExact = false
  }

  fileprivate var line: Evidence? { outage?.line?.evidence ?? sighting?.line }

  /// Whether another incident of its time has its service, or may count its failures.
  fileprivate func isPart(of other: Incident) -> Bool {
    let countsFailures = kind == .failed && sighting?.statedFailures ?? 0 > 0
    let isRelated = other.services.contains(root) || countsFailures && other.outage != nil
    return isRelated && other.overlaps(since, until)
  }

  /// Whether only the errors of a client accuse its root, and began with an edit of that client.
  fileprivate func followsEdit(ofClientIn seen: Sighting) -> Bool {
    guard basis == .named, let outage, outage.restarted.isEmpty, seen.service != root,
      outage.line?.service == seen.service, outage.line?.failureClass?.isAboutPeer == true,
      let change = seen.change, let delay = since?.seconds(since: change.time)
    else { return false }
    return (0...HealthPolicy.repairDelay).contains(delay)
  }

  /// The first look knows best what had changed, and the last one knows most about the cause.
  fileprivate mutating func take(_ seen: Sighting) {
    if followsEdit(ofClientIn: seen) {
      cause.text = "\(seen.service) could not reach \(root)"
      cause.isTitle = false
      affected.removeAll { name in name == seen.service }
      root = seen.service
    }
    var known = sighting ?? Sighting(of: root, first: seen.first, last: seen.last)
    let isSameError = line == nil || seen.hasError(of: line)
    if isSameError, known.line?.around == nil { known.line = seen.line ?? known.line }
    // Once its container is gone, the line is cited in the kept log and not in the present one.
    if isSameError, let source = outage?.line?.evidence.source { known.line?.source = source }
    known.place = known.place ?? seen.place
    // No incident begins before its cause.
    if let change = seen.change,
      change.time.seconds(since: since ?? change.time) <= HealthPolicy.sameEvent
    {
      known.change = known.change ?? change
    }
    // What an earlier release has stated yields to what the logs show of the root.
    let isExplained = outage != nil && (basis == .logged || cause.isTitle || seen.line == nil)
    if let fact = seen.fact, seen.statedSize == nil || !isExplained {
      known.fact = fact
      cause.id = fact.id
      cause.text = fact.text
      cause.isTitle = false
      if seen.statedSize == nil, root != seen.service {
        affected = Set(affected + [root]).subtracting([seen.service]).sorted()
        root = seen.service
      }
    }
    if known.fact == nil, let change = known.change, isUnexplained(after: change) {
      cause.text = "\(root) began to fail right after a change to \(change.place)"
      cause.isTitle = false
    }
    sighting = known
  }

  /// Whether the logs show no reason, and its service was changed just before and has failed since.
  private func isUnexplained(after change: RecentChange) -> Bool {
    guard basis == .unknown, outage?.isOfWaiting == false, change.service == root,
      change.isCleared != true, change.isFormerInDoubt != true, change.matchesError != true,
      let delay = since?.seconds(since: change.time)
    else { return false }
    return (0...HealthPolicy.repairDelay).contains(delay)
  }
}
