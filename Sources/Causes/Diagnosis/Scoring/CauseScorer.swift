import Findings

/// Ranks causes by their counted evidence, and describes them.
struct CauseScorer {
  let library: CauseLibrary
  let text: PassageContext

  private static let maxSubjects = 12

  /// The causes that are at least possible and have evidence of their own, the best first.
  func scores(_ causes: [Cause]) -> [FoundCause] {
    let ranked = causes.map { CountedEvidence($0, text.observations, text.base) }
      .sorted { $1.rank.lexicographicallyPrecedes($0.rank) }
    return ranked.enumerated().compactMap { index, own in
      let isCovered = ranked[..<index].contains { better in
        better.isAccepted && !better.cause.isLastResort && own.isCovered(by: better)
          && text.findings(better.supporting).contains(where: \.isSymptom)
          && !library.isConsequence(better.cause.id, of: own.cause.id)
      }
      return isCovered ? nil : own.confidence.map { score(own, $0, beside: ranked) }
    }
  }

  private func score(
    _ own: CountedEvidence, _ confidence: Confidence, beside all: [CountedEvidence]
  )
    -> FoundCause
  {
    let cause = own.cause
    let findings = text.findings(own.supporting)
    // The cause of a rule or of a failure class takes its texts from its finding.
    let isGeneral = cause.isFromRule || cause.group == .failureClass
    let symptoms = Set(findings.filter(\.isSymptom).map(\.id))
    // A rival reads the same symptom in another way, with nearly as much evidence.
    let rivals = all.filter { other in
      confidence != .confirmed && other.cause.id != cause.id && other.count >= max(1, own.count - 1)
        && !symptoms.isDisjoint(with: other.supporting)
        && !library.isConsequence(other.cause.id, of: cause.id)
    }
    return FoundCause(
      id: cause.id, confidence: confidence,
      title: isGeneral ? findings.first?.title ?? cause.title : cause.title,
      explanation: isGeneral ? findings.first?.proves ?? "" : text.joined(cause.explanation),
      subjects: Array(Set(findings.compactMap(\.subject)).sorted().prefix(Self.maxSubjects)),
      first: findings.compactMap(\.first).min(),
      last: findings.compactMap(\.last).max(), supporting: own.supporting,
      absent: isGeneral ? [] : own.absent,
      missing: UnseenEvidence(text: text).sentences(for: cause),
      leadsTo: cause.leadsTo.filter { consequence in
        guard let downstream = library.cause(consequence) else {
          return text.observations.contains(consequence)
        }
        return MatchedCauses.mayHold(downstream, text.base, text.observations)
      },
      rivals: rivals.prefix(2).map(\.cause).map { other in
        FoundCause.Rival(id: other.id, separatedBy: text.filled(other.nextCheck?.why ?? ""))
      }, failureClass: cause.failureClass,
      objects: findings.flatMap { $0.values["object"] ?? [] },
      // A passage with a condition depends on the state after the repair, which is unknown yet.
      afterwards: text.joined(cause.afterwards.filter(\.condition.isEmpty)),
      isLastResort: cause.isLastResort,
      group: cause.group)
  }
}
