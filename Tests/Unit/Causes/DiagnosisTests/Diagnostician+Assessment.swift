import Diagnosis
import Remedies

extension Diagnostician {
  /// The diagnosis with its advice, as a report without a compose file holds them.
  func assess(_ base: EvidenceBase) -> Assessment {
    let diagnosis = diagnose(base)
    return Assessment(diagnosis, RemedyAdvisor().advice(for: diagnosis))
  }
}
