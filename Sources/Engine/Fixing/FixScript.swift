import Basics
import Diagnosis
import Findings
import Redaction
import ReportModel
import StackModel

/// The remedies of a diagnosis as a commented shell script.
///
/// The script runs all steps of one remedy, or nothing. The other remedies are comments.
package struct FixScript {
  private let diagnosis: FixDiagnosis
  /// The command line that gave the script.
  private let fixCommand: String
  private static let width = 80
  /// Applies a diff unless it is applied already, for scripts of `logtriage cluster` commands, which
  /// can be run again from their first line.
  private static let patchOnce =
    #"{ d=$(cat); printf '%s\n' "$d" | patch -p1 -R -f -F0 --dry-run >/dev/null || "#
    + #"printf '%s\n' "$d" | patch -p1 --forward; }"#

  package init(_ diagnosis: FixDiagnosis, fixCommand: String = "logtriage fix") {
    self.diagnosis = diagnosis
    self.fixCommand = fixCommand
  }

  package var text: String {
    let unfinished = diagnosis.unfinished.map { Self.comment("UNFINISHED: \($0)") } ?? []
    let disclosures = diagnosis.disclosures.flatMap { Self.comment("NOTE: \($0)") }
    let wayBack = diagnosis.wayBack?.line.map { ["# " + $0] } ?? []
    return Self.joined(unfinished + disclosures) + script + Self.joined(wayBack)
  }

  private var script: String {
    let assessment = diagnosis.shown
    guard !assessment.remedies.isEmpty else {
      return Self.joined(
        withoutRemedy + (diagnosis.isBroken ? Self.failure("No repair is known.") : []))
    }
    let chosen = diagnosis.leadingRemedies.first { hindrance(toRemedy: $0) == nil }
    var parts: [[String]] = []
    if let chosen {
      parts.append(
        ["{   # read as a whole, so that no command takes the script for its input"] + folderLines
          + ["set -e   # each step relies on the one before it"])
      let remedy = diagnosis.assessment.remedies[chosen]
      let warning = remedy.isFinal ? nil : remedy.effect.warning.map { Self.comment($0) }
      // Unlike `patch`, `logtriage edit` leaves a record for `--undo`. It also writes in place,
      // without which a reload would read the former file of a mount.
      let isRecorded =
        (!diagnosis.containers.isEmpty || diagnosis.hasLocalFiles || !remedy.reloaded.isEmpty)
        && !remedy.steps.contains(where: \.isResumable)
      parts.append(
        (warning ?? []) + review(of: remedy)
          + lines(ofRemedy: chosen, isRun: true, isRecorded: isRecorded)
          + check(ofRemedy: chosen))
    }
    for index in assessment.remedies.indices where index != chosen {
      let isLater = chosen != nil || !diagnosis.leadingRemedies.contains(index)
      let note =
        isLater
        ? "Not run: this may be a consequence of the fault above. Repair that, and run \(fixCommand) again."
        : hindrance(toRemedy: index) ?? ""
      parts.append(lines(ofRemedy: index, isRun: false) + (note.isEmpty ? [] : Self.comment(note)))
    }
    if chosen != nil {
      parts.append(["}"])
    } else if diagnosis.isBroken {
      let reason = diagnosis.leadingRemedies.first.flatMap(hindrance) ?? ""
      parts.append(Self.failure(reason.isEmpty ? "Not run: follow the steps by hand." : reason))
    }
    return Self.joined(Array(parts.joined(separator: [""])))
  }

  /// What leads to the project's folder; containers of `docker run` have none.
  private var folderLines: [String] {
    guard Site(diagnosis.containers).usesCompose else { return [] }
    let folder = ShellWord.quoted(ProjectLabels(diagnosis.containers).folder)
    return [folder.map { "cd \($0) || exit" } ?? "# Run this in the folder of the compose file."]
  }

  /// The steps of one remedy, as `fix --apply` shows them; its concerns come with the question.
  package func plan(ofRemedy index: Int) -> String {
    Self.joined(lines(ofRemedy: index, isRun: true, showsConcerns: false))
  }

  /// What is known, in place of steps that nobody has reviewed; the script fails.
  package var interruption: String {
    Self.joined(
      Self.comment("INTERRUPTED: \(diagnosis.shown.summary)")
        + Self.failure("Nothing was changed. Run \(fixCommand) again."))
  }

  /// All remedies as comments, for `fix --apply` when it refuses and gives its own reasons.
  package var outline: String {
    let all = diagnosis.shown.remedies.indices.map { lines(ofRemedy: $0, isRun: false) }
    return Self.joined(all.isEmpty ? withoutRemedy : Array(all.joined(separator: [""])))
  }

  private var withoutRemedy: [String] {
    let assessment = diagnosis.shown
    let isClean = !diagnosis.isBroken && assessment.risks.isEmpty
    let start =
      diagnosis.isBroken ? "No repair is known. " : isClean ? "There is nothing to repair. " : ""
    let risks = assessment.risks.map { "RISK: \($0.explanation) [\($0.id)]" }
    let changes = diagnosis.changes.filter { $0.workedUntil != nil }.map {
      "changed: \($0.sentence)"
    }
    return ([start + assessment.summary] + changes + risks).flatMap { Self.comment($0) }
  }

  /// Why a script cannot run all steps of a remedy; nil if it can, and empty if none has a command.
  private func hindrance(toRemedy index: Int) -> String? {
    let remedy = shownRemedy(index)
    let steps = remedy.steps.filter { $0.kind != .optional }
    // Sentences after the last command hold nothing up.
    guard let last = steps.lastIndex(where: { $0.command != nil || $0.appliesEdits }) else {
      return ""
    }
    if diagnosis.untrusted.contains(remedy.cause) {
      return "Not run: these steps come from the rules of a .logtriage folder. Read them first."
    }
    if diagnosis.isSafeguard(remedy) {
      let way =
        remedy.isApplicable || remedy.isClusterRepair
        ? "In the project's folder, logtriage fix --apply asks first."
        : "Follow all steps by hand, in this order."
      return "Not run: this moves the data of a service that works. \(way)"
    }
    let wayOn = diagnosis.wayOn(toRemedy: index, by: fixCommand)
    guard wayOn.isEmpty else { return (["Not run."] + wayOn).joined(separator: " ") }
    if let refusal = lackingConsent(to: diagnosis.assessment.remedies[index]) { return refusal }
    let edit = editCommand(ofRemedy: index)
    if let number = diagnosis.assessment.remedies[index].firstStepForPerson {
      return
        "Not run: step \(number) needs your decision. Read the steps, and run those that you want."
    }
    if let file = diagnosis.assessment.remedies[index].files.first(where: \.isNew) {
      return
        "Not run: the script cannot create files. In the project's folder, logtriage fix --apply "
        + "creates \(file.path)."
    }
    if diagnosis.assessment.remedies[index].effect.setsFirstLogin {
      return
        "Not run: the script must not contain a new password. In the project's folder, run logtriage fix --apply."
    }
    guard edit.isExact else {
      return "Not run: the edit contains a secret that is hidden here. In the project's "
        + "folder, logtriage fix --no-redact prints it."
    }
    let isWhole = steps[...last].allSatisfy { step in
      step.appliesEdits ? !edit.lines.isEmpty : step.command.map(Placeholder.occurs) == false
    }
    return isWhole
      ? nil : "Not run: a step has no command. Follow all steps by hand, in this order."
  }

  /// Why the effect of a remedy keeps it out of the script; cluster commands carry their own `--yes`.
  private func lackingConsent(to remedy: Remedy) -> String? {
    let isSuspicion = !diagnosis.disturbed(by: remedy).isEmpty
    guard !remedy.isFinal, isSuspicion || !diagnosis.consent.ofScript.covers(remedy.effect) else {
      return nil
    }
    let lacking: RemedyEffect.Kind = remedy.effect.kind == .irreversible ? .irreversible : .reverts
    let option = isSuspicion ? "--apply" : lacking.option
    let accepted = Set(diagnosis.accepted.map(\.option)).sorted()
    let next = option.isEmpty ? [] : ["To continue:", fixCommand] + accepted + [option]
    return (["Not run."] + diagnosis.warnings(about: remedy) + next).joined(separator: " ")
  }

  /// A remedy without its secrets, whose steps keep their edits even if the diff is left out.
  private func shownRemedy(_ index: Int) -> Remedy {
    var remedy = diagnosis.shown.remedies[index]
    for (number, step) in zip(remedy.steps.indices, diagnosis.assessment.remedies[index].steps) {
      remedy.steps[number].diff = step.diff
    }
    return remedy
  }

  /// The end of a script that runs nothing, so that `logtriage fix | sh` does not pass for a repair.
  private static func failure(_ reason: String) -> [String] {
    ["echo \(ShellWord.quoted(reason) ?? "'Not run.'") >&2; exit 1"]
  }

  /// The command that checks the reach where the script runs; cluster commands have their own checks.
  private func review(of remedy: Remedy) -> [String] {
    guard !remedy.operations.isEmpty, !remedy.steps.contains(where: \.isResumable) else {
      return []
    }
    let plan = ScriptPlan(remedy, arguments: diagnosis.options + [remedy.stackName ?? "."])
    return [
      "# Stop or ask for confirmation if the steps would affect anything else",
      "logtriage edit <<'PLAN'",
    ]
      + plan.lines + ["PLAN", ""]
  }

  /// The command that shows whether the repair has worked, unless the remedy ends with its own.
  private func check(ofRemedy index: Int) -> [String] {
    let operations = diagnosis.assessment.remedies[index].operations
    guard operations.last?.action != .verify else { return [] }
    guard !operations.isEmpty || !diagnosis.hasLocalFiles else {
      return ["# Then build or start again, as you did before."]
    }
    let name = diagnosis.assessment.remedies[index].stackName
    let words = ["logtriage"] + [name.flatMap(ShellWord.quoted)].compactMap { $0 } + ["--wait"]
    return ["# Check the result", words.joined(separator: " ")]
  }

  private func lines(
    ofRemedy index: Int, isRun: Bool, isRecorded: Bool = false, showsConcerns: Bool = true
  ) -> [String] {
    var remedy = shownRemedy(index)
    if !showsConcerns { remedy.effect.concerns = [] }
    let title = diagnosis.shown.cause(of: remedy)?.title ?? remedy.title
    var lines = Self.comment("\(title) [\(remedy.cause)]")
    if let danger = remedy.danger { lines += Self.comment("DANGER: \(danger)") }
    if let note = remedy.note { lines += Self.comment("Note: \(note)") }
    var edits = editCommand(ofRemedy: index).lines
    if isRecorded, case let list = editList(of: diagnosis.assessment.remedies[index]), list.isExact
    {
      edits = list.lines
    }
    if !isRun { edits = edits.map { "#    \($0)" } }
    // A list of edits only names the file that gets other line ends.
    let lineEnds = diagnosis.shown.remedies[index].patch?.outlineOfLineEnds ?? []
    edits = lineEnds.map { row in "#    " + SanitizedText.line(row) } + edits
    // Where no step names the diff, all steps rely on it.
    if !remedy.steps.contains(where: \.appliesEdits) { lines += edits }
    for (index, step) in remedy.steps.enumerated() {
      lines += Self.comment("\(index + 1). \(step.actionBeforeDiff)")
      if let why = step.why { lines += Self.comment(why, indent: "   ") }
      lines += Self.split(step.command).map {
        isRun && step.kind != .optional ? $0 : "#    \($0)"
      }
      if step.appliesEdits {
        lines += edits
        edits = []
      }
      lines += Self.split(step.verify).enumerated().map {
        ($0.offset == 0 ? "#    check: " : "#      ") + $0.element
      }
    }
    return lines
  }

  /// The command that edits the files: `patch` if the whole diff can be printed as it is.
  ///
  /// Every line of its input begins with a mark, so none can end the here-document.
  private func editCommand(ofRemedy index: Int) -> (lines: [String], isExact: Bool) {
    let remedy = diagnosis.assessment.remedies[index]
    if let patch = remedy.patch?.text, remedy.patch == diagnosis.shown.remedies[index].patch,
      SanitizedText.lines(patch) == patch, !patch.contains("\u{fffd}"),
      !Placeholder.occurs(in: patch)
    {
      let start =
        remedy.steps.contains(where: \.isResumable) ? Self.patchOnce : "patch -p1 --forward"
      return (["\(start) <<'DIFF'"] + Self.split(patch) + ["DIFF"], true)
    }
    return editList(of: remedy)
  }

  private func editList(of remedy: Remedy) -> (lines: [String], isExact: Bool) {
    guard !remedy.files.isEmpty else { return ([], true) }
    let writer = EditListWriter(
      remedy.files, project: diagnosis.projectFiles,
      redactor: diagnosis.redacts ? diagnosis.redactor : nil)
    let command = ["logtriage edit <<'EDIT'"] + writer.list.lines + ["EDIT"]
    return (writer.copies.flatMap { Self.comment($0, indent: "   ") } + command, writer.isExact)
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
    for word in Placeholder.masking(text).text.split(whereSeparator: \.isWhitespace) {
      if lines[lines.count - 1].count + word.count >= width { lines.append("#   ") }
      lines[lines.count - 1] += " " + word
    }
    return lines
  }
}

extension Remedy {
  /// The project or the container that it acts on.
  fileprivate var stackName: String? {
    operations.lazy.compactMap { $0.invocation?.project ?? $0.service.container }.first
  }

  /// The number of the first step that keeps the remedy out of a script.
  ///
  /// That is a possibility which comes before the edit, or a command that `fix --apply` would not
  /// run, since nothing says what it does: it may end a session or delete a file. The exceptions
  /// are the repair of a cluster, and steps that keep a copy of the data.
  fileprivate var firstStepForPerson: Int? {
    if effect.kind == .needsAnswer, steps.first?.kind == .optional { return 1 }
    let copiesData = operations.contains { $0.savesData && $0.action != .useVolumes }
    guard !copiesData, !steps.contains(where: \.isResumable) else { return nil }
    return steps.firstIndex { $0.kind == .manual && $0.command != nil }.map { $0 + 1 }
  }
}
