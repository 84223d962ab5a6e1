/// One entry of the engine's json-file driver: `{"log":…,"stream":…,"attrs":…,"time":…}`.
package struct JSONFileLine {
  /// The raw JSON string, without its quotes.
  var log: ByteText
  var isEscaped: Bool
  var stream: Record.Stream?
  var time: Int64?

  /// The length of `{"log":"`.
  private static let opening = 8

  /// Whether `{"log":"` is at an offset, compared as one 64-bit word.
  @inline(__always)
  package static func looksLikeOne(_ line: ByteText, at start: Int = 0) -> Bool {
    line.word(start) == 0x223A_2267_6F6C_227B
  }

  /// Parses an entry, fastest with the engine's own key order; nil if it is damaged.
  static func parse(_ line: ByteText) -> JSONFileLine? {
    guard looksLikeOne(line), let end = closingQuote(line) else { return nil }
    let log = line[opening..<end]
    var entry = JSONFileLine(log: log, isEscaped: log.firstIndex(of: UInt8(ascii: "\\")) != nil)
    if entry.readTail(line, at: end + 1) { return entry }
    return parseAnyOrder(line)
  }

  /// The end of `log`, which has dozens of escaped quotes if the application writes JSON.
  private static func closingQuote(_ line: ByteText) -> Int? {
    let (quote, backslash) = (UInt8(ascii: "\""), UInt8(ascii: "\\"))
    let found = line.firstIndex(from: opening - 2, reach: 2) {
      $0.matches(quote, at: 2) .& (.!$0.matches(backslash, at: 1) .| $0.matches(backslash))
    } passes: {
      guard line.byte($0 + 2) == quote else { return false }
      var backslashes = 0
      while line.byte($0 + 1 - backslashes) == backslash { backslashes += 1 }
      return backslashes.isMultiple(of: 2)
    }
    return found.map { $0 + 2 }
  }

  /// Reads `,"stream":"stdout","attrs":{…},"time":"…"}`; false when it is spelt differently.
  private mutating func readTail(_ line: ByteText, at start: Int) -> Bool {
    var at = start
    if line.hasPrefix(",\"stream\":\"stdout\"", at: at) {
      stream = .standardOutput
    } else if line.hasPrefix(",\"stream\":\"stderr\"", at: at) {
      stream = .standardError
    } else {
      return false
    }
    at += 18
    if line.hasPrefix(",\"attrs\":{", at: at) {
      guard let end = JSONObjectScanner.nestedEnd(line, at + 9) else { return false }
      at = end
    }
    guard line.hasPrefix(",\"time\":\"", at: at),
      let instant = InstantParser.dateTime(line, at: at + 9),
      line.byte(instant.end) == UInt8(ascii: "\""), line.byte(instant.end + 1) == UInt8(ascii: "}")
    else { return false }
    time = instant.nanoseconds
    return line.skippingBlanks(from: instant.end + 2) >= line.count
      || line.byte(instant.end + 2) == UInt8(ascii: "\r")
  }

  private static func parseAnyOrder(_ line: ByteText) -> JSONFileLine? {
    var fields: [FieldRange] = []
    guard JSONObjectScanner.scan(line, into: &fields) else { return nil }
    var entry: JSONFileLine?
    var stream: Record.Stream?
    var time: Int64?
    for field in fields where field.kind == .string {
      let name = field.name(in: line)
      let value = field.value(in: line)
      if name.equals("log") {
        entry = JSONFileLine(log: value, isEscaped: field.valueIsEscaped)
      } else if name.equals("stream") {
        stream = value.hasPrefix("stderr") ? .standardError : .standardOutput
      } else if name.equals("time") {
        time = InstantParser.dateTime(value, at: 0)?.nanoseconds
      }
    }
    // Without the engine's own fields this is an application's line that has a field "log".
    guard stream != nil || time != nil else { return nil }
    entry?.stream = stream
    entry?.time = time
    return entry
  }
}
