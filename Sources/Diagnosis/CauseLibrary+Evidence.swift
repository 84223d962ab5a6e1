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

  /// The findings that are evidence only for causes which one of these findings ends.
  package func evidence(ofCausesOverBy ids: Set<String>) -> Set<String> {
    guard !ids.isEmpty else { return [] }
    func evidence(isOver: Bool) -> Set<String> {
      let chosen = causes.filter { $0.overWhen.contains(where: ids.contains) == isOver }
      return Set(chosen.flatMap { $0.evidence.map(\.finding) })
    }
    return evidence(isOver: true).subtracting(evidence(isOver: false))
  }
}
