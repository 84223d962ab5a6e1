import Basics
import Findings
import Health

/// Finds the cause of each incident: sources propose candidates, and `CauseTable` chooses.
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
      MismatchSource(matched: matched).candidates
        + CauseFileSource(matched: matched).candidates.map(refined)
    }
    let shown = known.filter { $0.link != nil && $0.cause.isAccepted && !isIgnored($0.cause) }.map(
      \.cause)
    let incidents = base.health.including(shown.provenFaults).incidents
    let symptoms = incidents.prefix(IncidentScope.maxDiagnosed).map { incident in
      // The cause files say what an error means; what a mismatch proposes is no symptom.
      let own = shown.filter { $0.incident == incident.root && $0.mismatch == nil }
      return IncidentSymptoms(
        root: incident.root, classes: own.compactMap(\.failureClass).distinct(),
        objects: own.flatMap(\.objects), services: Set(own.compactMap(\.service) + [incident.root]))
    }
    var observed = sources.flatMap { $0.candidates(for: symptoms) }
    for (index, cause) in observed.map(\.cause).enumerated() where cause.incident == nil {
      observed[index].cause.incident =
        incidents.first { ([$0.root] + $0.affected).contains(cause.service ?? "") }?.root
    }
    let choice = CauseChoice(among: known + observed, isIgnored: isIgnored)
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

extension [FoundCause] {
  /// The faults that the accepted causes prove.
  var provenFaults: [Incident] {
    filter(\.isAccepted).compactMap { cause in cause.incident.map(cause.incident(at:)) }
  }
}
