import Basics
import LogStream

/// Parses a CSV export with a header row, separated by commas, semicolons or tabs.
struct TableExport {
  private(set) var entries: [ExportedEntry] = []

  private let text: ByteText
  private var at = 0
  private var line = 1
  private let separator: UInt8

  /// Nil unless the header has columns for the log line and the time: `Date,Host,Service,Content`.
  init?(_ text: ByteText, maxEntries: Int) {
    self.text = text
    let (start, end) = (text.byteOrderMarkLength, text.lineEnd(from: 0))
    let header = text[start..<end]
    func count(_ mark: UInt8) -> Int { header.withBytes { $0.count { $0 == mark } } }
    guard let separator = ",;\t".utf8.max(by: { count($0) < count($1) }), count(separator) > 0,
      end < text.count, end < 4096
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
      if let entry = fields.entry(line: first) { entries.append(entry) }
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
      skipToCellEnd()
      return text[start..<at].withoutReturn.string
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
    skipToCellEnd()
    return String(decoding: bytes, as: UTF8.self)
  }

  private mutating func skipToCellEnd() {
    while at < text.count, text.byte(at) != separator, text.byte(at) != UInt8(ascii: "\n") {
      at += 1
    }
  }
}
