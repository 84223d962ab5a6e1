import Basics
import ComposeFile

/// Takes the diffs out of the parts of a text, and joins them to one patch.
struct PatchReader {
  private(set) var patch: Patch = Patch()
  /// The first thing that it could not take; the rest alone would be half of a repair.
  private(set) var refusal: PatchRefusal?
  private var rest: ArraySlice<String> = []
  /// The index of the file whose hunks follow.
  private var current: Int?
  /// The path in the last `diff --git`, which alone names a new file that is empty.
  private var gitPath: String?

  private static let noFile = "/dev/null"
  /// The starts of git's lines for changes that are no edits of a text.
  private static let unsupported: [String: String] = [
    "deleted file mode ": "deletes a file", "rename from ": "renames a file",
    "copy from ": "copies a file", "old mode ": "changes the mode of a file",
    "new file mode 12": "creates a link", "GIT binary patch": "changes a binary file",
    "Binary files ": "changes a binary file",
  ]

  /// Reads the prose or one code block of an answer, and returns the lines that are of no diff.
  mutating func read(_ lines: [String], isFenced: Bool) -> [String] {
    var others: [String] = []
    rest = lines[...]
    current = nil
    gitPath = nil
    while let line = rest.first {
      if isAtFileHeader {
        readFileHeader()
        readHunk(header: nil, isFenced: isFenced)
        continue
      }
      rest.removeFirst()
      if line.hasPrefix("@@") {
        readHunk(header: HunkHeader(line), isFenced: isFenced)
      } else if !readGitLine(line) {
        others.append(line)
      }
    }
    return others
  }

  mutating func refuse(_ reason: String) { refusal = refusal ?? PatchRefusal(reason) }

  // MARK: Files

  private var isAtFileHeader: Bool {
    rest.first?.hasPrefix("--- ") == true && rest.dropFirst().first?.hasPrefix("+++ ") == true
  }

  private mutating func readFileHeader() {
    let old = Self.path(rest.removeFirst().dropFirst(4))
    let new = Self.path(rest.removeFirst().dropFirst(4))
    let formerNames = [new, new + ".orig", new + ".bak", Self.noFile]
    if new == Self.noFile {
      refuse("the diff deletes \(old); it may only edit and create files")
    } else if !formerNames.contains(old) {
      refuse("the diff renames \(old) to \(new); it may only edit and create files")
    }
    beginFile(new, isNew: old == Self.noFile)
  }

  private mutating func beginFile(_ path: String, isNew: Bool) {
    current = patch.files.firstIndex { file in file.path == path } ?? patch.files.count
    if current == patch.files.count { patch.files.append(Patch.File(path: path, isNew: isNew)) }
  }

  /// A header's path without its date, its quotes, and git's `a/` or `b/`.
  private static func path(_ written: Substring) -> String {
    let name = written.prefix { character in character != "\t" }.trimmingBlanks.trimmingQuotes
    let hasSide = name.hasPrefix("a/") || name.hasPrefix("b/")
    return String(name.dropFirst(hasSide ? 2 : 0).trimmingPrefix("./"))
  }

  /// Returns whether the line is one of those that git writes above a file's header.
  private mutating func readGitLine(_ line: String) -> Bool {
    if line.hasPrefix("diff -") {
      gitPath = line.split(separator: " ").last.map(Self.path)
      return true
    }
    guard let gitPath else { return false }
    if let change = Self.unsupported.first(where: { start, _ in line.hasPrefix(start) }) {
      refuse("the diff \(change.value); it may only edit and create text files")
      return true
    }
    guard line.hasPrefix("new file mode ") else { return line.hasPrefix("index ") }
    if rest.first?.hasPrefix("index ") == true { rest.removeFirst() }
    if !isAtFileHeader { beginFile(gitPath, isNew: true) }
    return true
  }

  // MARK: Hunks

  private mutating func readHunk(header: HunkHeader?, isFenced: Bool) {
    var hunk = Patch.Hunk(line: header?.line ?? 1)
    while let line = rest.first, !isAtFileHeader, !line.hasPrefix("@@"), !line.hasPrefix("diff -") {
      if !isFenced, beginsProse(line, after: hunk, header) { break }
      rest.removeFirst()
      if line.hasPrefix("\\ ") { continue }
      // Chats and mail programs lose the blank before a line of context.
      hunk.rows.append(Self.markedRow(line) ?? Patch.Row(kind: .context, text: line))
    }
    while let last = hunk.rows.last, last.kind == .context, last.isBlank { hunk.rows.removeLast() }
    guard hunk.rows.contains(where: { row in row.kind != .context }) else { return }
    guard let current else { return refuse("a hunk has no lines --- and +++ that name its file") }
    // An answer may end with the diff that it has explained in parts.
    if !patch.files[current].hunks.contains(hunk) { patch.files[current].hunks.append(hunk) }
  }

  private static func markedRow(_ line: String) -> Patch.Row? {
    guard let mark = line.unicodeScalars.first, let kind = Patch.Row.Kind(rawValue: String(mark))
    else { return nil }
    return Patch.Row(kind: kind, text: String(line.unicodeScalars.dropFirst()))
  }

  /// Whether a hunk without a fence ends here; in doubt it goes on, and then fits nowhere.
  private func beginsProse(_ line: String, after hunk: Patch.Hunk, _ header: HunkHeader?) -> Bool {
    // The second is the line above the signature of `git format-patch`.
    if line.isEmpty || line == "-- " { return header?.counts == [hunk.oldCount, hunk.newCount] }
    guard Self.markedRow(line) == nil, !line.hasPrefix("\\ ") else { return false }
    if header?.counts == [hunk.oldCount, hunk.newCount] { return true }
    let paragraph = rest.prefix { next in !next.isEmpty && !next.hasPrefix("--- ") }
    return !paragraph.contains { next in next.hasPrefix("+") || next.hasPrefix("-") }
  }
}

/// The numbers of `@@ -3,2 +3,4 @@`.
private struct HunkHeader {
  let line: Int
  /// How many lines the old and the new side are said to have.
  let counts: [Int]

  init?(_ text: String) {
    let sides = text.split(separator: " ").dropFirst().prefix(2).map { side in
      side.dropFirst().split(separator: ",").compactMap { digits in Int(digits) }
    }
    guard let first = sides.first?.first else { return nil }
    line = max(1, first)
    counts = sides.map { numbers in numbers.dropFirst().first ?? 1 }
  }
}
