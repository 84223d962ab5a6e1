import CauseSources
import Diagnosis
import Docker
import Findings
import Health
import Intake
import ReportModel
import StackModel

/// Adds to the past incidents of a diagnosis what was seen during each, and what ended it.
///
/// Their periods and counts stay as the logs show them.
struct PastIncidents {
  private let stack: ExaminedStack

  init(_ stack: ExaminedStack) { self.stack = stack }

  /// Returns the incidents that are too old to be told, with the remembered ones among them.
  func complete(_ diagnosis: inout StackDiagnosis, _ activity: ActivityTable, older: [Incident])
    -> [Incident]
  {
    var older = older
    var past = diagnosis.recovered.map(withKeptCrash).map(withKeptErrors)
    let others = diagnosis.interruptions + diagnosis.incidents
    for sighting in stack.evidence.history.sightings {
      let index = index(of: sighting, in: past)
      if let index, let next = Incident(nextFault: sighting, in: past[index]) {
        if !past.contains(where: next.isSeenAgain) { past.append(next) }
      } else if let index {
        past[index].take(sighting)
      } else if let incident = Incident(onlyShownBy: sighting),
        isOver(incident, in: diagnosis), !(past + others).contains(where: incident.isPart)
      {
        if !stack.deleted.isOld(incident) {
          past.append(incident)
        } else if !older.contains(where: incident.isPart) {
          older.append(incident)
        }
      }
    }
    let deployments = past.filter { incident in
      incident.isRestartForEdit
        && past.contains { fault in
          !fault.isRestartForEdit && fault.pause(toDeployment: incident) != nil
        }
    }
    past.removeAll(where: deployments.contains)
    diagnosis.interruptions += deployments
    diagnosis.interruptions.sort { $0.since?.nanoseconds ?? 0 < $1.since?.nanoseconds ?? 0 }
    // A kept log cannot be cut at the start of a chosen period.
    if let since = stack.evidence.selection?.since, !stack.deleted.containers.isEmpty {
      past.removeAll { incident in incident.until ?? since < since }
    }
    let onsets = (past + diagnosis.incidents).compactMap(\.since)
    let endings = IncidentEndings(evidence: stack.evidence, onsets: onsets)
    for index in past.indices {
      // A cause in a server may have been repaired in the client that showed it.
      var ofClient = past[index]
      ofClient.root = ofClient.sighting?.service ?? ofClient.root
      past[index].ending =
        endings.ending(of: past[index], activity)
        ?? endings.ending(of: ofClient, activity)
    }
    if past.contains(where: { incident in incident.sighting != nil }) {
      past.sort { left, right in left.until?.nanoseconds ?? .max > right.until?.nanoseconds ?? .max
      }
    }
    diagnosis.recovered = past
    return older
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
      Incident.crashID, "\(incident.root) crashed with exit status \(status)")
    return result
  }

  /// Prolongs a fault that a report saw in part to the last of its errors that a pipe has kept.
  private func withKeptErrors(_ incident: Incident) -> Incident {
    guard incident.outage == nil, incident.kind == .failed, !incident.isPeriodExact,
      let end = incident.until
    else { return incident }
    let groups = stack.deleted.parts[incident.root, default: []].flatMap(\.activity.errors.all)
    let series = groups.flatMap(\.bursts.kept).filter { burst in
      burst.first.time == incident.since && burst.wentOn(at: end)
    }
    var result = incident
    result.until = (series.compactMap(\.last.time) + [end]).max()
    return result
  }

  /// The incident in whose period something was seen; of several, the one with its error.
  private func index(of sighting: Sighting, in incidents: [Incident]) -> Int? {
    // A period that was stored without counts may span several faults, unlike its line.
    let time = sighting.statedSize == nil ? sighting.last : sighting.line?.time ?? sighting.last
    let during = incidents.indices.filter { index in
      incidents[index].overlaps(time, time)
        || incidents[index].outage?.failures.wentOn(at: time) == true
    }
    let withError = during.first { index in
      sighting.line != nil && sighting.hasError(of: incidents[index].line)
    }
    let ofService = during.filter { index in incidents[index].root == sighting.service }
    if let found = withError ?? (ofService.count == 1 ? ofService.first : nil) { return found }
    let ofClient = during.first { index in incidents[index].followsEdit(ofClientIn: sighting) }
    if let ofClient { return ofClient }
    // A reading may show the cause in a server that logs nothing.
    let isReading = sighting.fact != nil && sighting.statedSize == nil
    let same = during.filter { index in
      guard let outage = incidents[index].outage else { return false }
      let isUnexplained = ![.ended, .logged, .failedRequests].contains(incidents[index].basis)
      // A report may have found the cause before enough requests had failed for a period.
      let isBehindFront =
        sighting.causeID != nil && stack.model.reach(of: outage.front).contains(sighting.service)
      return outage.front == sighting.front || (isReading || isBehindFront) && isUnexplained
        || isReading && isFeltByRoot(sighting, of: incidents[index])
        || outage.consistsOfRefusals && sighting.change != nil
    }
    return same.count == 1 ? same.first : nil
  }

  /// Whether the root of an incident calls the service, and missed a server or began to fail with it.
  private func isFeltByRoot(_ sighting: Sighting, of incident: Incident) -> Bool {
    let delay = incident.since?.seconds(since: sighting.first) ?? .infinity
    return stack.model.reach(of: incident.root).contains(sighting.service)
      && (incident.outage?.line?.failureClass?.isAboutPeer == true
        || abs(delay) <= Sighting.tolerance)
  }

  private func isOver(_ incident: Incident, in diagnosis: StackDiagnosis) -> Bool {
    let root = incident.root
    // Only the responses of a cluster's nodes show that their data agrees again.
    let isUnasked =
      stack.clusterNodes.contains(root) && !stack.product.respondingServices.contains(root)
    guard !isUnasked, !stack.ignored.covers(incident.cause.id, of: root),
      !diagnosis.causes.contains(where: { cause in cause.id == incident.cause.id })
    else { return false }
    let state = diagnosis.services.first { service in service.name == root }?.state ?? .unknown
    guard state.isTrouble || state == .starting else { return true }
    let present = diagnosis.incidents.first { other in other.services.contains(root) }
    let pause = incident.until.flatMap { end in present?.since?.seconds(since: end) }
    return pause ?? 0 > HealthPolicy.longTime || present?.outage != nil && pause ?? 0 > 0
  }
}

extension Incident {
  static let crashID: String = "container/crashes"

  /// A fault that left nothing in the logs, such as a frozen process or a split cluster.
  fileprivate init?(onlyShownBy sighting: Sighting) {
    let change = sighting.isChangeBlamed == true ? sighting.change : nil
    let ofChange = change.map {
      Cause(ComposeState.changed.rawValue, $0.onset(of: sighting.service))
    }
    // A worker that is down fails no request, and the engine soon forgets how its run ended.
    // A stop at which no other service logged an error may have been meant.
    let isQuietStop = sighting.loggedCause?.isAboutStop == true && sighting.line == nil
    let end = sighting.kind == .down && !isQuietStop ? sighting.loggedCause : nil
    let ofEnd = end.map { Cause($0.id, $0.text) }
    guard let known = sighting.fact.map({ Cause($0.id, $0.text) }) ?? ofChange ?? ofEnd else {
      return nil
    }
    self.init(root: sighting.service, since: sighting.first, until: sighting.last)
    (kind, cause) = (sighting.kind, known)
    self.sighting = sighting
    isPeriodExact = false
  }

  /// A fault that began after the last look at another, in a period that the logs do not divide.
  fileprivate init?(nextFault seen: Sighting, in period: Incident) {
    guard let earlier = period.sighting, let known = earlier.causeID,
      let cause = seen.fact ?? seen.loggedCause, cause.id != known, seen.statedSize == nil,
      !seen.hasError(of: period.line), let onset = seen.change?.time ?? seen.line?.time,
      onset > earlier.last, onset.seconds(since: period.since ?? onset) > Sighting.tolerance
    else { return nil }
    self.init(root: cause.service ?? seen.service, since: onset, until: seen.last)
    (kind, self.cause) = (seen.kind, Cause(cause.id, cause.text))
    sighting = seen
    isPeriodExact = false
  }

  fileprivate func isSeenAgain(in other: Incident) -> Bool {
    other.root == root && other.cause.id == cause.id && other.overlaps(since, until)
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
      let change = seen.change
    else { return false }
    return (0...HealthPolicy.repairDelay).contains(delay(after: change))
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
    if isSameError || seen.service == root { known.place = known.place ?? seen.place }
    known.loggedCause = known.loggedCause ?? seen.loggedCause
    known.last = max(known.last, seen.last)
    // No incident begins before its cause.
    if known.change == nil, let change = seen.change,
      delay(after: change) >= -HealthPolicy.sameEvent
    {
      known.change = change
      known.isChangeBlamed = seen.isChangeBlamed == true || isUnexplained(after: change)
    }
    if let fact = explanation(in: seen) {
      known.fact = fact
      (cause.id, cause.text, cause.isTitle) = (fact.id, fact.text, false)
      let service = seen.statedSize == nil ? fact.service ?? seen.service : root
      affected = Set(affected + [root]).subtracting([service]).sorted()
      root = service
    } else if known.fact == nil, known.isChangeBlamed == true, isGuessed, let change = known.change
    {
      (root, cause.text, cause.isTitle) = (change.service, change.onset(of: change.service), false)
    } else if let outage, outage.consistsOfRefusals, root == outage.front, !cause.isTitle,
      known.fact == nil, seen.isChangeBlamed == true, seen.service != root
    {
      // The report still had the log in which the server behind the front refused them.
      affected = Set(affected + [root]).subtracting([seen.service]).sorted()
      (root, cause.text) = (seen.service, "\(seen.service) \(outage.state(of: seen.service))")
    }
    sighting = known
  }

  /// Whether the logs that are left show no reason, and at most a restart points to its root.
  private var isGuessed: Bool {
    outage != nil && !cause.isTitle && [.unknown, .restarted].contains(basis)
  }

  /// The cause that a report gave, unless the logs say more or it was about the repair.
  private func explanation(in seen: Sighting) -> Sighting.Fact? {
    guard let fact = seen.fact else {
      let wasSeenInClient =
        outage?.countsRequests == false && !cause.isTitle && seen.service != root
      // The repair may have removed what showed the server, or its setting, behind a client's error.
      let hasCauseInServer =
        seen.loggedCause.map { $0.service ?? root != root && $0.isSpecific } ?? false
      let isBareCrash = cause.id == Self.crashID && seen.service == root && seen.line != nil
      return (isGuessed || wasSeenInClient || hasCauseInServer || isBareCrash)
        && sighting?.fact == nil
        ? seen.loggedCause : nil
    }
    // An edit that the first look did not find came after the onset.
    if sighting != nil, ComposeState(rawValue: fact.id)?.isPendingEdit == true { return nil }
    // A cause that was stored without counts yields to what the logs show of the root.
    let isExplained = outage != nil && (basis == .logged || cause.isTitle || seen.line == nil)
    return seen.statedSize == nil || !isExplained ? fact : nil
  }

  private func delay(after change: RecentChange) -> Double {
    since?.seconds(since: change.time) ?? 0
  }

  /// Whether the logs show no reason, and its service was changed just before and has failed since.
  private func isUnexplained(after change: RecentChange) -> Bool {
    let isSilent =
      basis == .unknown && outage?.keepsClientsWaiting == false && change.service == root
    return (isSilent || outage?.consistsOfRefusals == true) && change.isCleared != true
      && change.isFormerInDoubt != true
      && (0...HealthPolicy.repairDelay).contains(delay(after: change))
  }
}
