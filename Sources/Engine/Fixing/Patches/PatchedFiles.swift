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

  /// `secrets` knows the values that no further file may get.
  init(_ patch: Patch, secrets: Redactor, read: Reader) throws(PatchRefusal) {
    guard patch.files.count <= Self.maxFiles, patch.files.flatMap(\.hunks).count <= Self.maxHunks
    else {
      throw PatchRefusal("the diff has more than \(Self.maxFiles) files or \(Self.maxHunks) hunks")
    }
    for var file in patch.files {
      let (path, text) = try read(file.path)
      guard !files.contains(where: { earlier in earlier.path == path }) else {
        throw PatchRefusal("the diff names \(path) in two ways")
      }
      file.path = path
      try Self.checkAddedLines(of: file, before: text ?? [], secrets)
      try apply(file, to: text)
    }
    guard !files.isEmpty else { throw PatchRefusal("the diff changes nothing") }
  }

  private static func checkAddedLines(of file: Patch.File, before: [UInt8], _ secrets: Redactor)
    throws(PatchRefusal)
  {
    for row in file.hunks.flatMap(\.rows) where row.kind == .added {
      guard SanitizedText.lines(row.text) == row.text, !row.text.contains("\u{fffd}") else {
        throw PatchRefusal("the diff adds invisible or invalid characters to \(file.path)")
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
      throw PatchRefusal("\(file.path) is not among the files of the project's folder")
    }
    file.isNew = before == nil
    var text = TextLines(before ?? [])
    for (index, hunk) in file.hunks.enumerated() {
      let fit = try HunkSearch(for: hunk, in: text.texts)
        .onlyFit(name: "hunk \(index + 1) of \(file.path)")
      try replace(fit, in: &text, of: file.path)
      file.hunks[index] = Patch.Hunk(line: fit.range.lowerBound + 1, rows: fit.rows)
    }
    guard text.bytes != before else { return }
    var edited = Remedy.EditedFile(path: file.path, before: before ?? [], after: text.bytes)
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
      text.lines.replaceSubrange(
        start..<start + removed.count, with: lines.map { line in (Array(line.utf8), end) })
    }
  }
}
