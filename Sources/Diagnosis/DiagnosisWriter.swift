import Basics
import Findings
import Health

/// Combines the diagnoses of all incidents into the causes, risks and past faults of the stack.
struct DiagnosisWriter {
  private let library: CauseLibrary
  private let base: EvidenceBase
  private let diagnoses: [IncidentDiagnosis]
  /// The findings of the whole stack.
  private let observations: Observations

  init(library: CauseLibrary, base: EvidenceBase, diagnoses: [IncidentDiagnosis]) {
    self.library = library
    self.base = base
    self.diagnoses = diagnoses
    observations = Observations(base)
  }

  private var text: PassageText { PassageText(base: base, observations: observations) }

  private func text(of diagnosis: IncidentDiagnosis) -> PassageText {
    PassageText(base: diagnosis.scope.base, observations: diagnosis.observations)
  }

  var diagnosis: StackDiagnosis {
    let entries = diagnoses.flatMap(entries)
    let proven = entries.map(\.score).filter(\.isAccepted).compactMap { cause in
      cause.incident.map { ProvenFault(cause.title, of: $0, since: cause.first) }
    }
    var result = StackDiagnosis(base, proving: proven)
    result.entries = Self.ranked(entries, by: result.incidents)
    result.guesses = diagnoses.flatMap { $0.guesses.map($0.located) }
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
    result.checks = diagnoses.flatMap(checks)
    return result
  }

  /// The causes of one incident, each with its service and the plan of its repair.
  private func entries(of diagnosis: IncidentDiagnosis) -> [DiagnosedCause] {
    let text = text(of: diagnosis)
    return diagnosis.causes.map { scored in
      var cause = diagnosis.located(scored)
      guard cause.isAccepted else { return DiagnosedCause(score: cause) }
      let plan = library.cause(cause.id)?.remedy
      if scored.incident == nil, scored.service == nil {
        // No symptom shows where it is, so it is where its findings want a setting changed.
        let wanted = text.findings(plan?.fixesOf ?? []).flatMap(\.fixes).map(\.service)
        cause.service = wanted.first { !$0.isEmpty } ?? cause.service
      }
      cause.incident = (cause.incident ?? cause.service).map(base.health.root)
      return DiagnosedCause(
        score: cause, repair: plan.map { .planned($0, scored, text) },
        isServiceCertain: scored.service != nil)
    }
  }

  /// The causes in the order of their incidents, the accepted ones first.
  private static func ranked(_ entries: [DiagnosedCause], by incidents: [Incident])
    -> [DiagnosedCause]
  {
    func rank(_ cause: CauseScore) -> (Int, Int) {
      let index = incidents.firstIndex { $0.root == cause.incident }
      return (cause.isAccepted ? 0 : 1, index ?? incidents.count)
    }
    return entries.sorted { rank($0.score) < rank($1.score) }
  }

  private func checks(of diagnosis: IncidentDiagnosis) -> [CheckCandidate] {
    let causes = diagnosis.causes.map { scored in
      var cause = diagnosis.located(scored)
      // A check runs in the service at fault, unless that one is down.
      if let name = cause.service, base.health.services[name]?.isDown == true {
        cause.service = nil
      }
      return cause
    }
    return NextCheckChoice(library: library, text: text(of: diagnosis)).ranked(causes)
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
      id: trouble.wasCrash ? "container/crashes" : FailureID.unexplained,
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
