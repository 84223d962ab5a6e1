import Diagnosis

/// As much of a remedy as fits into a short report and is safe to follow from there.
struct FixOutline {
  /// The steps that the repair needs; empty where they are too long to list.
  let steps: [Remedy.Step]
  /// Whether the steps come with their commands: all of them or none, so that no backup is skipped.
  let showsCommands: Bool
  /// The file names and changed lines of the diff; empty where it is long or no steps are listed.
  let diff: [String]
  /// Whole wherever a step is listed.
  let danger: String?

  private static let maxSteps = 4
  private static let maxActionCharacters = 360
  private static let maxCommandLines = 4
  private static let maxDiffLines = 5

  init(_ remedy: Remedy) {
    let needed = remedy.steps.filter { $0.operation != .optional }
    let isShort =
      needed.count <= Self.maxSteps
      && needed.map(\.action.count).reduce(0, +) <= Self.maxActionCharacters
    let commands = needed.compactMap(\.command).flatMap(InertText.block)
    let isMarked = FileExcerpt.showsAllEdits(of: remedy)
    let changes = isMarked ? [] : Self.changes(in: remedy.patch ?? "")
    let isDiffShort = changes.count <= Self.maxDiffLines
    diff = isShort && isDiffShort ? changes : []
    steps = (isShort ? needed : []).map { step in
      var step = step
      if isMarked { step.action.replace("apply the diff below", with: "as marked above") }
      if !isDiffShort { step.action.replace("the diff below", with: "the diff") }
      return step
    }
    showsCommands =
      isShort && isDiffShort && commands.count <= Self.maxCommandLines
      && commands.allSatisfy(ShellText.isPlain)
    danger = remedy.danger.flatMap { text in
      text.isEmpty ? nil : isShort ? text : Prose.sentences(text, fitting: 210)
    }
  }

  /// The added and removed lines of a unified diff, below `file:line` of each hunk.
  private static func changes(in patch: String) -> [String] {
    var rows: [String] = []
    var file = ""
    var number = 0
    var isHeaded = false
    for line in InertText.block(patch) {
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
