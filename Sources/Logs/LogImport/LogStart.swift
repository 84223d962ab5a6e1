import Basics
import LogStream

/// Detects the start of a log record at an offset in a line.
enum LogStart {
  /// Whether a date and time, a level, a JSON object or compose's prefix starts there.
  ///
  /// `2026-11-23 00:21:20.100 UTC [1] LOG:` is a start; `retrying now` is not.
  static func matches(_ line: ByteText, at start: Int = 0) -> Bool {
    let text = line.dropping(start)
    let first = text.byte(0)
    if first == UInt8(ascii: "{") { return beginsObject(text) }
    if first.isDigit, InstantParser.dateTime(text, at: 0) != nil { return true }
    if ComposePrefix.parse(text, blanks: 2) != nil || ComposeExit(text) != nil { return true }
    guard first.isDigit || first.isLetter || first == UInt8(ascii: "[") else { return false }
    let header = TextHeader.parse(text)
    return header.isPresent && (header.time != nil || header.level != nil)
  }

  /// `{"` and a name, or `{ "`.
  static func beginsObject(_ text: ByteText) -> Bool {
    guard text.byte(0) == UInt8(ascii: "{") else { return false }
    let name = text.skippingBlanks(from: 1)
    return text.byte(name) == UInt8(ascii: "\"")
      && text.firstIndex(of: UInt8(ascii: ":"), from: name) != nil
  }
}
