import Basics
import Findings
import Health

/// Runs the cause files and `CauseTable` on the findings of each incident that is over.
///
/// The other sources of causes look at the stack as it is now, and say nothing about the past.
struct PeriodCauses {
  let base: EvidenceBase
  let library: CauseLibrary
  /// The causes that have evidence anywhere in the input.
  let supported: [Cause]

  /// The past faults, the latest first: the incidents, and the ended causes that belong to none.
  func episodes(besides ended: [FoundCause]) -> [RecoveredEpisode] {
    let health = base.health
    // A bare series of errors says less than a cause that has ended.
    let incidents = health.past.filter { incident in
      incident.outage != nil || incident.kind == .down || ended.allSatisfy(\.isAboutStop)
    }
    let told = incidents.map(base.withCollections).map(episode).filter { episode in
      !ended.contains { explains($0, episode) }
    }
    let others = ended.withStopsLast.map(RecoveredEpisode.init).filter { other in
      let isEcho = ended.contains { $0.id == other.id && $0.isEcho }
      return !told.contains { $0.id == other.id }
        && !(isEcho
          && health.outages.contains { $0.meets(other.first, other.last, of: other.root) })
    }
    // The errors of clients outlast the crash of their server, which stays first.
    guard told.contains(where: { $0.outage != nil }) else { return told + others }
    return (told + others).sorted { $0.last?.nanoseconds ?? .max > $1.last?.nanoseconds ?? .max }
  }

  /// Whether a cause of the whole stack, such as a planned restart, accounts for an episode of its time.
  private func explains(_ cause: FoundCause, _ episode: RecoveredEpisode) -> Bool {
    guard cause.subjects.isEmpty, episode.outage == nil, let end = cause.last,
      let last = episode.last
    else { return false }
    return abs(last.seconds(since: end)) <= HealthPolicy.repairDelay
      && library.cause(cause.id)?.explains.contains(episode.id) == true
  }

  private func episode(of incident: Incident) -> RecoveredEpisode {
    let candidates = candidates(for: incident)
    var episode = RecoveredEpisode(
      id: FailureID.unexplained, explanation: "", first: incident.since, last: incident.until,
      evidence: candidates.flatMap(\.cause.supporting).distinct(), root: incident.root,
      outage: incident.outage, kind: incident.kind)
    let cause = CauseChoice(among: candidates).chosen.first?.cause
    let trouble = base.health.services[incident.root]?.pastTrouble
    if let cause, !cause.isEcho || incident.outage?.countsRequests != true {
      (episode.id, episode.explanation, episode.isTitle) = (cause.id, cause.title, true)
    } else if let trouble,
      incident.outage.map({
        trouble.wasCrash && $0.meets(trouble.first, trouble.last, of: incident.root)
      }) ?? true
    {
      if trouble.wasCrash { episode.id = "container/crashes" }
      episode.explanation = "\(incident.root) \(trouble.text)"
    } else if let known = incident.outage?.ownClass.flatMap({ library.cause(FailureID.of($0)) }) {
      (episode.id, episode.explanation, episode.isTitle) = (known.id, known.title, true)
    } else if let outage = incident.outage {
      if outage.countsRequests { episode.id = cause?.id ?? outage.id }
      episode.explanation = outage.explanation
    }
    return episode
  }

  private func candidates(for incident: Incident) -> [Candidate] {
    var period = base
    period.findings = FindingSet(base.findings.all.filter { $0.mayBelong(to: incident) })
    let text = PassageContext(base: period, observations: Observations(period).includingEnded)
    let causes = supported.filter { MatchedCauses.isSupported($0, text.observations) }
    return CauseScorer(library: library, text: text).scores(causes).filter { cause in
      cause.isAccepted && text.findings(cause.supporting).contains(where: \.isSymptom)
    }.map { cause in
      var candidate = Candidate(
        cause.isLastResort ? .lastResort : .causeFile,
        link: Self.isLinked(cause, to: incident) ? .sameClass : nil, cause)
      (candidate.cause.incident, candidate.text) = (incident.root, text)
      candidate.explains = Set(library.downstream(of: cause.id).map(\.id))
      return candidate
    }
  }

  /// A finding knows only its first and last time, so the period must hold both, or its line agree.
  private static func isLinked(_ cause: FoundCause, to incident: Incident) -> Bool {
    let shown = incident.outage?.line?.failureClass
    guard cause.isEcho else {
      let isWithin = [cause.first, cause.last].allSatisfy { time in
        incident.outage?.meets(time, nil, of: incident.root) == true
      }
      return shown != nil && shown == cause.failureClass
        || cause.subjects.contains(.service(incident.root)) && (shown == nil || isWithin)
    }
    // An echo is the best that is known where nothing behind the front is.
    guard let outage = incident.outage, shown?.isAboutPeer != false else { return false }
    return !outage.countsRequests || outage.root == outage.front && outage.line != nil
  }
}

extension RecoveredEpisode {
  fileprivate init(_ cause: FoundCause) {
    self.init(
      id: cause.id, explanation: cause.title, first: cause.first, last: cause.last,
      evidence: cause.supporting,
      root: cause.service ?? cause.subjects.first { $0.kind == .service }?.name, isTitle: true)
  }
}

extension FoundCause {
  /// Whether it only says that a peer did not respond, or was stopped.
  fileprivate var isEcho: Bool { failureClass?.isAboutPeer == true || isAboutStop }
}

extension Finding {
  /// Whether it is a standing fact, or a symptom of the incident's time.
  fileprivate func mayBelong(to incident: Incident) -> Bool {
    guard isSymptom, severity != .info, let first, let since = incident.since ?? incident.until
    else { return true }
    return incident.outage?.meets(first, last, of: service)
      ?? (since.seconds(since: last ?? first) <= HealthPolicy.repairDelay
        && first.seconds(since: incident.until ?? since) <= HealthPolicy.repairDelay)
  }
}

extension Outage {
  /// The class of its line, unless that is an echo or what a server logs while it is stopped.
  fileprivate var ownClass: FailureClass? {
    let isOfStop = restarted.contains(root) && line?.service == root
    return basis == .logged || line?.failureClass?.isAboutPeer == false && !isOfStop
      ? line?.failureClass : nil
  }

  /// What is known of it without a cause.
  fileprivate var explanation: String {
    guard countsRequests else {
      let errors = "\(front) logged an error \(failures.count) times"
      return root == front ? errors : "\(errors), probably because of \(root)"
    }
    if basis == .restarted, restarted.count > 1 {
      return "\(Phrase.list(restarted, max: 3)) were restarted, and the failures ended"
    }
    guard basis == .unknown, !isOfWaiting else { return "\(root) \(state(of: root))" }
    return line?.failureClass?.isAboutPeer == true
      ? "A service behind \(front) did not respond"
      : "\(unit == .job ? "Jobs" : "Requests") failed, and the logs do not show why"
  }
}

extension EvidenceBase {
  /// The incident with the collections that the line of its slow root is about.
  func withCollections(_ incident: Incident) -> Incident {
    guard let outage = incident.outage, outage.basis == .waited else { return incident }
    var incident = incident
    let own = findings.all.filter { $0.service == outage.root && $0.mayBelong(to: incident) }
    incident.outage?.collections = own.flatMap { $0.values["slowCollection"] ?? [] }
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
