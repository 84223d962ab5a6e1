import Findings
import Health

/// Puts the diagnoses of all incidents together: causes, remedies, risks, and the verdict.
struct AssessmentWriter {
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

  var assessment: Assessment {
    var result = Assessment(verdict: .unknown, summary: "")
    addCauses(to: &result)
    let accepted = result.causes.filter { $0.confidence > .possible }
    let past = diagnoses.flatMap(\.past).filter { past in !accepted.contains { $0.id == past.id } }
      .distinct(by: \.id).sorted { $0.last?.nanoseconds ?? 0 > $1.last?.nanoseconds ?? 0 }
    result.recovered = past.isEmpty ? result.services.compactMap(episode) : past.map(episode)
    result.risks = (risks(beside: accepted) + past.compactMap(risk)).distinct(by: \.id)
    result.ruledOut = diagnoses.flatMap { ruledOut(in: $0, beside: result.causes) }
      .distinct(by: \.id)
    let timeline = IncidentTimeline(library: library, base: base, observations: observations)
    result.timeline = timeline.entries(
      causes: accepted.isEmpty ? result.causes : accepted, recovered: result.recovered)
    result.onset = timeline.onset(result.timeline)
    let decision = VerdictTable(base: base, assessment: result).decision
    (result.verdict, result.summary) = (decision.verdict, decision.summary)
    result.isFaultSeen = decision.isFaultSeen
    let isOpen = result.verdict == .unknown || result.verdict == .faulty && accepted.isEmpty
    result.nextCheck =
      diagnoses.lazy.compactMap { diagnosis in
        var causes = diagnosis.causes
        for index in causes.indices {
          // A check runs in the service at fault, unless that one is down.
          causes[index].service = diagnosis.service(of: causes[index], changes: [])
            .flatMap { base.health.services[$0]?.isDown == true ? nil : $0 }
        }
        return NextCheckChoice(library: library, text: text(of: diagnosis))
          .best(causes, accepted: causes.filter { $0.confidence > .possible })
      }.first ?? (isOpen ? WantedEvidence(base: base).check : nil)
    return result
  }

  /// Adds the causes in the order of their incidents, the accepted ones first, with their remedies.
  private func addCauses(to result: inout Assessment) {
    var health = base.health
    var found: [(cause: CauseScore, remedy: Remedy?)] = []
    for diagnosis in diagnoses {
      for var cause in diagnosis.causes {
        let plan = cause.confidence > .possible ? library.cause(cause.id)?.remedy : nil
        let remedy = plan.map { RemedyWriter(text: text(of: diagnosis)).remedy($0, for: cause) }
        cause.service = diagnosis.service(of: cause, changes: remedy?.changes ?? [])
        if cause.confidence > .possible, let name = cause.incident ?? cause.service {
          cause.incident = health.addProvenFault(cause.title, of: name, since: cause.first)
        }
        found.append((cause, remedy))
      }
      for var guess in diagnosis.guesses {
        guess.service = diagnosis.service(of: guess, changes: [])
        result.guesses.append(guess)
      }
    }
    // A proven fault ranks above a suspect or recovering service.
    let isDoubt = { (incident: Incident) in
      [.suspect, .recovering].contains(health.services[incident.root]?.status.state)
    }
    result.incidents = health.incidents.filter { !isDoubt($0) } + health.incidents.filter(isDoubt)
    result.services = health.statuses
    func rank(_ cause: CauseScore) -> (Int, Int) {
      let index = result.incidents.firstIndex { $0.root == cause.incident }
      return (cause.confidence > .possible ? 0 : 1, index ?? result.incidents.count)
    }
    found.sort { rank($0.cause) < rank($1.cause) }
    result.causes = found.map(\.cause)
    // Two causes may be healed by the same steps, which are to be done once.
    for next in found.compactMap(\.remedy) {
      let isDuplicate = result.remedies.contains {
        $0.steps == next.steps && $0.changes == next.changes && $0.danger == next.danger
      }
      if !isDuplicate { result.remedies.append(next) }
    }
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
    let words = text.joined(library.cause(episode.id)?.afterwards ?? [])
    return words.isEmpty
      ? nil : Risk(id: episode.id, explanation: words, evidence: episode.supporting)
  }

  private func risks(beside accepted: [CauseScore]) -> [Risk] {
    library.causes.compactMap { cause in
      guard !accepted.contains(where: { $0.id == cause.id }) else { return nil }
      if let product = cause.appliesTo, !base.products.isEmpty, base.products[product] == nil {
        return nil
      }
      let links = cause.riskWhen.filter { observations.contains($0.finding) }
      guard let first = links.first else { return nil }
      let words = first.explanation.isEmpty ? cause.title : first.explanation
      return Risk(
        id: cause.id, explanation: text.filled(words),
        evidence: links.flatMap { observations.ids($0.finding) })
    }
  }

  private func ruledOut(in diagnosis: IncidentDiagnosis, beside causes: [CauseScore])
    -> [RuledOutCause]
  {
    let accepted = diagnosis.causes.filter { $0.confidence > .possible }
    let (observations, sorting) = (diagnosis.observations, diagnosis.sorting)
    let text = text(of: diagnosis)
    var result: [RuledOutCause] = []
    for score in accepted {
      for confusion in library.cause(score.id)?.confusedWith ?? [] {
        guard text.holds(confusion.condition),
          !causes.contains(where: { $0.id == confusion.cause }),
          !result.contains(where: { $0.id == confusion.cause })
        else { continue }
        let evidence = confusion.condition.when.flatMap { observations.ids($0) }
        result.append(
          RuledOutCause(
            id: confusion.cause, title: confusion.title, because: text.filled(confusion.because),
            evidence: evidence.isEmpty ? Array(score.supporting.prefix(1)) : evidence))
      }
    }
    guard !accepted.isEmpty || !observations.current.isEmpty else { return result }
    for entry in sorting.refuted where !entry.because.isEmpty {
      guard !result.contains(where: { $0.id == entry.cause.id }),
        !causes.contains(where: { $0.id == entry.cause.id })
      else { continue }
      result.append(
        RuledOutCause(
          id: entry.cause.id, title: entry.cause.title, because: text.filled(entry.because),
          evidence: entry.evidence))
    }
    return result
  }
}

extension Sequence {
  /// The first element for each key.
  fileprivate func distinct(by key: (Element) -> String) -> [Element] {
    var seen: Set<String> = []
    return filter { seen.insert(key($0)).inserted }
  }
}
