import Basics
import Diagnosis
import Findings
import Redaction

/// The files of a project after a patch, in memory: all of its hunks, or a refusal.
struct PatchedFiles {
  /// Gives the project's own path for that of a diff, and the text unless there is no such file.
  typealias Reader = (String) throws(PatchRefusal) -> (path: String, text: [UInt8]?)

  private(set) var files: [Remedy.EditedFile] = []
  /// The patch with the real paths and line numbers, and still with its placeholders.
  private(set) var located: Patch = Patch()
  private(set) var warnings: [String] = []

  private static let maxFiles = 32
  private static let maxHunks = 128
  /// Comparing two texts takes quadratic time at worst.
  private static let maxWholeLines = 4000

  /// `secrets` knows the values that no further file may get.
  ///
  /// With `acceptsSaved`, a file may already have its edit.
  init(_ patch: Patch, secrets: Redactor, acceptsSaved: Bool = false, read: Reader)
    throws(PatchRefusal)
  {
    guard patch.files.count <= Self.maxFiles, patch.files.flatMap(\.hunks).count <= Self.maxHunks
    else {
      throw PatchRefusal("the diff has more than \(Self.maxFiles) files or \(Self.maxHunks) hunks")
    }
    for var file in patch.files {
      let (path, text) = try read(file.path)
      guard !files.contains(where: { earlier in earlier.path == path }) else {
        throw PatchRefusal("the text has more than one version of \(path)")
      }
      file.path = path
      if let lines = file.wholeText {
        try replaceWhole(file, by: lines, before: text, secrets)
      } else if let former = file.formerPath {
        guard text == nil else {
          throw PatchRefusal("\(path) exists already; rename \(former) yourself")
        }
        try rename(file, from: try read(former), secrets)
      } else if acceptsSaved, let text, let saved = savedEdit(file, in: text) {
        files.append(saved)
        located.files.append(file)
      } else {
        try Self.checkAddedLines(of: file, before: text ?? [], secrets)
        try apply(file, to: text)
      }
    }
    guard !files.isEmpty else { throw PatchRefusal("the diff changes nothing") }
  }

  /// The edit of a file that already has all new lines of the diff; nil for any other file.
  private func savedEdit(_ file: Patch.File, in present: [UInt8]) -> Remedy.EditedFile? {
    func result(of hunks: [Patch.Hunk]) -> [UInt8]? {
      var trial = self
      trial.files = []
      try? trial.apply(Patch.File(path: file.path, isNew: false, hunks: hunks), to: present)
      return trial.files.first?.after
    }
    // Lines that are only added would fit a second time.
    let onlyAdds = !file.hunks.flatMap(\.rows).contains { row in row.kind == .removed }
    guard onlyAdds || result(of: file.hunks) == nil,
      let former = result(of: file.hunks.map(\.reversed)),
      !file.isNew || former.isEmpty
    else { return nil }
    var edited = Remedy.EditedFile(path: file.path, before: former, after: present)
    edited.isNew = file.isNew
    edited.isSaved = true
    return edited
  }

  private mutating func rename(
    _ written: Patch.File, from source: (path: String, text: [UInt8]?), _ secrets: Redactor
  )
    throws(PatchRefusal)
  {
    guard let text = source.text, !files.contains(where: { earlier in earlier.path == source.path })
    else {
      throw PatchRefusal(
        "\(source.path) cannot be renamed: it is missing, or the diff also edits it")
    }
    // Under another name, the file might be served, committed or quoted.
    guard !FixJournal.Entry.File.isPrivate(source.path), !secrets.holdsKnownSecret(text) else {
      throw PatchRefusal("\(source.path) may contain secrets; rename it yourself")
    }
    var file = written
    file.formerPath = source.path
    try Self.checkAddedLines(of: file, before: text, secrets)
    var created = Remedy.EditedFile(
      path: file.path, before: [], after: try applyHunks(of: &file, to: text))
    created.isNew = true
    created.formerPath = source.path
    var removed = Remedy.EditedFile(path: source.path, before: text, after: [])
    removed.isRemoved = true
    files += [created, removed]
    located.files.append(file)
  }

  private mutating func replaceWhole(
    _ written: Patch.File, by lines: [String], before: [UInt8]?, _ secrets: Redactor
  )
    throws(PatchRefusal)
  {
    let path = written.path
    guard before != nil || written.isNew else {
      throw PatchRefusal("\(path) was not found in the project folder")
    }
    var text = TextLines(before ?? [])
    guard text.lines.count <= Self.maxWholeLines,
      before == nil || !FixJournal.Entry.File.isPrivate(path)
    else {
      throw PatchRefusal("\(path) cannot be replaced as a whole; give the change as a diff")
    }
    // Chats put the path in a comment, which is not valid in every kind of file.
    let label = lines.first == text.texts.first ? nil : lines.first.flatMap(FileLabel.init)
    let hasLabel = label.map { label in label.allowsNewFile && path.hasSuffix(label.path) } ?? false
    let hunk = Patch.Hunk(from: text.texts, to: Array(lines.dropFirst(hasLabel ? 1 : 0)))
    guard hunk.omissionMark == nil, before == nil || !hunk.dropsText else {
      throw PatchRefusal(
        "the new text of \(path) leaves parts of the file out; give the complete file, or a diff")
    }
    let file = Patch.File(path: path, isNew: before == nil, hunks: hunk.trimmed)
    try Self.checkAddedLines(of: file, before: before ?? [], secrets)
    try replace(HunkSearch.Fit(range: text.lines.indices, rows: hunk.rows), in: &text, of: path)
    add(file, before: before, after: text.bytes)
  }

  private static func checkAddedLines(of file: Patch.File, before: [UInt8], _ secrets: Redactor)
    throws(PatchRefusal)
  {
    for row in file.hunks.flatMap(\.rows) where row.kind == .added {
      guard SanitizedText.lines(row.text) == row.text, !row.text.contains("\u{fffd}") else {
        throw PatchRefusal("the diff adds invisible or invalid characters to \(file.path)")
      }
      if PatchMarker.matches(row.text), !before.contains(row.text.trimmingBlanks.utf8) {
        throw PatchRefusal(
          "the text would write the marker `\(row.text.trimmingBlanks.shortened(to: 40))` into "
            + "\(file.path); give the change as a unified diff")
      }
      let values = secrets.credentials(in: row.text).map { value in Array(value.utf8) }
      if values.contains(where: { value in
        secrets.holdsKnownSecret(value) && !before.contains(value)
      }) {
        throw PatchRefusal("the diff copies a secret into \(file.path); refer to it by a variable")
      }
    }
  }

  private mutating func apply(_ written: Patch.File, to before: [UInt8]?) throws(PatchRefusal) {
    var file = written
    if file.isNew, before?.isEmpty == false {
      throw PatchRefusal("the diff creates \(file.path), which exists already")
    }
    let onlyAdds = !file.hunks.isEmpty && file.hunks.allSatisfy { hunk in hunk.oldCount == 0 }
    guard before != nil || file.isNew || onlyAdds else {
      throw PatchRefusal("\(file.path) was not found in the project folder")
    }
    file.isNew = before == nil
    let after = try applyHunks(of: &file, to: before ?? [])
    add(file, before: before, after: after)
  }

  /// Returns the new text, and gives the hunks their real line numbers.
  private mutating func applyHunks(of file: inout Patch.File, to before: [UInt8])
    throws(PatchRefusal) -> [UInt8]
  {
    var text = TextLines(before)
    for (index, hunk) in file.hunks.enumerated() {
      let fit = try HunkSearch(for: hunk, in: text.texts)
        .onlyFit(name: "hunk \(index + 1) of \(file.path)")
      if fit.range.upperBound == text.lines.count, fit.rows.contains(where: \.lacksLineEnd) {
        text.hasFinalEnd = !fit.rows.contains { row in row.lacksLineEnd && row.kind != .removed }
      }
      try replace(fit, in: &text, of: file.path)
      file.hunks[index] = Patch.Hunk(line: fit.range.lowerBound + 1, rows: fit.rows)
    }
    return text.bytes
  }

  private mutating func add(_ file: Patch.File, before: [UInt8]?, after: [UInt8]) {
    guard after != before else { return }
    var edited = Remedy.EditedFile(path: file.path, before: before ?? [], after: after)
    edited.isNew = file.isNew
    files.append(edited)
    located.files.append(file)
  }

  /// Replaces each run of changed lines; the context keeps the file's own bytes.
  private mutating func replace(_ fit: HunkSearch.Fit, in text: inout TextLines, of path: String)
    throws(PatchRefusal)
  {
    for run in fit.rows.split(whereSeparator: { row in row.kind == .context }) {
      let linesAbove = fit.rows[..<run.startIndex].count { row in row.kind != .removed }
      let start = fit.range.lowerBound + linesAbove
      let removed = run.filter { row in row.kind == .removed }
      let added = run.filter { row in row.kind == .added }
      let pairs = zip(removed, text.lines[start...]).map { row, line in
        (quoted: row.text, real: String(decoding: line.text, as: UTF8.self))
      }
      var replaced = ReplacedLines(pairs, at: "\(path):\(start + 1)")
      let (lines, warning) = try replaced.replace(by: added.map(\.text))
      if let warning { warnings.append(warning) }
      let end = removed.isEmpty ? text.usualEnd : text.lines[start].end
      // Only a diff that has carriage returns itself can mean to change them.
      let statesEnds = run.contains(where: \.hasCarriageReturn)
      let ends: [[UInt8]] = added.map { row in
        !statesEnds ? end : row.hasCarriageReturn ? [0x0d, 0x0a] : [0x0a]
      }
      text.lines.replaceSubrange(
        start..<start + removed.count,
        with: zip(lines, ends).map { line, end in (Array(line.utf8), end) })
    }
  }
}
