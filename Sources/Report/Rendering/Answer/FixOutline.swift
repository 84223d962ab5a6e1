import Basics
import Diagnosis
import Findings
import ReportModel

/// The part of a remedy that fits into a short report and is safe to follow.
struct FixOutline {
  /// Where the reader sees what the remedy edits.
  private enum Edits: Equatable {
    /// In the marked lines above the fix.
    case marked
    /// In these rows below a step; empty for a remedy without a diff.
    case listed([String])
    case tooLong
  }

  private let remedy: Remedy
  private let edits: Edits
  /// The steps that the repair needs; nil where they are too long to list.
  private let needed: [Remedy.Step]?

  private static let maxSteps = 4
  private static let maxActionCharacters = 360
  /// A repair with more commands is a script, which stops at its first failure.
  private static let maxCommands = 2
  private static let maxCommandLines = 4
  private static let maxDiffLines = 6

  /// `marksEdits` is false where the marked lines are the cause's own, so that the diff is shown.
  init(_ remedy: Remedy, marksEdits: Bool = true) {
    self.remedy = remedy
    let steps = remedy.steps.filter { $0.kind != .optional }
    // The first step is the advice itself, which is shown however long it is.
    let characters = steps.dropFirst(remedy.title == steps.first?.task ? 1 : 0).map(\.action.count)
      .reduce(0, +)
    needed = steps.count <= Self.maxSteps && characters <= Self.maxActionCharacters ? steps : nil
    let rows = (remedy.patch?.outline ?? []).flatMap(SanitizedText.block)
    if !remedy.takenBack.isEmpty {
      // The changed lines stand above the fix.
      edits = .listed([])
    } else if marksEdits, FileExcerpt.showsAllEdits(of: remedy) {
      edits = .marked
    } else {
      edits = rows.count <= Self.maxDiffLines ? .listed(rows) : .tooLong
    }
  }

  /// The listed steps, each pointing to where this report has its edit.
  var steps: [Remedy.Step] {
    (needed ?? []).map { step in
      guard step.diff == .below else { return step }
      var step = step
      step.diff = nil
      if edits == .marked {
        // The first sentence says what is changed; a workaround says that in its second one.
        var sentences = step.task.split(separator: ". ").map(String.init)
        let index = remedy.effect.isWorkaround && sentences.count > 1 ? 1 : 0
        if sentences.indices.contains(index) { sentences[index] += ", as marked" }
        step.task = sentences.joined(separator: ". ")
      } else if !diff.isEmpty, step.kind != .edit {
        step.task += ": apply the diff"
      }
      return step
    }
  }

  /// The word before the advice.
  var label: String {
    if case .hint(_, guessesProduct: true) = remedy.source { return "hint" }
    return remedy.steps.first?.isCheck == true ? "check" : "fix"
  }

  /// The checks that accompany the fix.
  var checks: [String] { remedy.steps.dropFirst().filter(\.isCheck).map(\.task) }

  /// The file names and changed lines of the diff; empty where it is long or no steps are listed.
  var diff: [String] {
    guard needed != nil, case .listed(let rows) = edits else { return [] }
    return rows
  }

  /// Whether the steps come with their commands: all of them or none, so that no backup is skipped.
  var showsCommands: Bool {
    guard let commands = needed?.compactMap(\.command), edits != .tooLong else { return false }
    let lines = commands.flatMap(SanitizedText.block)
    return commands.count <= Self.maxCommands && lines.count <= Self.maxCommandLines
      && lines.allSatisfy(ShellText.isPlain) && !remedy.isDestructive
  }

  /// The danger text; complete whenever steps are listed.
  var danger: String? {
    guard let text = remedy.danger, !text.isEmpty else { return nil }
    return needed == nil ? Prose.sentences(text, fitting: 210) : text
  }

  /// In place of a long diff, the few settings that it gives to each of some services.
  var settings: (sentence: String, rows: [String])? {
    let services = remedy.changes.map(\.service).distinct()
    let rows = remedy.changes.map {
      "\($0.path.trimmingPrefix("environment.")): \($0.value ?? "(removed)")"
    }.distinct()
    guard edits != .marked, diff.isEmpty, (1...Self.maxDiffLines).contains(rows.count),
      remedy.changes.count == rows.count * services.count,
      let index = remedy.steps.firstIndex(where: \.appliesEdits)
    else { return nil }
    let later =
      needed == nil
      ? "Do not edit yet, because other steps must come first. A later step sets these values"
      : "In step \(index + 1), set"
    let when = index == 0 ? "Set" : later
    let names = services.count > 2 ? "\(services.count) services" : Phrase.list(services)
    return ("\(when) for \(names):", rows)
  }

  /// Whether the steps are one change, and the starts of containers that bring it into effect.
  var isOneChange: Bool {
    !steps.isEmpty
      && steps.dropFirst().allSatisfy { $0.kind == .automatic }
      || steps.count == 2
        && steps.allSatisfy { step in step.kind == .manual && step.command == nil }
  }

  /// The diff for the first step that edits, or else for the last step; empty for any other.
  func diff(below step: Remedy.Step) -> [String] {
    let editing = steps.first { $0.kind == .edit } ?? steps.last
    return step == editing ? diff : []
  }

  /// Whether a diff or a command is shown below a step.
  func hasDetails(_ step: Remedy.Step) -> Bool {
    !diff(below: step).isEmpty || showsCommands && step.command != nil
  }
}
