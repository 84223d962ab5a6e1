import Diagnosis
import ReportModel

/// The part of a remedy that fits into a short report and is safe to follow.
struct FixOutline {
  /// The steps that the repair needs; empty where they are too long to list.
  let steps: [Remedy.Step]
  /// Whether the steps come with their commands: all of them or none, so that no backup is skipped.
  let showsCommands: Bool
  /// The file names and changed lines of the diff; empty where it is long or no steps are listed.
  let diff: [String]
  /// The danger text; complete whenever steps are listed.
  let danger: String?

  private static let maxSteps = 4
  private static let maxActionCharacters = 360
  /// A repair with more commands is a script, which stops at its first failure.
  private static let maxCommands = 2
  private static let maxCommandLines = 4
  private static let maxDiffLines = 5

  init(_ remedy: Remedy) {
    let needed = remedy.steps.filter { $0.kind != .optional }
    let isShort =
      needed.count <= Self.maxSteps
      && needed.map(\.action.count).reduce(0, +) <= Self.maxActionCharacters
    let commands = needed.compactMap(\.command).flatMap(SanitizedText.block)
    let isMarked = FileExcerpt.showsAllEdits(of: remedy)
    let changes = isMarked ? [] : Self.changes(in: remedy.patch ?? "")
    let isDiffShort = changes.count <= Self.maxDiffLines
    diff = isShort && isDiffShort ? changes : []
    steps = (isShort ? needed : []).map { step in
      guard step.diff == .below else { return step }
      var step = step
      step.diff = nil
      if isMarked {
        // The first sentence says what is changed, and any other one why.
        let end = step.task.firstRange(of: ". ")?.lowerBound ?? step.task.endIndex
        step.task.insert(contentsOf: ", as marked", at: end)
      } else if !isDiffShort || changes.isEmpty || step.kind != .edit {
        step.task += ": apply the diff"
      }
      return step
    }
    showsCommands =
      isShort && isDiffShort && commands.count <= Self.maxCommandLines
      && needed.count { $0.command != nil } <= Self.maxCommands
      && commands.allSatisfy(ShellText.isPlain) && !remedy.isDestructive
    danger = remedy.danger.flatMap { text in
      text.isEmpty ? nil : isShort ? text : Prose.sentences(text, fitting: 210)
    }
  }

  /// Whether the steps are one change, and the starts of containers that bring it into effect.
  var isOneChange: Bool {
    !steps.isEmpty
      && steps.dropFirst().allSatisfy { $0.kind == .automatic }
  }

  /// The diff for the first step that edits, or else for the last step; empty for any other.
  func diff(below step: Remedy.Step) -> [String] {
    step == steps.first { $0.kind == .edit } ?? steps.last ? diff : []
  }

  /// Whether a diff or a command is shown below a step.
  func hasDetails(_ step: Remedy.Step) -> Bool {
    !diff(below: step).isEmpty || showsCommands && step.command != nil
  }

  /// The added and removed lines of a unified diff, below `file:line` of each hunk.
  private static func changes(in patch: String) -> [String] {
    var rows: [String] = []
    var file = ""
    var number = 0
    var isHeaded = false
    for line in SanitizedText.block(patch) {
      if line.hasPrefix("+++ ") {
        file = String(line.dropFirst(line.hasPrefix("+++ b/") ? 6 : 4))
      } else if line.hasPrefix("@@ -") {
        number = Int(line.dropFirst(4).prefix(9).prefix(while: \.isNumber)) ?? 0
        isHeaded = false
      } else if line.hasPrefix("+") || line.hasPrefix("-") && !line.hasPrefix("--- ") {
        if !isHeaded { rows.append("\(file):\(number)") }
        isHeaded = true
        rows.append(line)
        if line.hasPrefix("-") { number += 1 }
      } else if !line.hasPrefix("\\") {
        number += 1
        isHeaded = false
      }
    }
    return rows
  }
}
