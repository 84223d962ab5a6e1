import Findings

/// What the findings of one incident mean according to the cause files.
struct MatchedCauses {
  let scope: IncidentScope
  let library: CauseLibrary
  let text: PassageContext
  /// The causes whose evidence is current, the best first.
  let present: [FoundCause]
  /// The accepted causes whose symptoms have ended.
  let past: [FoundCause]
  /// The causes with evidence that a finding excludes.
  let refuted: [RuledOutCause]

  init(_ scope: IncidentScope, _ library: CauseLibrary, among causes: [Cause]? = nil) {
    let (base, now) = (scope.base, Observations(scope.base))
    let (ever, text) = (now.includingEnded, PassageContext(base: base, observations: now))
    var (current, ended, refuted) = ([Cause](), [Cause](), [RuledOutCause]())
    for cause in causes ?? library.causes
    where Self.isSupported(cause, ever) && base.runsProduct(of: cause) {
      let refutations = cause.refutedBy.filter { !scope.isOver && now.contains($0.finding) }
      if let first = refutations.first {
        refuted.append(
          RuledOutCause(
            id: cause.id, title: cause.title, because: text.filled(first.because),
            evidence: refutations.map(\.finding)))
      } else if !scope.isOver && cause.overWhen.contains(where: now.contains)
        || !Self.isSupported(cause, now)
      {
        ended.append(cause)
      } else {
        current.append(cause)
      }
    }
    present = CauseScorer(library: library, text: text).scores(current).withStopsLast
    let earlier = PassageContext(base: base, observations: ever)
    past = CauseScorer(library: library, text: earlier).scores(ended).filter {
      $0.isAccepted && ever.findings($0.supporting).contains(where: \.isSymptom)
    }
    (self.scope, self.library, self.text) = (scope, library, text)
    self.refuted = refuted.filter { !$0.because.isEmpty }
  }

  func evidence(of cause: FoundCause) -> [Finding] { text.findings(cause.supporting) }

  func link(of cause: FoundCause) -> Candidate.Link? { scope.link(cause, evidence(of: cause)) }

  /// Whether a cause is supported, applies to the stack, and is not refuted.
  static func mayHold(_ cause: Cause, _ base: EvidenceBase, _ observations: Observations) -> Bool {
    isSupported(cause, observations) && base.runsProduct(of: cause)
      && !cause.refutedBy.contains { observations.contains($0.finding) }
  }

  /// Whether some of its evidence is present, and a finding of each group that it requires.
  static func isSupported(_ cause: Cause, _ observations: Observations) -> Bool {
    cause.evidence.contains { observations.contains($0.finding) }
      && cause.requires.allSatisfy(observations.containsAny)
  }
}
