import Basics
import Findings

/// Escapes text for an HTML page that is also well-formed XML.
enum HTMLText {
  /// Escapes markup, and shows control and format characters as escape sequences.
  static func escaped(_ text: String) -> String {
    withEntities(SanitizedText.line(text))
  }

  /// Escaped text as a `<code>` element.
  static func code(_ text: String) -> String { "<code>\(escaped(text))</code>" }

  /// A paragraph that counts what a list leaves out; empty unless the count is positive.
  static func more(_ count: Int, _ noun: String? = nil) -> String {
    count > 0 ? "<p class=\"faint\">and \(count) more\(noun.map { " " + $0 } ?? "")</p>" : ""
  }

  /// The lines of a block for `<pre>`, escaped.
  static func block(_ text: String) -> [String] {
    SanitizedText.block(text).map(withEntities)
  }

  /// Prose whose spans between backticks are code.
  static func prose(_ text: String) -> String {
    var result = ""
    var rest = Substring(SanitizedText.line(text))
    while let open = rest.firstIndex(of: "`"),
      let close = rest[rest.index(after: open)...].firstIndex(of: "`")
    {
      result += withEntities(String(rest[..<open]))
      result += "<code>" + withEntities(String(rest[rest.index(after: open)..<close])) + "</code>"
      rest = rest[rest.index(after: close)...]
    }
    return result + withEntities(String(rest))
  }

  /// A name for an anchor: letters, digits and dashes.
  static func anchor(_ text: String) -> String {
    let letters = text.utf8.prefix(80).map { $0.isAlphanumeric ? $0 : UInt8(ascii: "-") }
    return String(decoding: letters, as: UTF8.self)
  }

  private static func withEntities(_ text: String) -> String {
    text.escaping { character in
      switch character {
      case "&": "&amp;"
      case "<": "&lt;"
      case ">": "&gt;"
      case "\"": "&quot;"
      case "'": "&#39;"
      // XML 1.0 knows no such characters.
      case "\u{fffe}", "\u{ffff}": "\u{fffd}"
      default: nil
      }
    }
  }
}
