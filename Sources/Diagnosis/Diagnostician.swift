import Findings
import Health

/// Finds the cause of each incident, and how sure it is.
package struct Diagnostician {
  let library: CauseLibrary

  package init(_ library: CauseLibrary) {
    self.library = library
  }

  /// Weighs all known causes against the evidence of a run.
  package func assess(_ base: EvidenceBase) -> Assessment {
    let judge = CauseScorer(library: library)
    let diagnoses = IncidentScope.all(in: base).map { IncidentDiagnosis($0, judge) }
    return AssessmentWriter(library: library, base: base, diagnoses: diagnoses).assessment
  }
}
