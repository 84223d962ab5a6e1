import Diagnosis

extension TriageReport {
  private static let maxNamedProblems = 3

  /// Notes lost or damaged inputs, which rule out a healthy or recovered verdict.
  ///
  /// - Parameter problems: One message for each, as `path: reason`; advice behind `; ` is left out.
  package mutating func markIncomplete(by problems: [String]) {
    guard !problems.isEmpty else { return }
    let named = problems.prefix(Self.maxNamedProblems).map { problem in
      String(problem[..<(problem.firstRange(of: "; ")?.lowerBound ?? problem.endIndex)])
    }
    let more = problems.count - named.count
    let list = (named + (more > 0 ? ["and \(more) more"] : [])).joined(separator: "; ")
    notes.insert("Not all input could be read, so a fault may be missed. \(list).", at: 0)
    assessment.doubts.append(.damagedInput)
  }
}
