import Findings

/// Finds the cause of each incident, with a confidence.
package struct Diagnostician {
  let library: CauseLibrary
  private let writer: (any AdviceWriter)?

  /// Without a writer, an assessment has no remedies and no check of a cause.
  package init(_ library: CauseLibrary, writer: (any AdviceWriter)? = nil) {
    self.writer = writer
    self.library = library
  }

  /// Scores all known causes against the evidence of a run.
  package func assess(_ base: EvidenceBase) -> Assessment {
    let scorer = CauseScorer(library: library)
    let diagnoses = IncidentScope.all(in: base).map { IncidentDiagnosis($0, scorer) }
    return AssessmentWriter(library: library, base: base, diagnoses: diagnoses, writer: writer)
      .assessment
  }
}
