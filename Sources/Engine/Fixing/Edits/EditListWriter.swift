import Basics
import Diagnosis
import Findings
import Intake
import Redaction

/// Writes the edited files of a remedy as an ``EditList``.
struct EditListWriter {
  /// A line with the parts that cannot be printed.
  private struct Line {
    let path: String
    let number: Int
    let text: [UInt8]
    var hidden: [Range<Int>]

    /// The line behind a mark, with a gap for each hidden part.
    func row(_ mark: String, _ gap: (Range<Int>) -> Int? = { _ in nil }) -> String {
      let gaps = hidden.map { ($0, "{{\(gap($0).map(String.init) ?? "*")}}") }
      return mark + String(decoding: text.replacing(ranges: gaps), as: UTF8.self)
    }
  }

  /// A hidden part that a new line gets.
  private struct Source: Equatable {
    let path: String
    let line: Int
    let range: Range<Int>
  }

  private(set) var list = EditList()
  /// Whether the list makes exactly the remedy's edits; not if it needs a value that no file has.
  private(set) var isExact = false
  /// For each value that is copied from another line, a sentence that says so.
  private(set) var copies: [String] = []
  private var sources: [Source] = []
  /// Nil if only placeholders are hidden.
  private let redactor: Redactor?

  /// `project` has the files from which a hidden value may be copied, by their paths.
  init(_ files: [Remedy.EditedFile], project: [String: [UInt8]], redactor: Redactor?) {
    self.redactor = redactor
    let before = project.merging(files.map { ($0.path, $0.before) }) { $1 }
    let all = before.sorted { $0.key < $1.key }.flatMap { lines(of: $0.key, $0.value) }
    for file in files { add(file, among: all) }
    let after = try? list.applied(to: before)
    isExact =
      files.allSatisfy { after?[$0.path] == $0.after } && list.paths.allSatisfy(ShellWord.isSafe)
  }

  private mutating func add(_ file: Remedy.EditedFile, among all: [Line]) {
    let (old, new) = (all.filter { $0.path == file.path }, lines(of: file.path, file.after))
    if file.before.contains(0x0d), !file.after.contains([0x0d, 0x0a]) {
      list.hunks.append(.init(path: file.path, line: nil))
    }
    for change in LineChange.all(
      from: TextLines(file.before).plain, to: TextLines(file.after).plain)
    {
      let removed = Array(old[change.range])
      let added = new.dropFirst(change.lines.startIndex).prefix(change.lines.count).map {
        line in
        line.row("+") { gap(for: $0, of: line, replacing: removed, among: all) }
      }
      let (above, below) = (
        old[..<change.range.lowerBound].suffix(1), old[change.range.upperBound...].prefix(1)
      )
      var rows = above.map { $0.row(" ") }
      rows += removed.map { numberedRow("-", $0) } + added
      rows += below.map { $0.row(" ") }
      list.hunks.append(.init(path: file.path, line: above.startIndex + 1, rows: rows))
    }
  }

  /// Finds a hidden part of a new line in the lines that it replaces, or else in another one.
  private mutating func gap(
    for range: Range<Int>, of line: Line, replacing removed: [Line], among all: [Line]
  ) -> Int? {
    let wanted = CopiedValue(range, in: line.text, of: line.path)
    for (index, other) in (removed + all).enumerated() {
      let found = other.hidden.first {
        CopiedValue($0, in: other.text, of: other.path).written(at: wanted.place) == wanted.bytes
      }
      guard let found else { continue }
      let source = Source(path: other.path, line: other.number, range: found)
      if let known = sources.firstIndex(of: source) { return known + 1 }
      sources.append(source)
      if index >= removed.count {
        // It is read before any edit moves it.
        let hunk = EditList.Hunk(
          path: other.path, line: other.number, rows: [numberedRow(" ", other)])
        list.hunks.insert(hunk, at: 0)
        copies.append(
          "This copies the value of \(other.path):\(other.number) to \(line.path):\(line.number).")
      }
      return sources.count
    }
    return nil
  }

  private func numberedRow(_ mark: String, _ line: Line) -> String {
    line.row(mark) { range in
      sources.firstIndex(of: Source(path: line.path, line: line.number, range: range)).map {
        $0 + 1
      }
    }
  }

  /// The lines of a file; it is scanned as a whole, since the line above may mark a secret.
  private func lines(of path: String, _ bytes: [UInt8]) -> [Line] {
    let plain = TextLines(bytes).plain
    var isHidden = [Bool](repeating: false, count: plain.count)
    let secrets = redactor?.hiddenRanges(in: plain, as: FileSyntax(file: path, plain))
    for index in (secrets ?? Placeholder.all(in: plain).map(\.range)).joined() {
      isHidden[index] = true
    }
    return plain.split(separator: 0x0a, omittingEmptySubsequences: false).dropLast().enumerated()
      .map { number, slice in
        let text = Array(slice)
        let isPrintable =
          String(validating: text, as: UTF8.self).map { SanitizedText.lines($0) == $0 } ?? false
        let hidden = text.indices.split { index in
          !isHidden[slice.startIndex + index]
            && (isPrintable || (0x20..<0x7f).contains(text[index]))
        }
        return Line(path: path, number: number + 1, text: text, hidden: hidden)
      }
  }
}
