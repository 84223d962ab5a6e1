import Analysis
import Diagnosis
import ReportModel

/// The remedies of a diagnosis as a commented shell script.
package struct FixScript {
  private let diagnosis: FixDiagnosis
  private static let width = 96

  package init(_ diagnosis: FixDiagnosis) {
    self.diagnosis = diagnosis
  }

  package var text: String {
    let assessment = diagnosis.shown
    guard !assessment.remedies.isEmpty else {
      let isClean = !diagnosis.isBroken && assessment.risks.isEmpty
      let start =
        diagnosis.isBroken ? "No repair is known. " : isClean ? "There is nothing to repair. " : ""
      let risks = assessment.risks.map { "RISK: \($0.explanation) [\($0.id)]" }
      return Self.joined(([start + assessment.summary] + risks).flatMap { Self.comment($0) })
    }
    let folder = ShellWord.quoted(ProjectLabels(diagnosis.containers).folder)
    let hasCommands = assessment.remedies.contains { remedy in
      remedy.patch != nil || remedy.steps.contains { $0.command != nil }
    }
    let start = folder.map { "cd \($0) || exit" } ?? "# Run this in the folder of the compose file."
    let parts = assessment.remedies.map { remedy in
      let isShownOnly = diagnosis.untrusted.contains(remedy.cause)
      return lines(of: remedy).map { isShownOnly && !$0.hasPrefix("#") ? "#    \($0)" : $0 }
    }
    return Self.joined(Array(((hasCommands ? [[start]] : []) + parts).joined(separator: [""])))
  }

  private func lines(of remedy: Remedy) -> [String] {
    let title = diagnosis.shown.causes.first { $0.id == remedy.cause }?.title ?? remedy.title
    var lines = Self.comment("\(title) [\(remedy.cause)]")
    if let danger = remedy.danger { lines += Self.comment("DANGER: \(danger)") }
    // Each step relies on the one before it: a new container must not follow a failed copy.
    if remedy.steps.count(where: { $0.command != nil && $0.operation != .optional }) > 1
      || remedy.steps.contains(where: { $0.command?.hasPrefix("logtriage cluster ") == true })
    {
      lines.append("set -e   # after a failure, go on with the line that failed")
    }
    var edits = editLines(of: remedy)
    // After a step that the script cannot do, running the next ones at once would be too early.
    // A remedy that only its danger keeps from being automatic waits for a decision as well.
    var isPending = !remedy.isAutomatic && remedy.steps.allSatisfy { $0.operation != .manual }
    for (index, step) in remedy.steps.enumerated() {
      let action = step.action.replacing(": apply the diff below", with: "")
      lines += Self.comment("\(index + 1). \(action)")
      if let why = step.why { lines += Self.comment(why, indent: "   ") }
      if step.operation == .edit || step.action.hasSuffix("apply the diff below") {
        isPending = isPending || edits.first?.hasPrefix("#") == true
        lines += edits
        edits = []
      } else if step.command == nil, step.operation != .optional {
        isPending = true
      }
      let isSkipped = isPending || step.operation == .optional
      lines += Self.split(step.command).map { isSkipped ? "#    \($0)" : $0 }
      lines += Self.split(step.verify).enumerated().map {
        ($0.offset == 0 ? "#    check: " : "#      ") + $0.element
      }
    }
    return lines + edits
  }

  /// The diff as input of `patch`, or the changed lines as comments where it cannot be printed.
  private func editLines(of remedy: Remedy) -> [String] {
    if let patch = remedy.patch, SanitizedText.lines(patch) == patch, !patch.contains("\u{fffd}") {
      // Every line of a diff begins with a mark, so none can end the here-document.
      return ["patch -p1 --forward <<'DIFF'"] + Self.split(patch) + ["DIFF"]
    }
    guard !remedy.edits.isEmpty else { return [] }
    let lines = remedy.edits.flatMap { edit -> [String] in
      let location =
        "#    \(edit.file):\(edit.line)" + (edit.note.isEmpty ? "" : "  (\(edit.note))")
      guard let replacement = edit.replacement else { return [location, "#    + \(edit.new)"] }
      guard replacement != edit.text else { return [location] }
      return [location, "#    - \(edit.text)", "#    + \(replacement)"]
    }
    let way =
      remedy.isAutomatic ? "logtriage fix --apply makes this edit" : "Make this edit by hand"
    return (lines + ["#    \(way); it cannot be printed as a diff."]).map(SanitizedText.line)
  }

  private static func split(_ text: String?) -> [String] {
    (text ?? "").split(separator: "\n").map(String.init)
  }

  private static func joined(_ lines: [String]) -> String {
    SanitizedText.lines(lines.map { $0 + "\n" }.joined())
  }

  /// Prose as comment lines; a line break of the input cannot end the comment.
  private static func comment(_ text: String, indent: String = "") -> [String] {
    var lines = ["#" + indent]
    for word in text.split(whereSeparator: \.isWhitespace) {
      if lines[lines.count - 1].count + word.count >= width { lines.append("#   ") }
      lines[lines.count - 1] += " " + word
    }
    return lines
  }
}
