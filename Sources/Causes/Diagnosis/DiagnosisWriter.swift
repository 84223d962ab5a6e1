import Basics
import Findings
import Health

/// Turns the choice of the table into the causes, risks and past faults of the stack.
struct DiagnosisWriter {
  private let library: CauseLibrary
  private let base: EvidenceBase
  private let matches: [MatchedCauses]
  /// The findings of the whole stack.
  private let observations: Observations

  init(library: CauseLibrary, base: EvidenceBase, matches: [MatchedCauses]) {
    self.library = library
    self.base = base
    self.matches = matches
    observations = Observations(base)
  }

  private var text: PassageContext { PassageContext(base: base, observations: observations) }

  func diagnosis(of choice: CauseChoice) -> StackDiagnosis {
    var result = StackDiagnosis(base, proving: choice.chosen.map(\.cause).provenFaults)
    let chosen = Self.ranked(choice.chosen, by: result.incidents)
    (result.choice, result.entries) = (choice, entries(chosen, of: choice))
    let accepted = result.causes.filter(\.isAccepted)
    let past = matches.flatMap(\.past).filter { past in !accepted.contains { $0.id == past.id } }
      .distinct(by: \.id).sorted { $0.last?.nanoseconds ?? 0 > $1.last?.nanoseconds ?? 0 }
    let deleted = Set(base.deletedFindings.map(\.id))
    let ofSettings = Set(base.findings.all.filter { found in found.kind == .compose }.map(\.id))
    let ofDeletedLogs = library.causes.filter { cause in
      !deleted.isEmpty && cause.evidence.contains { sign in deleted.contains(sign.finding) }
        && ofSettings.isDisjoint(with: cause.refutedBy.map(\.finding))
    }
    let supported = ((past + accepted).map(\.id) + ofDeletedLogs.map(\.id)).distinct().compactMap(
      library.cause)
    result.recovered = PeriodCauses(base: base, library: library, supported: supported)
      .incidents(besides: past)
    // A crash without a period of its own is part of the present fault that it proves.
    result.recovered.removeAll { incident in
      incident.outage == nil && incident.sighting == nil
        && accepted.contains { cause in
          cause.id == incident.cause.id && cause.incident == incident.root
        }
    }
    // During a repair, settings and nodes are not yet as they will be.
    if !result.hasOpenRepair {
      result.risks =
        choice.risks + (risks(beside: accepted) + past.compactMap(risk)).distinct(by: \.id)
      result.preventions = risks(beside: accepted).compactMap(prevention)
    }
    result.ruledOut = (chosen.flatMap(confusions) + matches.flatMap(\.refuted)).distinct(by: \.id)
      .filter { other in !result.causes.contains { $0.id == other.id } }
    let timeline = IncidentTimeline(library: library, base: base, observations: observations)
    result.timeline = timeline.entries(
      causes: accepted.isEmpty ? result.causes : accepted, recovered: result.recovered)
    result.onset = timeline.onset(result.timeline)
    result.checks = checks(chosen)
    return result
  }

  /// The causes, each with the objects and the class of its error.
  private func entries(_ chosen: [Candidate], of choice: CauseChoice) -> [DiagnosedCause] {
    let lookup = RuleAdviceLookup(library: library, base: base, choice: choice)
    let explained: [DiagnosedCause] = chosen.map { candidate in
      var cause = candidate.cause
      cause.error = candidate.error?.id
      if candidate.text != nil, let line = candidate.error {
        if cause.objects.isEmpty { cause.objects = line.objects }
        // One cause may show as a refused connection, a timeout or an unknown name.
        if cause.failureClass?.isAboutPeer == true, line.failureClass?.isAboutPeer == true {
          cause.failureClass = line.failureClass
        }
      }
      let rule = lookup.rule(for: candidate)
      if let rule, !rule.isHint, library.cause(cause.id)?.isGeneral == true {
        if candidate.isFromPatternFile { cause.title = rule.title ?? cause.title }
        if !rule.meaning.isEmpty { cause.explanation = rule.meaning }
      }
      return DiagnosedCause(
        score: cause, repair: candidate.repair, isServiceCertain: candidate.isServiceCertain,
        rule: rule)
    }
    let roots = matches.compactMap(\.scope.incident?.root)
    return explained
      + roots.filter { root in !chosen.contains { $0.cause.incident == root } }.compactMap(
        lookup.lead)
  }

  /// The candidates in the order of their incidents, the accepted ones first.
  private static func ranked(_ chosen: [Candidate], by incidents: [Incident]) -> [Candidate] {
    func rank(_ cause: FoundCause) -> (Int, Int) {
      let index = incidents.firstIndex { $0.root == cause.incident }
      return (cause.isAccepted ? 0 : 1, index ?? incidents.count)
    }
    return chosen.sorted { rank($0.cause) < rank($1.cause) }
  }

  /// The checks of the causes and then of their rivals; a cause that facts show needs none.
  private func checks(_ chosen: [Candidate]) -> [CheckCandidate] {
    let open = chosen.filter { $0.cause.confidence != .confirmed }
    return (open.isEmpty ? Array(chosen.prefix(1)) : open).flatMap { own -> [CheckCandidate] in
      guard own.isFromPatternFile || own.ground == .mismatch, let text = own.text else { return [] }
      var cause = own.cause
      // A check runs in the service at fault, unless that one is down.
      if base.health.services[cause.service ?? ""]?.isDown == true { cause.service = nil }
      let ids = [cause.id] + cause.rivals.map(\.id)
      return ids.compactMap { id in
        library.cause(id)?.nextCheck.map { check in
          CheckCandidate(
            check: check, score: id == cause.id ? cause : nil, separates: ([id] + ids).distinct(),
            text: text)
        }
      }
    }
  }

  private func risk(after episode: FoundCause) -> Risk? {
    let explanation = text.joined(library.cause(episode.id)?.afterwards ?? [])
    return explanation.isEmpty
      ? nil : Risk(id: episode.id, explanation: explanation, evidence: episode.supporting)
  }

  private func risks(beside accepted: [FoundCause]) -> [Risk] {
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

  private func prevention(of risk: Risk) -> DiagnosedCause? {
    guard let cause = library.cause(risk.id), let plan = cause.remedy else { return nil }
    var score = FoundCause(
      id: cause.id, confidence: .confirmed, title: cause.title, explanation: risk.explanation)
    score.subjects = text.findings(risk.evidence).compactMap(\.subject).distinct()
    (score.supporting, score.group) = (risk.evidence, cause.group)
    return DiagnosedCause(score: score, repair: .planned(plan, score, text))
  }

  /// The diagnoses that are often mistaken for an accepted cause.
  private func confusions(with candidate: Candidate) -> [RuledOutCause] {
    let cause = candidate.cause
    guard cause.isAccepted, let text = candidate.text else { return [] }
    return (library.cause(cause.id)?.confusedWith ?? []).filter { text.holds($0.condition) }.map {
      let evidence = $0.condition.when.flatMap(text.observations.ids)
      return RuledOutCause(
        id: $0.cause, title: $0.title, because: text.filled($0.because),
        evidence: evidence.isEmpty ? Array(cause.supporting.prefix(1)) : evidence,
        misleadingMessage: $0.message)
    }
  }
}
