import Findings

/// Finds the cause of each incident, with a confidence.
package struct Diagnostician {
  let library: CauseLibrary

  package init(_ library: CauseLibrary) { self.library = library }

  /// Scores all known causes against the evidence of a run.
  package func diagnose(_ base: EvidenceBase) -> StackDiagnosis {
    let scorer = CauseScorer(library: library)
    let diagnoses = IncidentScope.all(in: base).map { IncidentDiagnosis($0, scorer) }
    return DiagnosisWriter(library: library, base: base, diagnoses: diagnoses).diagnosis
  }
}
