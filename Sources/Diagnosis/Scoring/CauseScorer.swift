import Findings

/// Gives candidate causes their probability and confidence.
struct CauseScorer {
  let library: CauseLibrary

  private static let maxSubjects = 12

  /// The causes that reach at least `possible`, the accepted ones first.
  func scores(_ causes: [Cause], _ observations: Observations, _ base: EvidenceBase) -> [CauseScore]
  {
    let model = CausalModel(
      causes: causes, observations: observations, base: base, library: library)
    let posteriors = model.posteriors()
    let text = PassageText(base: base, observations: observations)
    var scored: [(score: CauseScore, margin: Double)] = []
    for (candidate, posterior) in zip(model.candidates, posteriors) {
      let findings = observations.findings(candidate.supporting)
      let lifted = candidate.hasDecisive ? max(posterior, Likelihood.decisiveFloor) : posterior
      // Evidence of one kind may share one mistake, so it never confirms a cause.
      let isOfOneKind = Set(findings.map(\.kind)).count < 2
      let probability = isOfOneKind ? min(lifted, Likelihood.maxOfOneKind) : lifted
      guard let confidence = Self.confidence(probability) else { continue }
      let score = makeScore(candidate, probability, confidence, text, model, posteriors)
      scored.append((score, model.margin(candidate)))
    }
    return scored.sorted { left, right in
      let (one, other) = (left.score, right.score)
      if one.isAccepted != other.isAccepted { return one.isAccepted }
      let isOfRule = [one, other].map { library.cause($0.id)?.isOfRule == true }
      if isOfRule[0] != isOfRule[1] { return isOfRule[0] }
      if left.margin != right.margin { return left.margin > right.margin }
      return one.id < other.id
    }.map(\.score)
  }

  /// The confidence of a probability; nil below `possible`.
  private static func confidence(_ probability: Double) -> Confidence? {
    if probability >= Likelihood.confirmed { return .confirmed }
    if probability >= Likelihood.likely { return .likely }
    if probability >= Likelihood.possible { return .possible }
    return nil
  }

  /// Describes a candidate, with its rivals and the evidence that is missing.
  private func makeScore(
    _ candidate: CausalModel.Candidate, _ probability: Double, _ confidence: Confidence,
    _ text: PassageText, _ model: CausalModel, _ posteriors: [Double]
  ) -> CauseScore {
    let cause = candidate.cause
    let findings = text.observations.findings(candidate.supporting)
    // The cause of a rule or of a failure class takes its texts from its finding.
    let isGeneral = cause.isOfRule || cause.group == .failureClass
    let known = Set(candidate.effects.keys)
    let rivals = zip(model.candidates, posteriors).filter { other, posterior in
      other.cause.id != cause.id && posterior >= 0.05
        // Two causes that both hold are two faults, not two readings of one.
        && min(posterior, probability) < Likelihood.likely
        && !known.isDisjoint(with: other.supporting)
        && !library.downstream(of: cause.id).contains { $0.cause.id == other.cause.id }
    }
    return CauseScore(
      id: cause.id, confidence: confidence, probability: (probability * 1000).rounded() / 1000,
      title: isGeneral ? findings.first?.title ?? cause.title : cause.title,
      explanation: isGeneral ? findings.first?.proves ?? "" : text.joined(cause.explanation),
      subjects: Array(Set(findings.compactMap(\.subject)).sorted().prefix(Self.maxSubjects)),
      first: findings.compactMap(\.first).min(),
      last: findings.compactMap(\.last).max(), supporting: candidate.supporting,
      absent: isGeneral ? [] : candidate.expected.map(\.id),
      missing: UnseenEvidence(text: text).sentences(for: cause),
      leadsTo: cause.leadsTo.filter { consequence in
        guard let downstream = library.cause(consequence) else {
          return text.observations.contains(consequence)
        }
        return MatchedCauses.mayHold(downstream, text.base, text.observations)
      },
      rivals: rivals.prefix(2).map { other, posterior in
        CauseScore.Rival(
          id: other.cause.id, separatedBy: other.cause.nextCheck.map { text.filled($0.why) } ?? "",
          probability: posterior)
      }, failureClass: cause.failureClass,
      objects: findings.flatMap { $0.values["object"] ?? [] }, isLastResort: cause.isLastResort,
      group: cause.group)
  }
}
