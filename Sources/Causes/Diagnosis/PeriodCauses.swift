import Basics
import Findings
import Health

/// Runs the cause files and `CauseChoice` on the findings of each incident that is over.
///
/// The other sources of causes look at the stack as it is now, and say nothing about the past.
struct PeriodCauses {
  let base: EvidenceBase
  let library: CauseLibrary
  /// The causes that have evidence anywhere in the input.
  let supported: [Cause]

  /// The past incidents with their causes, and the ended causes that belong to none; the latest first.
  func incidents(besides ended: [FoundCause]) -> [Incident] {
    // A bare series of errors says less than a cause that has ended.
    let incidents = base.health.past.filter { incident in
      incident.outage != nil || incident.kind == .down || incident.sighting != nil
        || ended.allSatisfy(\.isAboutStop)
    }
    let told = incidents.map(base.withCollections).map(withCause).filter { incident in
      !ended.contains { explains($0, incident) }
    }
    let others = ended.withStopsLast.compactMap { cause in
      isConsequence(cause, ofOneOf: ended) ? nil : incident(of: cause, besides: told)
    }
    // The errors of clients outlast the crash of their server, which stays first.
    guard told.contains(where: { $0.outage != nil }) else { return told + others }
    return (told + others).sorted { $0.until?.nanoseconds ?? .max > $1.until?.nanoseconds ?? .max }
  }

  /// The incident that only an ended cause shows; nil if a known incident accounts for it.
  private func incident(of cause: FoundCause, besides known: [Incident]) -> Incident? {
    let errors = loggedErrors(of: cause)
    guard !addsNoIncident(cause, errors, to: known) else { return nil }
    // A setting of some other service does not make that service the root.
    let subjects = cause.subjects.filter { subject in subject.kind == .service }.map(\.name)
    let root =
      cause.service ?? subjects.first(where: errors.map(\.service).contains) ?? subjects.first
    let isEcho =
      cause.isEcho && base.health.outages.contains { $0.meets(cause.first, cause.last, of: root) }
    let isKnown = known.contains { incident in
      // One crash has one cause, however many causes its error supports.
      let isSameCrash =
        incident.kind == .down && incident.root == root && incident.cause.isTitle
        && !cause.isAboutStop && errors.map(\.id).allSatisfy(incident.cause.evidence.contains)
        && incident.overlaps(cause.first, nil) && incident.overlaps(cause.last, nil)
      return isSameCrash || incident.cause.id == cause.id
    }
    return isEcho || isKnown ? nil : cause.incident(at: root ?? "")
  }

  private func loggedErrors(of cause: FoundCause) -> [Finding] {
    cause.supporting.flatMap(base.findings.all).filter { finding in
      finding.kind == .log && finding.severity >= .warning
    }
  }

  /// Whether another cause leads to this one, and rests on all of its errors.
  private func isConsequence(_ cause: FoundCause, ofOneOf others: [FoundCause]) -> Bool {
    let errors = loggedErrors(of: cause).map(\.id)
    func leads(from first: FoundCause, to second: FoundCause) -> Bool {
      library.cause(first.id)?.leadsTo.contains(second.id) == true
    }
    return !errors.isEmpty
      && others.contains { other in
        leads(from: other, to: cause) && !leads(from: cause, to: other)
          && errors.allSatisfy(other.supporting.contains)
      }
  }

  /// Whether the errors of an ended cause belong to known outages, apart from a stray wrong login.
  private func addsNoIncident(_ cause: FoundCause, _ errors: [Finding], to incidents: [Incident])
    -> Bool
  {
    guard !errors.isEmpty else { return false }
    let isLogin = cause.failureClass == .wrongCredentials
    let remaining = errors.filter { error in
      let owners = incidents.filter { incident in
        let servers = base.health.services[incident.root]?.status.dependsOn ?? []
        return incident.cause.evidence.contains(error.id)
          || isLogin && servers.contains(error.service ?? "")
      }
      return ![error.first, error.last].allSatisfy { time in
        owners.contains { incident in incident.outage?.meets(time, nil, of: error.service) == true }
      }
    }
    // Without the log of any client, nothing shows that one refused login was harmless.
    let isStray = isLogin && remaining.map(\.count) == [1] && base.logs.count > 1
    return remaining.isEmpty || isStray
  }

  /// Whether a cause of the whole stack, such as a planned restart, accounts for an incident of its time.
  private func explains(_ cause: FoundCause, _ incident: Incident) -> Bool {
    let apart = cause.last.flatMap { incident.until?.seconds(since: $0) } ?? .infinity
    return cause.subjects.isEmpty && incident.outage == nil
      && abs(apart) <= HealthPolicy.repairDelay
      && library.cause(cause.id)?.explains.contains(incident.cause.id) == true
  }

  private func withCause(_ incident: Incident) -> Incident {
    let matched = MatchedCauses(IncidentScope(past: incident, base), library, among: supported)
    let candidates = CauseFileSource(matched: matched).candidates.filter { candidate in
      let evidence = matched.evidence(of: candidate.cause)
      // A fault that an API still reports has not ended with this incident.
      let isPresent = evidence.contains { fact in fact.kind == .api && fact.severity == .error }
      return candidate.cause.isAccepted && evidence.contains(where: \.isSymptom) && !isPresent
    }
    var result = incident
    result.cause = summary(of: incident, CauseChoice(among: candidates).chosen.first?.cause)
    // The title of a class, such as "A setting is invalid", says less than the error itself.
    if FailureID.all.contains(result.cause.id), incident.basis == .logged,
      incident.outage?.line?.service == incident.root,
      let outage = incident.outage, outage.countsRequests
    {
      result.cause = .init(result.cause.id, outage.explanation(in: incident))
    }
    // A finding spans all its lines, so the timeouts of other incidents seem to lie in this one too.
    let hasOwnError =
      incident.basis == .logged && incident.outage?.line?.failureClass?.isAboutPeer != true
    let cited = candidates.filter { candidate in
      !hasOwnError || !candidate.cause.isEcho || candidate.cause.id == result.cause.id
    }
    result.cause.evidence = cited.flatMap(\.cause.supporting).distinct()
    return result
  }

  /// The chosen cause; else a crash, the class of its line, or what the period shows of the root.
  private func summary(of incident: Incident, _ cause: FoundCause?) -> Incident.Cause {
    if let cause,
      !cause.isEcho || incident.outage?.countsRequests != true && incident.basis != .ended
    {
      return .init(cause.id, cause.statement, isTitle: true)
    }
    let root = incident.root
    guard let outage = incident.outage else {
      return .init(incident.cause.id, "\(root) \(incident.cause.text)")
    }
    if let crash = base.health.services[root]?.pastTrouble, crash.kind == .down,
      outage.meets(crash.since, crash.until, of: root)
    {
      return summary(of: crash, nil)
    }
    // An echo is no cause, and neither is what a server logs while it is stopped.
    let isCausedByStop = outage.restarted.contains(root) && outage.line?.service == root
    if let shown = outage.line?.failureClass, let known = library.cause(FailureID.of(shown)),
      incident.basis == .logged || !shown.isAboutPeer && !isCausedByStop
    {
      return .init(known.id, known.title, isTitle: true)
    }
    let id = outage.countsRequests ? cause?.id ?? outage.id : FailureID.unexplained
    return .init(id, outage.explanation(in: incident))
  }
}

extension FoundCause {
  /// The incident that only this cause shows.
  func incident(at root: String) -> Incident {
    var incident = Incident(root: root, since: first, until: last)
    incident.cause = .init(id, statement, isTitle: true)
    incident.cause.evidence = supporting
    return incident
  }

  /// Whether it only says that a peer did not respond, or was stopped.
  fileprivate var isEcho: Bool { failureClass?.isAboutPeer == true || isAboutStop }

  /// A finding knows only its first and last time, so the period must hold both, or its line agree.
  func belongsToPeriod(_ incident: Incident) -> Bool {
    let (outage, shown) = (incident.outage, incident.outage?.line?.failureClass)
    guard isEcho else {
      let isWithin = [first, last].allSatisfy { outage?.meets($0, nil, of: incident.root) == true }
      return shown != nil && shown == failureClass
        || subjects.contains(.service(incident.root))
          && (isWithin || (shown == nil && outage?.isConcurrent != true))
    }
    // An echo is the best that is known where nothing behind the front is.
    guard let outage, shown?.isAboutPeer != false else { return false }
    return !outage.countsRequests || incident.root == outage.front && outage.line != nil
  }
}

extension Finding {
  /// Whether it is a standing fact, or a symptom of the incident's time.
  func mayBelong(to incident: Incident) -> Bool {
    // What a later start has logged did not hold yet.
    let delay = incident.until.flatMap { end in first?.seconds(since: end) } ?? 0
    if kind == .log, delay > HealthPolicy.repairDelay { return false }
    guard isSymptom, severity != .info, let first, let since = incident.since ?? incident.until
    else { return true }
    return incident.outage?.meets(first, last, of: service)
      ?? (since.seconds(since: last ?? first) <= HealthPolicy.repairDelay
        && first.seconds(since: incident.until ?? since) <= HealthPolicy.repairDelay)
  }
}

extension Outage {
  /// What is known of it without a cause.
  fileprivate func explanation(in incident: Incident) -> String {
    let (root, basis) = (incident.root, incident.basis)
    guard countsRequests || (root != front && [.named, .ended].contains(basis)) else {
      let errors = "\(front) logged \(Phrase.count(failures.count, "error"))"
      return root == front ? errors : "\(errors), probably because of \(root)"
    }
    if basis == .restarted, restarted.count > 1 {
      return
        "One of \(Phrase.list(restarted, max: 3)) probably failed, but the remaining logs do not show why"
    }
    guard basis == .unknown, !keepsClientsWaiting else {
      return "\(root) \(incident.stateOfRoot(in: self))"
    }
    return line?.failureClass?.isAboutPeer == true
      ? "A service behind \(front) did not respond"
      : "\(unit == .job ? "Jobs" : "Requests") \(unit == .job ? "of" : "to") \(front) failed, and the logs do not show why"
  }
}

extension EvidenceBase {
  /// The incident with the collections that the line of its slow root is about.
  func withCollections(_ incident: Incident) -> Incident {
    guard incident.basis == .waited else { return incident }
    var incident = incident
    let own = findings.all.filter { $0.service == incident.root && $0.mayBelong(to: incident) }
    incident.collections = own.flatMap { $0.values["slowCollection"] ?? [] }
    return incident
  }
}

extension Incident {
  /// The table of its slow routes.
  var slowWork: Effect? {
    guard let outage, !outage.slowWork.isEmpty else { return nil }
    let rows = outage.slowWork.map { work in
      ["\(work.service) \(work.route)", Phrase.number(work.count)]
        + [work.usual, work.seconds].map { Phrase.elapsed($0) }
    }
    return Effect(
      text: "", table: Effect.Table(columns: ["work", "slow", "usual", "now"], rows: rows))
  }
}
