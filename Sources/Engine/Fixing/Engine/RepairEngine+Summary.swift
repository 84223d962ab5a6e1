import Diagnosis
import Findings

/// The plan of a split's repair, whose commands only the script needs.
extension RepairEngine {
  /// Shows the fault, a line for each step, the diff and the danger.
  func showSummary(ofRemedy index: Int) {
    let remedy: Remedy = diagnosis.shown.remedies[index]
    user.show("", "\(diagnosis.shown.cause(of: remedy)?.title ?? remedy.title) [\(remedy.cause)]")
    for (number, step) in remedy.steps.filter({ $0.kind != .optional }).enumerated() {
      user.show("", "\(number + 1). \(step.task)")
    }
    for row in remedy.shortDiff { user.show("  " + row) }
    if let danger = remedy.danger { user.show("danger:", danger) }
  }
}
