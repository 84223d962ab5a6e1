import Basics
import Redaction
import StackModel

/// Tells files of records, such as customers and orders, from settings.
package enum DataFiles {
  static let recordEndings: Set<String> = SourcePolicy.set("record-endings")
  private static let recordNames = SourcePolicy.set("record-names")
  private static let personalFields = SourcePolicy.set("personal-fields")
  private static let contactFields = SourcePolicy.set("contact-fields")
  /// The formats in which both settings and records are written.
  private static let sharedEndings: Set<String> = ["json", "xml", "yaml", "yml"]
  private static let insertions: [StaticString] = [
    "insert into", "insert ignore", "insert or ignore", "replace into",
  ]

  /// Whether the name of a file alone says that it holds records, also in `orders.csv.1`.
  package static func isNamedLikeRecords(_ path: String) -> Bool {
    let parts = (path.lastPathPart ?? "").lowercased().split(separator: ".").map(String.init)
    guard !SourcePolicy.isCode(path), !isOnlyForSettings(path) else { return false }
    let words = SourcePolicy.words(of: parts.first ?? "").filter { word in Int(word) == nil }
    return !recordEndings.isDisjoint(with: parts.dropFirst())
      || parts.last != "sql" && !words.isEmpty && recordNames.isSuperset(of: words)
  }

  /// Whether the name or the content of a file is that of records.
  static func holdsRecords(_ path: String, _ bytes: [UInt8]) -> Bool {
    let ending = SourcePolicy.ending(of: path)
    if bytes.contains(0) || isNamedLikeRecords(path) { return true }
    guard !isOnlyForSettings(path), ending != "sql" else { return false }
    let lines = bytes.splitAtLineFeeds().map { line in line.trimming(while: \.isSpace) }
      .filter { line in !line.isEmpty && line.first != UInt8(ascii: "#") }
    return hasPersonalFields(lines) || !sharedEndings.contains(ending) && isTable(lines)
  }

  /// An SQL script without the rows that it inserts, in as many lines; nil if it has none.
  package static func withoutRows(_ path: String, _ bytes: [UInt8]) -> [UInt8]? {
    guard SourcePolicy.ending(of: path) == "sql" else { return nil }
    var rows: [(Range<Int>, String)] = []
    var index = 0
    while index < bytes.count {
      let isInsertion = insertions.contains { words in bytes.has(words, at: index) }
      let found = isInsertion ? values(from: index, in: bytes) : copiedLines(at: index, in: bytes)
      if let found, !found.isEmpty {
        let lineFeeds = bytes[found].count { byte in byte == 0x0a }
        rows.append((found, " /* rows left out */" + String(repeating: "\n", count: lineFeeds)))
      }
      index = (found?.upperBound ?? bytes.run(from: index, while: \.isTokenByte)) + 1
    }
    return rows.isEmpty ? nil : bytes.replacing(ranges: rows)
  }

  /// The part of an insertion from its first value to its end; empty at that end if it has none.
  private static func values(from start: Int, in bytes: [UInt8]) -> Range<Int> {
    var end = start
    var isQuoted = false
    var first: Int?
    while end < bytes.count, isQuoted || !bytes.has(";", at: end) {
      if first == nil, bytes.has("'", at: end) { first = end }
      if first == nil, bytes.has(" values", at: end) { first = end + " values".utf8.count }
      // Where a backslash escapes nothing, a string that ends with one is followed by a comma or a bracket.
      let endsValue = bytes.has(",", at: end + 2) || bytes.has(")", at: end + 2)
      let isEscape = bytes.has("\\\\", at: end) || bytes.has("\\'", at: end) && !endsValue
      if bytes.has("'", at: end) { isQuoted.toggle() }
      end = min(bytes.count, end + (isEscape ? 2 : 1))
    }
    return (first ?? end)..<end
  }

  /// The lines after the end of `COPY … FROM stdin;`; nil if another word is at the index.
  private static func copiedLines(at start: Int, in bytes: [UInt8]) -> Range<Int>? {
    guard bytes.has("from stdin", at: start) else { return nil }
    let first = bytes.run(from: start) { byte in byte != 0x0a }
    return first..<(bytes[first...].firstRange(of: "\n\\.".utf8)?.lowerBound ?? bytes.count)
  }

  private static func isOnlyForSettings(_ path: String) -> Bool {
    ConfigurationFile.matches(path) && !sharedEndings.contains(SourcePolicy.ending(of: path))
  }

  private static func hasPersonalFields(_ lines: [ArraySlice<UInt8>]) -> Bool {
    var counts: [String: Int] = [:]
    for line in lines {
      for word in line.split(whereSeparator: { byte in !byte.isTokenByte }) {
        let mark = line[word.endIndex...].prefix(2).first { byte in byte != UInt8(ascii: "\"") }
        guard let mark, ":=>".utf8.contains(mark),
          line[..<word.startIndex].last != UInt8(ascii: "/")
        else { continue }
        let name = String(decoding: word.filter(\.isLetter), as: UTF8.self).lowercased()
        if personalFields.contains(name) { return true }
        if contactFields.contains(name) { counts[name, default: 0] += 1 }
      }
    }
    return counts.values.contains { count in count >= 3 }
  }

  /// Whether the first lines all have the same number of columns; `key = a,b` and `listen 80;` are no rows.
  private static func isTable(_ lines: [ArraySlice<UInt8>]) -> Bool {
    guard lines.count >= 2,
      !lines[0].contains(UInt8(ascii: "="))
    else { return false }
    return ",;|\t".utf8.contains { separator in
      let columns = Set(lines.prefix(8).map { line in line.split(separator: separator).count })
      return columns.count == 1 && columns.allSatisfy { count in count >= 2 }
    }
  }
}
