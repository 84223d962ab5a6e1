import Basics
import Findings
import Health

/// Combines the diagnoses of all incidents into causes, remedies, risks and the verdict.
struct AssessmentWriter {
  private let library: CauseLibrary
  private let base: EvidenceBase
  private let diagnoses: [IncidentDiagnosis]
  private let writer: (any AdviceWriter)?
  /// The findings of the whole stack.
  private let observations: Observations

  init(
    library: CauseLibrary, base: EvidenceBase, diagnoses: [IncidentDiagnosis],
    writer: (any AdviceWriter)?
  ) {
    self.writer = writer
    self.library = library
    self.base = base
    self.diagnoses = diagnoses
    observations = Observations(base)
  }

  private var text: PassageText { PassageText(base: base, observations: observations) }

  private func text(of diagnosis: IncidentDiagnosis) -> PassageText {
    PassageText(base: diagnosis.scope.base, observations: diagnosis.observations)
  }

  var assessment: Assessment {
    var result = Assessment(verdict: .unknown, summary: "")
    addCauses(to: &result)
    let accepted = result.causes.filter(\.isAccepted)
    let past = diagnoses.flatMap(\.past).filter { past in !accepted.contains { $0.id == past.id } }
      .distinct(by: \.id).sorted { $0.last?.nanoseconds ?? 0 > $1.last?.nanoseconds ?? 0 }
    result.recovered = episodes(of: past.withStopsLast, result.services)
    result.risks = (risks(beside: accepted) + past.compactMap(risk)).distinct(by: \.id)
    result.ruledOut = diagnoses.flatMap(ruledOut).distinct(by: \.id)
      .filter { other in !result.causes.contains { $0.id == other.id } }
    let timeline = IncidentTimeline(library: library, base: base, observations: observations)
    result.timeline = timeline.entries(
      causes: accepted.isEmpty ? result.causes : accepted, recovered: result.recovered)
    result.onset = timeline.onset(result.timeline)
    (result.verdict, result.summary, result.isFaultSeen) =
      VerdictTable(base: base, assessment: result).decision
    let isOpen = result.verdict == .unknown || result.verdict == .faulty && accepted.isEmpty
    result.nextCheck =
      diagnoses.lazy.compactMap { diagnosis in
        var causes = diagnosis.causes
        for index in causes.indices {
          // A check runs in the service at fault, unless that one is down.
          causes[index].service = diagnosis.service(of: causes[index], changes: [])
            .flatMap { base.health.services[$0]?.isDown == true ? nil : $0 }
        }
        return NextCheckChoice(library: library, text: text(of: diagnosis), writer: writer).best(
          causes)
      }.first ?? (isOpen ? WantedEvidence(base: base).check : nil)
    return result
  }

  /// Adds the causes in the order of their incidents, the accepted ones first, with their remedies.
  private func addCauses(to result: inout Assessment) {
    var health = base.health
    var found: [(cause: CauseScore, remedy: Remedy?)] = []
    for diagnosis in diagnoses {
      for var cause in diagnosis.causes {
        let plan = cause.isAccepted ? library.cause(cause.id)?.remedy : nil
        let remedy = plan.flatMap { writer?.remedy($0, for: cause, text(of: diagnosis)) }
        cause.service = diagnosis.service(of: cause, changes: remedy?.changes ?? [])
        if cause.isAccepted, let name = cause.incident ?? cause.service {
          cause.incident = health.addProvenFault(cause.title, of: name, since: cause.first)
        }
        found.append((cause, remedy))
      }
      for var guess in diagnosis.guesses {
        guess.service = diagnosis.service(of: guess, changes: [])
        result.guesses.append(guess)
      }
    }
    // A proven fault ranks above a suspect or recovering service, unless that one is dying.
    let isUncertain = { (incident: Incident) in
      [.suspect, .recovering].contains(health.services[incident.root]?.status.state)
        && health.services[incident.root]?.isDead != true
    }
    result.incidents =
      health.incidents.filter { !isUncertain($0) } + health.incidents.filter(isUncertain)
    result.services = health.statuses
    func rank(_ cause: CauseScore) -> (Int, Int) {
      let index = result.incidents.firstIndex { $0.root == cause.incident }
      return (cause.isAccepted ? 0 : 1, index ?? result.incidents.count)
    }
    found.sort { rank($0.cause) < rank($1.cause) }
    result.causes = found.map(\.cause)
    // Two causes may share their steps, which are listed once.
    for next in found.compactMap(\.remedy) {
      let isDuplicate = result.remedies.contains {
        $0.steps == next.steps && $0.changes == next.changes && $0.danger == next.danger
      }
      if !isDuplicate { result.remedies.append(next) }
    }
  }

  /// The past faults, beginning with the root of the latest.
  ///
  /// The errors of clients outlast the crash of their server, and only echo it.
  private func episodes(of past: [CauseScore], _ services: [ServiceStatus]) -> [RecoveredEpisode] {
    guard let latest = past.first, !latest.isAboutStop else {
      return services.compactMap(episode) + past.map(episode)
    }
    guard latest.failureClass?.isAboutPeer == true else { return past.map(episode) }
    let clients = services.filter { latest.subjects.contains(.service($0.name)) }
    let server = services.first { server in
      guard clients.contains(where: { $0.dependsOn.contains(server.name) }),
        let trouble = base.health.services[server.name]?.pastTrouble, trouble.wasCrash,
        let crash = trouble.last, let onset = latest.first
      else { return false }
      return onset.seconds(since: crash) < HealthPolicy.repairDelay
    }
    guard let server else { return past.map(episode) }
    let own = past.first {
      $0.subjects.contains(.service(server.name)) && $0.failureClass?.isAboutPeer != true
    }
    return ([own.map(episode) ?? episode(server)].compactMap { $0 } + past.map(episode))
      .distinct(by: \.id)
  }

  private func episode(_ cause: CauseScore) -> RecoveredEpisode {
    RecoveredEpisode(
      id: cause.id, explanation: cause.title, first: cause.first, last: cause.last,
      evidence: cause.supporting)
  }

  /// The episode of a service that recovered from a fault without a known cause.
  private func episode(_ service: ServiceStatus) -> RecoveredEpisode? {
    guard service.state == .recovered, let trouble = base.health.services[service.name]?.pastTrouble
    else { return nil }
    return RecoveredEpisode(
      id: trouble.wasCrash ? "container/crashes" : "failure/unexplained",
      explanation: "\(service.name) \(trouble.text)", first: trouble.first, last: trouble.last)
  }

  private func risk(after episode: CauseScore) -> Risk? {
    let explanation = text.joined(library.cause(episode.id)?.afterwards ?? [])
    return explanation.isEmpty
      ? nil : Risk(id: episode.id, explanation: explanation, evidence: episode.supporting)
  }

  private func risks(beside accepted: [CauseScore]) -> [Risk] {
    library.causes.compactMap { cause in
      guard !accepted.contains(where: { $0.id == cause.id }), base.runsProduct(of: cause)
      else { return nil }
      let links = cause.riskWhen.filter { observations.contains($0.finding) }
      guard let first = links.first else { return nil }
      let explanation = first.explanation.isEmpty ? cause.title : first.explanation
      return Risk(
        id: cause.id, explanation: text.filled(explanation),
        evidence: links.flatMap { observations.ids($0.finding) })
    }
  }

  private func ruledOut(in diagnosis: IncidentDiagnosis) -> [RuledOutCause] {
    let accepted = diagnosis.causes.filter(\.isAccepted)
    let (observations, text) = (diagnosis.observations, text(of: diagnosis))
    guard !accepted.isEmpty || !observations.current.isEmpty else { return [] }
    let confusions = accepted.flatMap { score in
      (library.cause(score.id)?.confusedWith ?? []).filter { text.holds($0.condition) }.map {
        let evidence = $0.condition.when.flatMap(observations.ids)
        return RuledOutCause(
          id: $0.cause, title: $0.title, because: text.filled($0.because),
          evidence: evidence.isEmpty ? Array(score.supporting.prefix(1)) : evidence,
          misleadingMessage: $0.message)
      }
    }
    let refuted = diagnosis.sorting.refuted.filter { !$0.because.isEmpty }.map {
      RuledOutCause(
        id: $0.cause.id, title: $0.cause.title, because: text.filled($0.because),
        evidence: $0.evidence)
    }
    return confusions + refuted
  }
}
