import Basics
import Findings
import JSON
import LogStream

/// The text and JSON output of `inspect-input`.
extension InspectInputCommand {
  // MARK: text

  static func table(_ rows: [Row]) -> String {
    var cells = rows.map { row -> [String] in
      guard let statistics = row.statistics else { return [row.path, "-", "-", "-", "not read"] }
      let format = statistics.formatNames.joined(separator: "+")
      return [
        row.path, "\(statistics.bytes)", "\(statistics.lines)",
        row.hasRecords ? "\(statistics.records)" : "-",
        statistics.refusal ?? (format.isEmpty ? "empty" : format),
      ]
    }
    let sum = Sum(rows)
    let hasRecords = rows.allSatisfy(\.hasRecords)
    cells.append(
      [
        "total", "\(sum.all.bytes)", "\(sum.all.lines)", hasRecords ? "\(sum.all.records)" : "-",
        "",
      ])
    let header = ["file", "bytes", "lines", "records", "format"]
    let widths = header.indices.map { column in
      ([header] + cells).map { $0[column].count }.max() ?? 0
    }
    var output = line(header, widths)
    for (row, cells) in zip(rows, cells) {
      output += line(cells, widths)
      for note in notes(row) { output += "    " + plain(note) + "\n" }
    }
    return output + line(cells[rows.count], widths) + "    \(sum.text)\n"
  }

  private static func line(_ cells: [String], _ widths: [Int]) -> String {
    var words: [String] = []
    for (column, cell) in cells.enumerated() {
      let padding = String(repeating: " ", count: max(0, widths[column] - cell.count))
      words.append((1...3).contains(column) ? padding + cell : cell + padding)
    }
    var text = words.joined(separator: "  ")
    while text.last == " " { text.removeLast() }
    return plain(text) + "\n"
  }

  /// Removes control characters, since file names are untrusted.
  private static func plain(_ text: String) -> String {
    text.escaping { $0.value < 0x20 || (0x7F..<0xA0).contains($0.value) ? "\u{FFFD}" : nil }
  }

  /// The remarks on a file.
  private static func notes(_ row: Row) -> [String] {
    var notes: [String] = []
    if let problem = row.problem { notes.append("not read to its end: \(problem)") }
    if let why = row.leftAside { notes.append("skipped by analyze: \(why)") }
    guard let statistics = row.statistics else { return notes }
    if statistics.readBytes < statistics.bytes || row.unreadBytes > 0 {
      notes.append(Sum([row]).text)
    }
    if let first = statistics.firstTime, let last = statistics.lastTime {
      let ends = [first, last].map { time in Phrase.instant(Timestamp(nanoseconds: time)) }
      notes.append("from \(ends[0]) to \(ends[1])")
    }
    if let clock = clock(row) { notes.append(clock) }
    if statistics.joinedPieces > 0 {
      notes.append("\(statistics.joinedPieces) pieces of long lines put together")
    }
    for damage in statistics.damage.prefix(5) {
      notes.append("\(damage.length) bytes at offset \(damage.offset) left out: \(damage.reason)")
    }
    if statistics.damageCount > 5 {
      notes.append("\(statistics.damageCount - 5) more damaged parts")
    }
    if statistics.cutLines > 0 {
      notes.append(
        "\(statistics.cutLines) lines longer than 1 MiB cut, \(statistics.cutBytes) bytes in all")
    }
    if statistics.cutRecordBytes > 0 {
      notes.append("\(statistics.cutRecordBytes) bytes of very long records left out")
    }
    if statistics.invalidLines > 0 {
      notes.append("\(statistics.invalidLines) lines are not UTF-8")
    }
    return notes
  }

  /// How the application's clock differs from the engine's, and from its neighbours' clocks.
  private static func clock(_ row: Row) -> String? {
    guard let offset = row.offset else { return nil }
    var text = "its own clock \(distance(offset.nanoseconds)) the engine's"
    guard let skew = row.skew else { return text }
    text += ", \(distance(skew)) the other files'"
    // Zones are multiples of a quarter of an hour; lines are a little older than their stamps.
    let quarters = (abs(Double(skew)) / 900e9).rounded()
    let rest = abs(abs(Double(skew)) - quarters * 900e9)
    return quarters >= 2 && rest < 60e9 ? text + " (another time zone?)" : text
  }

  private static func distance(_ nanoseconds: Int64) -> String {
    seconds(Int64(clamping: nanoseconds.magnitude)) + " s "
      + (nanoseconds < 0 ? "ahead of" : "behind")
  }

  /// Seconds with three digits behind the point.
  private static func seconds(_ nanoseconds: Int64) -> String {
    let milliseconds = (nanoseconds.magnitude + 500_000) / 1_000_000
    return (nanoseconds < 0 && milliseconds > 0 ? "-" : "") + "\(milliseconds / 1000)."
      + (milliseconds % 1000).zeroPadded(to: 3)
  }

  // MARK: JSON

  private typealias Members = [(key: String, value: JSONOutput)]

  /// One line for each file, and one for the total.
  static func json(_ rows: [Row]) -> String {
    let items = rows.map { row in
      var members: Members = [("path", .string(row.path)), ("size", .integer(row.size))]
      if let problem = row.problem { members.append(("problem", .string(problem))) }
      if let why = row.leftAside { members.append(("leftAside", .string(why))) }
      if let statistics = row.statistics { members += self.members(row, statistics) }
      return JSONOutput.object(members).line
    }
    let sum = Sum(rows)
    var total = sizes(sum.all, unread: sum.unread)
    if rows.allSatisfy(\.hasRecords) { total += counts(["records": sum.all.records]) }
    let files = items.joined(separator: ",\n")
    return "{\"files\":[\n\(files)\n],\n\"total\":\(JSONOutput.object(total).line)}\n"
  }

  private static func members(_ row: Row, _ statistics: SourceStatistics) -> Members {
    var members = sizes(statistics, unread: row.unreadBytes)
    members += counts([
      "joinedPieces": statistics.joinedPieces,
      "cutLines": statistics.cutLines,
      "nulBytes": statistics.nulBytes,
    ])
    members.append(("formats", .strings(statistics.formatNames)))
    if row.hasRecords {
      members += counts([
        "records": statistics.records, "blankLines": statistics.blankLines,
        "cutRecordBytes": statistics.cutRecordBytes, "invalidLines": statistics.invalidLines,
      ])
    }
    if let refusal = statistics.refusal { members.append(("refusal", .string(refusal))) }
    if let first = statistics.firstTime, let last = statistics.lastTime {
      members.append(("first", .string(Timestamp(nanoseconds: first).description)))
      members.append(("last", .string(Timestamp(nanoseconds: last).description)))
    }
    if let offset = row.offset {
      members.append(("clockOffset", .verbatim(seconds(offset.nanoseconds))))
      members.append(("clockLines", .integer(offset.lines)))
    }
    if let skew = row.skew { members.append(("clockSkew", .verbatim(seconds(skew)))) }
    let damage = statistics.damage.map {
      JSONOutput.members([
        "offset": .integer($0.offset), "length": .integer($0.length), "reason": .string($0.reason),
      ])
    }
    return members + [
      ("damageCount", .integer(statistics.damageCount)), ("damage", .array(damage)),
    ]
  }

  private static func counts(_ counts: KeyValuePairs<String, Int>) -> Members {
    counts.map { ($0.key, .integer($0.value)) }
  }

  private static func sizes(_ statistics: SourceStatistics, unread: Int) -> Members {
    counts([
      "bytes": statistics.bytes, "readBytes": statistics.readBytes,
      "damagedBytes": statistics.damagedBytes, "cutBytes": statistics.cutBytes,
      "skippedBytes": statistics.skippedBytes, "unreadBytes": unread, "lines": statistics.lines,
    ])
  }
}
