import Basics
import LogStream

/// Parses a CSV export with a header row, separated by commas, semicolons or tabs.
struct TableExport {
  private(set) var entries: [ExportedEntry] = []

  private let text: ByteText
  private var at = 0
  private var line = 1
  private let separator: UInt8

  /// Nil unless the header has a column for the log line and one for the time.
  init?(_ text: ByteText, maxEntries: Int = .max) {
    self.text = text
    let start = text.hasPrefix("\u{FEFF}") ? 3 : 0
    let end = text.firstIndex(of: UInt8(ascii: "\n")) ?? text.count
    let header = text[start..<end]
    let marks = [UInt8(ascii: ","), UInt8(ascii: ";"), UInt8(ascii: "\t")]
    guard let separator = marks.max(by: { header.count(of: $0) < header.count(of: $1) }),
      header.count(of: separator) > 0, end < text.count, end < 4096
    else { return nil }
    self.separator = separator
    at = start
    let names = row().map { $0.trimmingBlanks.lowercased() }
    let isText = names.contains { ExportedFields.textNames.contains($0) }
    let isTimed = names.contains { ExportedFields.timeNames.contains($0) }
    guard isText, isTimed else { return nil }
    while at < text.count, entries.count < maxEntries {
      let first = line
      let cells = row()
      var fields = ExportedFields()
      for (name, cell) in zip(names, cells) { fields.add(name, cell) }
      guard let words = fields.text else { continue }
      entries.append(
        ExportedEntry(
          time: fields.time, container: fields.container, text: Array(words.utf8), line: first))
    }
  }

  /// The cells of the next row; a quoted one may hold separators, line ends and doubled quotes.
  private mutating func row() -> [String] {
    var cells: [String] = []
    while true {
      cells.append(cell())
      let mark = text.byte(at)
      let isEnd = at >= text.count
      at += 1
      if isEnd || mark == UInt8(ascii: "\n") { break }
    }
    line += 1
    return cells
  }

  private mutating func cell() -> String {
    guard text.byte(at) == UInt8(ascii: "\"") else {
      let start = at
      while at < text.count, text.byte(at) != separator, text.byte(at) != UInt8(ascii: "\n") {
        at += 1
      }
      let end = text.byte(at - 1) == UInt8(ascii: "\r") && at > start ? at - 1 : at
      return text[start..<end].string
    }
    var bytes: [UInt8] = []
    at += 1
    while at < text.count {
      let byte = text.byte(at)
      if byte == UInt8(ascii: "\""), text.byte(at + 1) != byte { break }
      if byte == UInt8(ascii: "\"") { at += 1 }
      if byte == UInt8(ascii: "\n") { line += 1 }
      bytes.append(byte)
      at += 1
    }
    // Skips what follows the closing quote, usually a carriage return.
    while at < text.count, text.byte(at) != separator, text.byte(at) != UInt8(ascii: "\n") {
      at += 1
    }
    return String(decoding: bytes, as: UTF8.self)
  }
}

extension ByteText {
  fileprivate func count(of byte: UInt8) -> Int {
    withBytes { bytes in bytes.reduce(0) { $0 + ($1 == byte ? 1 : 0) } }
  }
}
