import Basics
import Findings
import ReportModel

/// The problems of one run and their evidence locations.
struct ProblemLocations {
  let all: [Problem]
  /// One problem per id, in the order of the results.
  let rules: [Problem]
  private let byID: [String: FindingGroup]

  init(_ report: TriageReport) {
    all = report.problems
    rules = all.distinct(by: \.id)
    byID = report.groups.byID
  }

  /// Where a problem was seen, the strongest evidence first.
  func locations(of problem: Problem) -> [(evidence: Evidence, isCompose: Bool)] {
    let seen = problem.evidence.compactMap { byID[$0] }.flatMap { group in
      group.samples.map { ($0, group.kind == .compose) }
    }
    return seen
      + problem.places.map { (Evidence(source: $0.file, line: $0.line, text: $0.text), true) }
  }
}
