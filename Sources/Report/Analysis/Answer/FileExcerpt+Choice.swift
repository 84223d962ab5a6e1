import Diagnosis
import Findings
import ReportModel

/// Chooses the lines of the user's files that a fault shows.
extension FileExcerpt {
  /// Returns the lines whose values a remedy replaces, or else those of the first compose finding.
  static func of(_ remedy: Remedy?, _ findings: [FindingGroup]) -> [FileExcerpt] {
    // Beside added lines, a removed one is replaced.
    let isWhole = remedy.map(showsAllEdits) ?? false
    let all = (remedy?.edits ?? []).filter { !$0.old.isEmpty && (isWhole || !$0.new.isEmpty) }
    // Of the same edit in several services, the line that the cause's own finding cites comes first.
    let cited = findings.first { $0.kind == .compose }?.samples.first?.location
    let isRepeated = all.count > maxLines && Set(all.map(\.text)).count == 1
    let own = all.filter { isRepeated && "\($0.file):\($0.line)" == cited }
    let wrong = own + all.filter { !own.contains($0) }
    let edits = wrong.prefix(own.isEmpty ? maxLines : 1).map(withWholePath)
    // A reader who edits at once would skip the steps that protect the data.
    let firstStep = remedy?.steps.first { step in step.kind != .optional }
    let isLater = remedy?.isClusterRepair == true && firstStep?.appliesEdits == false
    guard edits.isEmpty else {
      var excerpts = byFile(
        edits.enumerated().map { index, edit in
          let change = change(of: edit, isLater: isLater)
          // A note such as `api listens on 5000` already has the new value.
          // The pseudonym of a secret, `<password-2>`, tells a reader nothing.
          let isHidden = edit.new.hasPrefix("<") && edit.new.hasSuffix(">")
          let isInNote = isHidden || !edit.new.isEmpty && edit.note.hasSuffix(" " + edit.new)
          let note =
            index > 0 || edit.note.isEmpty
            ? change : isInNote ? edit.note : "\(edit.note); \(change)"
          return (edit.file, Line(number: edit.line, text: edit.text, marked: edit.old, note: note))
        })
      let rest = wrong.dropFirst(edits.count).map {
        $0.file == excerpts[0].file ? "line \($0.line)" : "\($0.file):\($0.line)"
      }
      if !rest.isEmpty { excerpts[0].remark = " (also \(Phrase.list(rest, max: 4)))" }
      return excerpts
    }
    // A correct setting is shown only if there is no API finding.
    let hasAPIFinding = findings.contains { $0.kind == .api }
    for group in findings
    where group.kind == .compose && (group.severity != .info || !hasAPIFinding) {
      let finding = group.findings.first
      let samples = (finding?.samples ?? []).prefix(maxLines)
      let lines = samples.enumerated().compactMap { index, sample -> (String, Line)? in
        guard let number = sample.line, !sample.text.isEmpty else { return nil }
        let line = Line(
          number: number, text: sample.text,
          marked: index > 0
            ? nil : finding?.values["marked"]?.first ?? value(in: sample.text, for: group.title),
          note: index == 0 ? Prose.continuing(group.title) : "")
        return (sample.source, line)
      }
      if !lines.isEmpty { return byFile(lines) }
    }
    return []
  }

  /// The lines that a cause itself names.
  static func of(_ places: [Place]) -> [FileExcerpt] {
    places.map { place in
      let marked = place.marked.isEmpty ? nil : place.marked
      return FileExcerpt(
        file: place.file, lines: [Line(number: place.line, text: place.text, marked: marked)])
    }
  }

  private static func change(of edit: Remedy.Edit, isLater: Bool) -> String {
    if isLater {
      return "a later step " + (edit.new.isEmpty ? "removes this" : "changes this to \(edit.new)")
    }
    guard !edit.new.isEmpty else { return "remove this" }
    // For `./data:/data:ro`, write "remove :ro" instead of "should be data".
    if edit.old.hasPrefix(edit.new + ":") { return "remove " + edit.old.dropFirst(edit.new.count) }
    // A line whose indentation changes, or that becomes a key, is part of a rewritten block.
    if edit.new.hasPrefix(" ") || edit.new.hasSuffix(":") { return "change this as the fix shows" }
    return "change this to \(edit.new)"
  }

  /// Adds the first slash of a path to the changed part, which begins with a word.
  private static func withWholePath(_ edit: Remedy.Edit) -> Remedy.Edit {
    guard !edit.new.isEmpty, " =".contains(where: { edit.text.contains("\($0)/\(edit.old)") })
    else { return edit }
    var edit = edit
    (edit.old, edit.new) = ("/" + edit.old, "/" + edit.new)
    return edit
  }

  /// The value of `key: value`; empty where the title is not about it, as for a missing setting.
  private static func value(in text: String, for title: String) -> String {
    guard let colon = text.firstRange(of: ": ") else { return "" }
    let (key, value) = (text[..<colon.lowerBound], String(text[colon.upperBound...]))
    let isSetting = key.allSatisfy { !$0.isLowercase }
    return !isSetting || title.contains(key) || title.contains(value) ? value : ""
  }

  private static func byFile(_ lines: [(file: String, line: Line)]) -> [FileExcerpt] {
    var excerpts: [FileExcerpt] = []
    for (file, line) in lines {
      guard let index = excerpts.firstIndex(where: { $0.file == file }) else {
        excerpts.append(FileExcerpt(file: file, lines: [line]))
        continue
      }
      if excerpts[index].lines.contains(where: { $0.number == line.number }) { continue }
      excerpts[index].lines = (excerpts[index].lines + [line]).sorted { $0.number < $1.number }
    }
    return excerpts
  }
}
