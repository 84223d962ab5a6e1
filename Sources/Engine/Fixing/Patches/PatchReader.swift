import Basics

/// Takes the diffs and SEARCH/REPLACE blocks out of the parts of a text, and joins them to one patch.
struct PatchReader {
  private(set) var patch: Patch = Patch()
  /// The first thing that it could not take; the rest alone would be half of a repair.
  private(set) var refusal: PatchRefusal?
  private var rest: ArraySlice<String> = []
  /// The index of the file whose hunks follow.
  private var current: Int?
  /// The path in the last `diff --git`, which alone names a new file that is empty.
  private var gitPath: String?
  /// The file that the text has named last, to which a SEARCH/REPLACE block belongs.
  var labelledPath: String?

  /// The starts of git's lines for changes that are no edits of a text.
  private static let unsupported: [String: String] = [
    "deleted file mode ": "deletes a file",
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
      } else if Self.isMarker(line, "<-", "SEARCH") {
        readReplacement()
      } else if !readGitLine(line) {
        if let label = FileLabel(line), !isFenced || label.allowsNewFile {
          labelledPath = label.path
        }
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
    let paths = DiffPaths(
      old: rest.removeFirst().dropFirst(4), new: rest.removeFirst().dropFirst(4))
    // The lines above the header have already named both paths of a renamed file.
    if let current, patch.files[current].formerPath != nil,
      paths.new.hasSuffix(patch.files[current].path)
    {
      return
    }
    let isNew = paths.old == DiffPaths.noFile
    if paths.new == DiffPaths.noFile {
      refuse("the diff deletes \(paths.old); it may only edit, create and rename files")
    } else if !isNew,
      !["", ".orig", ".bak", ".old", "~"].contains(where: { suffix in
        paths.old == paths.new + suffix
      })
    {
      refuse(
        "the diff renames \(paths.old) to \(paths.new) without git's lines `rename from` and `rename to`"
      )
    }
    let hasOtherPrefix = isNew && gitPath == String(paths.new.dropFirst(2))
    beginFile(hasOtherPrefix ? gitPath ?? paths.new : paths.new, isNew: isNew)
  }

  private mutating func beginFile(_ path: String, isNew: Bool) {
    current = patch.files.firstIndex { file in file.path == path } ?? patch.files.count
    if current == patch.files.count { patch.files.append(Patch.File(path: path, isNew: isNew)) }
  }

  /// Returns whether the line is one of those that git writes above a file's header.
  private mutating func readGitLine(_ line: String) -> Bool {
    if line.hasPrefix("diff -") {
      let words = line.split(separator: " ")
      gitPath = DiffPaths(old: words.dropLast().last ?? "", new: words.last ?? "").new
      current = nil
      return true
    }
    guard let gitPath else { return false }
    if let change = Self.unsupported.first(where: { start, _ in line.hasPrefix(start) }) {
      refuse("the diff \(change.value); it may only edit, create and rename text files")
      return true
    }
    if line.hasPrefix("rename from "), rest.first?.hasPrefix("rename to ") == true {
      beginFile(DiffPaths.unquoted(rest.removeFirst().trimmingPrefix("rename to ")), isNew: false)
      if let current {
        patch.files[current].formerPath = DiffPaths.unquoted(line.trimmingPrefix("rename from "))
      }
      return true
    }
    guard line.hasPrefix("new file mode ") else {
      return line.hasPrefix("index ") || line.hasPrefix("similarity index ")
    }
    if rest.first?.hasPrefix("index ") == true { rest.removeFirst() }
    if !isAtFileHeader { beginFile(gitPath, isNew: true) }
    return true
  }

  // MARK: SEARCH/REPLACE blocks

  /// Whether a line is a row of one of some signs, and a word.
  private static func isMarker(_ line: String, _ choices: String, _ word: String = "") -> Bool {
    let signs = line.prefix { character in character == line.first && choices.contains(character) }
    return (5...9).contains(signs.count) && line.dropFirst(signs.count).trimmingBlanks == word
  }

  private mutating func readReplacement() {
    let block = rest.prefix { line in !Self.isMarker(line, ">+", "REPLACE") }
    rest.removeFirst(block.count)
    let sides = block.split(omittingEmptySubsequences: false) { line in Self.isMarker(line, "=") }
    guard rest.popFirst() != nil, sides.count == 2 else {
      return refuse(
        "a SEARCH block needs exactly one line ======= and a closing line >>>>>>> REPLACE")
    }
    guard let path = labelledPath else {
      return refuse("a SEARCH block needs the path of its file on the line above it")
    }
    let hunk = Patch.Hunk(from: Array(sides[0]), to: Array(sides[1]))
    if let mark = hunk.omissionMark {
      return refuse("the replacement for \(path) leaves parts out: \(mark)")
    }
    beginFile(path, isNew: sides[0].isEmpty)
    if let current { patch.files[current].hunks.append(hunk) }
  }

  // MARK: Hunks

  private mutating func readHunk(header: HunkHeader?, isFenced: Bool) {
    var hunk = Patch.Hunk(line: header?.line ?? 1)
    while let line = rest.first, !isAtFileHeader, !line.hasPrefix("@@"), !line.hasPrefix("diff -") {
      if !isFenced, beginsProse(line, after: hunk, header) { break }
      rest.removeFirst()
      if line.hasPrefix("\\ ") {
        if let last = hunk.rows.indices.last { hunk.rows[last].lacksLineEnd = true }
        continue
      }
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
    let hasReturn = line.unicodeScalars.last == "\r"
    let text = String(line.unicodeScalars.dropFirst().dropLast(hasReturn ? 1 : 0))
    return Patch.Row(kind: kind, text: text, hasCarriageReturn: hasReturn)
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
