import Basics
import ComposeFile
import Findings
import StackModel

/// The lines of a project file.
///
/// An edit keeps its line ends, and the bytes of all other lines.
struct SourceText {
  let path: String
  let bytes: [UInt8]
  /// Each with its carriage return, if it has one.
  private let rows: [ArraySlice<UInt8>]

  init(path: String, bytes: [UInt8]) {
    self.path = path
    self.bytes = bytes
    rows = bytes.splitAtLineFeeds()
  }

  var hasWindowsLineEnds: Bool { rows[0].last == 0x0D }
  var allLines: ClosedRange<Int> { 1...rows.count }

  /// A line by its number from 1; empty beyond the file.
  subscript(number: Int) -> String {
    guard allLines.contains(number), case let row = rows[number - 1] else { return "" }
    return String(decoding: row.last == 0x0D ? row.dropLast() : row, as: UTF8.self)
  }

  func indent(of number: Int) -> String { String(self[number].prefix(while: \.isWhitespace)) }

  /// The lines of an entry of a compose file.
  func lines(of origin: SettingOrigin) -> ClosedRange<Int> {
    let entry = bytes[origin.range.clamped(to: bytes.indices)].trimming { byte in byte <= 0x20 }
    return origin.line...(origin.line + entry.count { byte in byte == 0x0A })
  }

  /// The place of a word within some lines, or else the first of them.
  func place(_ lines: ClosedRange<Int>, marking word: String = "") -> Place {
    let found = occurrences(of: word, in: lines).first?.line
    let number = found ?? lines.lowerBound
    return Place(
      file: path, line: number, text: self[number], marked: found == nil ? "" : word, note: "",
      isWrong: true)
  }

  /// Where a text stands that is not a part of a longer name, outside of comment lines.
  func occurrences(of word: String, in lines: ClosedRange<Int>) -> [(
    line: Int, range: Range<String.Index>
  )] {
    func isInName(_ character: Character?) -> Bool {
      character?.isAlphanumeric(or: "_-.+/") == true
    }
    guard !word.isEmpty else { return [] }
    return lines.flatMap { number -> [(line: Int, range: Range<String.Index>)] in
      let text = self[number]
      guard text.containsBytes(of: word), !text.trimmingBlanks.hasPrefix("#") else { return [] }
      let whole = text.ranges(of: word).filter { range in
        !isInName(text[..<range.lowerBound].last) && !isInName(text[range.upperBound...].first)
      }
      return whole.map { range in (number, range) }
    }
  }

  // MARK: Edits

  /// Replaces each occurrence of a word; nil if there is none.
  ///
  /// A removed word takes a blank along.
  func replacing(_ word: String, with new: String, in lines: ClosedRange<Int>) -> SourceText? {
    let found = Dictionary(grouping: occurrences(of: word, in: lines).prefix(32), by: \.line)
    guard !found.isEmpty else { return nil }
    return found.reduce(self) { edited, entry in
      var rest = self[entry.key][...]
      var text = ""
      for (_, range) in entry.value {
        text += rest[..<range.lowerBound] + new
        rest =
          new.isEmpty ? rest[range.upperBound...].trimmingPrefix(" ") : rest[range.upperBound...]
      }
      if rest.isEmpty, text.last == " " { text.removeLast() }
      return edited.replacing(entry.key...entry.key, with: [text + rest])
    }
  }

  func replacing(_ lines: ClosedRange<Int>, with new: [String]) -> SourceText {
    splicing((lines.lowerBound - 1)..<lines.upperBound, with: new)
  }

  func inserting(_ new: [String], after number: Int) -> SourceText {
    splicing(number..<number, with: new)
  }

  func appending(_ new: [String]) -> SourceText {
    inserting(new, after: allLines.last { number in !self[number].trimmingBlanks.isEmpty } ?? 0)
  }

  private func splicing(_ indices: Range<Int>, with new: [String]) -> SourceText {
    let end = hasWindowsLineEnds ? "\r" : ""
    var edited = rows
    edited.replaceSubrange(
      indices.clamped(to: rows.indices), with: new.map { line in ArraySlice((line + end).utf8) })
    return SourceText(path: path, bytes: Array(edited.joined(separator: [0x0A])))
  }
}

extension Stack {
  /// Nil for a file that is not at hand, or is no text.
  func text(of path: String) -> SourceText? {
    guard let bytes = files.readFile?(path), bytes.count <= 256 << 10, !bytes.contains(0) else {
      return nil
    }
    return SourceText(path: path, bytes: bytes)
  }
}
