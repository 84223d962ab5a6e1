import Findings

/// Writes the conclusion: verdict, summary, remedies, risks and what was ruled out.
struct AssessmentWriter {
  let library: CauseLibrary
  let base: EvidenceBase
  let observations: Observations
  let sorting: CandidateSorting

  private var text: PassageText { PassageText(base: base, observations: observations) }

  func assessment(
    causes: [CauseJudgement], accepted: [CauseJudgement], past: [CauseJudgement]
  ) -> Assessment {
    let recovered = past.filter { episode in !accepted.contains { $0.id == episode.id } }
    let standing = risks(beside: accepted)
    let risks =
      standing
      + recovered.compactMap(risk).filter { risk in !standing.contains { $0.id == risk.id } }
    let verdict = verdict(accepted: accepted, possible: causes, recovered: recovered)
    let episodes = recovered.map { episode in
      RecoveredEpisode(
        id: episode.id, explanation: episode.title, first: episode.first, last: episode.last,
        evidence: episode.supporting)
    }
    let incident = IncidentTimeline(library: library, base: base, observations: observations)
    let timeline = incident.entries(
      causes: accepted.isEmpty ? causes : accepted, recovered: episodes)
    return Assessment(
      verdict: verdict,
      summary: summary(verdict, causes: causes, recovered: recovered, risks: risks),
      causes: causes, ruledOut: ruledOut(beside: causes, accepted: accepted), risks: risks,
      recovered: episodes,
      remedies: remedies(accepted),
      nextCheck: NextCheckChoice(library: library, text: text).best(causes, accepted: accepted)
        ?? (verdict == .unknown ? WantedEvidence(base: base).check : nil),
      timeline: timeline, onset: incident.onset(timeline),
      isFaultSeen: verdict == .faulty || !trouble.isEmpty || hasLoudErrors || !causes.isEmpty)
  }

  // MARK: Verdict

  /// State findings that mean that something does not work now, whatever the cause.
  ///
  /// Errors of a compose file count where nothing else was given: beside logs it may be an excerpt.
  private var trouble: [Finding] {
    observations.current.values.joined().filter { finding in
      finding.severity == .error
        && (finding.kind == .api || finding.kind == .container || finding.values["ended"] != nil
          || finding.values["failing"] != nil
          || finding.kind == .compose && base.inputs == ["compose"])
    }
  }

  /// Errors in logs that still hold and that no cause which is over or excluded accounts for.
  private var loudLogs: [Finding] {
    let settled = sorting.past + sorting.refuted.map(\.cause)
    let accounted = settled.flatMap { $0.evidence.map(\.finding) + $0.explains }.map(Pattern.init)
    return observations.current.values.joined().filter { finding in
      finding.kind == .log && finding.severity == .error
        && !accounted.contains { $0.matches(finding.id) }
    }
  }

  private func verdict(
    accepted: [CauseJudgement], possible: [CauseJudgement], recovered: [CauseJudgement]
  ) -> Assessment.Verdict {
    if !accepted.isEmpty { return .faulty }
    if !trouble.isEmpty { return possible.isEmpty ? .unknown : .faulty }
    if base.inputs.isDisjoint(with: ["logs", "api", "inspect", "compose"]) { return .unknown }
    // A quiet loss, such as data that went with its container, shows in no error.
    if hasLoudErrors || !possible.isEmpty { return .unknown }
    if !recovered.isEmpty { return .recovered }
    return base.isShownWell ? .healthy : .unknown
  }

  private func summary(
    _ verdict: Assessment.Verdict, causes: [CauseJudgement], recovered: [CauseJudgement],
    risks: [Risk]
  ) -> String {
    switch verdict {
    case .faulty where causes.first?.confidence == .possible:
      return "Something is broken, perhaps this: \(causes[0].title)."
    case .faulty:
      let titles = causes.filter { $0.confidence > .possible }.prefix(2).map(\.title)
      return titles.isEmpty ? "Something is broken." : titles.joined(separator: ". Also: ") + "."
    case .recovered:
      let titles = recovered.prefix(2).map(\.title).joined(separator: "; ")
      return "Nothing is broken now. It was: \(titles)."
    case .healthy:
      let tail =
        risks.isEmpty
        ? "" : " \(risks.count) setting\(risks.count == 1 ? " is a risk" : "s are risks")."
      return "Nothing is broken in what was looked at." + UnexplainedErrors(base: base).reservation
        + uncompared + tail
    case .unknown:
      if let first = causes.first, let service = first.silentSinceStartOf {
        return "Not seen since \(service) was restarted: \(first.title). "
          + "Try what failed once more: if it works now, these errors are old."
      }
      if let first = causes.first {
        return isGuess(first)
          ? "Perhaps this: \(first.title). This is a guess from similar messages."
          : "\(first.title), as far as the log tells."
      }
      if trouble.isEmpty, !hasLoudErrors { return unshown }
      let rest =
        base.inputs == ["compose"]
        ? "The compose file has errors." : "No known cause explains this evidence."
      return (troubleByService + [rest]).joined(separator: " ")
        + UnexplainedErrors(base: base).sentence
        + NovelErrors(base: base).sentence
    }
  }

  /// Nodes that hold different objects or schemas log nothing about it.
  private var uncompared: String {
    guard !base.inputs.contains("api"),
      base.coverage.count(where: { $0.what.hasPrefix("api/") }) > 1
    else { return "" }
    return " Whether the nodes hold the same data is not known: `logtriage cluster` compares them."
  }

  /// What does not work, in a sentence for each of the first few services.
  private var troubleByService: [String] {
    Dictionary(grouping: trouble) { $0.subject.map { "\($0.name): " } ?? "" }
      .sorted { $0.key < $1.key }.prefix(3).map { name, findings in
        name
          + Set(findings.map(\.title)).sorted().prefix(2)
          .map { $0.hasSuffix("?") ? $0 : $0 + "." }.joined(separator: " ")
      }
  }

  /// Whether logs say at error level what nothing accounts for.
  private var hasLoudErrors: Bool {
    !loudLogs.isEmpty || !UnexplainedErrors(base: base).logs.isEmpty
      || !NovelErrors(base: base).lines.isEmpty
  }

  /// Whether nothing but a likeness to known messages speaks for a cause.
  private func isGuess(_ cause: CauseJudgement) -> Bool {
    let findings = cause.supporting.flatMap { observations.current[$0] ?? [] }
    return !findings.isEmpty && findings.allSatisfy { $0.values["example"] != nil }
  }

  /// Nothing wrong was found, and nothing shows that all is well.
  private var unshown: String {
    let lines = base.logs.reduce(0) { $0 + $1.records }
    let what = lines == 0 ? "what was given" : lines == 1 ? "this record" : "these \(lines) records"
    return "No fault in \(what), and nothing there shows that the stack works."
  }

  // MARK: Parts

  /// Two causes may be healed by the same steps, which are to be done once.
  private func remedies(_ accepted: [CauseJudgement]) -> [Remedy] {
    accepted.reduce(into: []) { remedies, judgement in
      guard let plan = library.cause(judgement.id)?.remedy else { return }
      let next = RemedyWriter(text: text).remedy(plan, for: judgement)
      let isTold = remedies.contains {
        $0.steps == next.steps && $0.changes == next.changes && $0.danger == next.danger
      }
      if !isTold { remedies.append(next) }
    }
  }

  private func risk(after episode: CauseJudgement) -> Risk? {
    let words = text.joined(library.cause(episode.id)?.details.afterwards ?? [])
    return words.isEmpty
      ? nil : Risk(id: episode.id, explanation: words, evidence: episode.supporting)
  }

  private func risks(beside accepted: [CauseJudgement]) -> [Risk] {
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

  private func ruledOut(
    beside causes: [CauseJudgement], accepted: [CauseJudgement]
  ) -> [RuledOutCause] {
    var result: [RuledOutCause] = []
    for judgement in accepted {
      for confusion in library.cause(judgement.id)?.confusedWith ?? [] {
        guard text.holds(confusion.condition),
          !causes.contains(where: { $0.id == confusion.cause }),
          !result.contains(where: { $0.id == confusion.cause })
        else { continue }
        let evidence = confusion.condition.when.flatMap { observations.ids($0) }
        result.append(
          RuledOutCause(
            id: confusion.cause, title: confusion.title, because: text.filled(confusion.because),
            evidence: evidence.isEmpty ? Array(judgement.supporting.prefix(1)) : evidence))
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
