import Basics
import Findings
import Health

/// Finds the cause of each incident: sources propose candidates, and `CauseChoice` chooses.
package struct Diagnostician {
  let library: CauseLibrary

  package init(_ library: CauseLibrary) { self.library = library }

  /// Diagnoses a stack by the cause files, the mismatches of its settings, and further sources.
  package func diagnose(
    _ base: EvidenceBase, sources: [any CauseSource] = [],
    isIgnored: (FoundCause) -> Bool = { _ in false }, refined: (Candidate) -> Candidate = { $0 }
  ) -> StackDiagnosis {
    let matches = IncidentScope.all(in: base).map { MatchedCauses($0, library) }
    let known = matches.flatMap { matched in
      let ofFiles = CauseFileSource(matched: matched).candidates.map(refined)
      return MismatchSource(matched: matched, known: ofFiles).candidates + ofFiles
    }
    let shown = known.filter { $0.link != nil && $0.cause.isAccepted && !isIgnored($0.cause) }
    let incidents = base.health.including(shown.map(\.cause).provenFaults).incidents
    let roots = incidents.prefix(IncidentScope.maxDiagnosed).map(\.root)
    let ofErrors = roots.flatMap { root in IncidentError.all(at: root, in: base, known: shown) }
      .flatMap { error in
        sources.flatMap { source in source.candidates(for: error) }
          .filter { candidate in error.isFirst || candidate.link ?? .restatement >= .known }
          .map { candidate in candidate.explaining(error.line, at: error.root, in: base) }
      }
    let ofStack = sources.flatMap { source in source.candidates(besideIncidentsOf: roots) }.map {
      candidate in
      let root =
        candidate.cause.incident
        ?? incidents.first { ([$0.root] + $0.affected).contains(candidate.cause.service ?? "") }?
        .root
      return candidate.explaining(nil, at: root, in: base)
    }
    let choice = CauseChoice(among: known + ofErrors + ofStack, isIgnored: isIgnored)
    return DiagnosisWriter(library: library, base: base, matches: matches).diagnosis(of: choice)
  }

  /// The lines of `--explain`: the choice that the diagnosis made, or why a cause had no part in it.
  package func explanation(of id: String, in diagnosis: StackDiagnosis) -> [String] {
    let lines = diagnosis.choice.explanation(of: id)
    return lines.isEmpty ? ["\(id): \(absence(of: id, in: diagnosis))"] : lines
  }

  private func absence(of id: String, in diagnosis: StackDiagnosis) -> String {
    guard let cause = library.cause(id) else { return "no candidate and no service has this name" }
    let found = Observations(diagnosis.base)
    if diagnosis.recovered.contains(where: { $0.cause.id == id }) {
      return "was a candidate and is over"
    }
    if let refutation = cause.refutedBy.first(where: { found.contains($0.finding) }) {
      return "ruled out by \(refutation.finding): \(refutation.because)"
    }
    if let unmet = cause.requires.first(where: { !found.containsAny($0) }) {
      return "needs one of \(unmet.joined(separator: ", ")), and none is there"
    }
    return cause.evidence.contains { found.contains($0.finding) }
      ? "no single incident has enough evidence for it" : "none of its evidence is there"
  }
}

extension Candidate {
  /// The candidate in its incident, with the error that it quotes or else that it was asked about.
  fileprivate func explaining(_ asked: DecisiveLine?, at root: String?, in base: EvidenceBase)
    -> Candidate
  {
    var result = self
    result.cause.incident = root
    let observed = [finding].compactMap(\.self).filter { link == .observed && $0.kind != .log }
    result.error =
      if let quoted = error?.evidence, quoted.line != nil {
        base.error(at: quoted, of: cause.service ?? root, as: cause.failureClass)
      } else if asked != nil || root != nil && !base.leadingErrors(at: root).isEmpty {
        base.error(explainedBy: result.cause, observed, asked: asked)
      } else {
        error
      }
    return result
  }
}

extension [FoundCause] {
  /// The faults that the accepted causes prove.
  var provenFaults: [Incident] {
    filter(\.isAccepted).compactMap { cause in cause.incident.map(cause.incident(at:)) }
  }
}
