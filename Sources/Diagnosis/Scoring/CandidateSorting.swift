import Findings

/// Sorts the known causes into present, past and refuted, before scoring.
struct CandidateSorting {
  /// Causes that may hold now.
  private(set) var present: [Cause] = []
  /// Causes that have ended.
  private(set) var past: [Cause] = []
  /// Causes with support that a finding excludes, with the reason.
  private(set) var refuted: [(cause: Cause, because: String, evidence: [String])] = []

  init(library: CauseLibrary, base: EvidenceBase, observations: Observations) {
    let everything = observations.includingEnded
    for cause in library.causes {
      guard Self.isSupported(cause, everything), base.runsProduct(of: cause) else { continue }
      let refutations = cause.refutedBy.filter { observations.contains($0.finding) }
      if let first = refutations.first {
        refuted.append((cause, first.because, refutations.map(\.finding)))
      } else if cause.overWhen.contains(where: observations.contains)
        || !Self.isSupported(cause, observations)
      {
        past.append(cause)
      } else {
        present.append(cause)
      }
    }
  }

  /// Whether a cause is supported, applies to the stack, and is not refuted.
  static func mayHold(_ cause: Cause, _ base: EvidenceBase, _ observations: Observations) -> Bool {
    isSupported(cause, observations) && base.runsProduct(of: cause)
      && !cause.refutedBy.contains { observations.contains($0.finding) }
  }

  /// Whether some of its evidence is present, and a finding of each group that it requires.
  private static func isSupported(_ cause: Cause, _ observations: Observations) -> Bool {
    cause.evidence.contains { observations.contains($0.finding) }
      && cause.requires.allSatisfy(observations.containsAny)
  }
}
