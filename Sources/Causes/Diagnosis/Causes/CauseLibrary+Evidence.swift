package import Findings

extension CauseLibrary {
  /// The classes of the causes for which each finding is evidence.
  package var classesOfEvidence: [String: Set<FailureClass>] {
    var classes: [String: Set<FailureClass>] = [:]
    for cause in causes {
      guard let failureClass = cause.failureClass else { continue }
      for link in cause.evidence { classes[link.finding, default: []].insert(failureClass) }
    }
    return classes
  }
}
