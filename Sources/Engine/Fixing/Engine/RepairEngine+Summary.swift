import Diagnosis
import Findings

/// The plan of a cluster's repair, whose commands only the script needs.
extension RepairEngine {
  /// Shows the fault, a line for each step, the diff and the danger.
  func showSummary(ofRemedy index: Int) {
    let remedy: Remedy = diagnosis.shown.remedies[index]
    user.show("", "\(diagnosis.shown.cause(of: remedy)?.title ?? remedy.title) [\(remedy.cause)]")
    for (number, step) in remedy.steps.filter({ $0.kind != .optional }).enumerated() {
      // Of a step's explanation, the user has to know what it may lose.
      let losses = (step.why ?? "").split(separator: ". ").filter { $0.contains(" lost") }
      user.show("\(number + 1).", ([step.task[...]] + losses).joined(separator: ". "))
    }
    for row in remedy.shortDiff { user.show("  " + row) }
    // A warning against doing without this command is for the report.
    if let danger = remedy.danger, !danger.hasSuffix("Use the command.") {
      user.show("danger:", danger)
    }
    if let note = remedy.note { user.show("note:", note) }
  }
}
