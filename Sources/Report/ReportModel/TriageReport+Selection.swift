import Diagnosis
package import Findings

extension TriageReport {
  /// Records the filter, and sets the verdict to unknown unless a fault was seen.
  package mutating func restrict(to selection: SelectionSummary) {
    self.selection = selection
    assessment.limitVerdict(to: .chosenLines)
  }
}
