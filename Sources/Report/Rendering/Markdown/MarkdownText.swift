import Basics
import Findings
import Redaction

/// Escapes text for Markdown, so that it creates no markup, link or mention.
///
/// Words that a tracker would link (`@name`, `#1`, a URL, a commit) become code. It works on
/// Unicode scalars, since Markdown reads a `<` with a combining mark as a `<`.
enum MarkdownText {
  private typealias Scalars = Substring.UnicodeScalarView

  /// Prose on one line; spans between backticks stay code.
  static func prose(_ text: String) -> String {
    guardStart(inline(text))
  }

  /// Prose inside a line that has begun already.
  static func inline(_ text: String) -> String {
    var result = ""
    var rest = Substring(SanitizedText.line(text)).unicodeScalars
    while let open = rest.firstIndex(of: "`"),
      let close = rest[rest.index(after: open)...].firstIndex(of: "`"),
      rest.index(after: open) < close
    {
      append(words(rest[..<open]), to: &result)
      append(code(String(rest[rest.index(after: open)..<close])), to: &result)
      rest = rest[rest.index(after: close)...]
    }
    append(words(rest), to: &result)
    return result
  }

  /// Keeps two code spans apart: their backticks would form one run, which closes neither.
  private static func append(_ markdown: String, to result: inout String) {
    if result.unicodeScalars.last == "`", markdown.unicodeScalars.first == "`" {
      result += " "
    }
    result += markdown
  }

  /// One code span, whatever backticks the text contains.
  static func code(_ text: String) -> String {
    let text = SanitizedText.line(text)
    guard text.utf8.contains(where: { $0 != 0x20 }) else { return "" }
    let ticks = String(repeating: "`", count: longestTicks(in: text) + 1)
    let tick = UInt8(ascii: "`")
    let pad = text.utf8.first == tick || text.utf8.last == tick ? " " : ""
    return ticks + pad + text + pad + ticks
  }

  /// A fenced block that no line of the text can close.
  static func fence(_ text: String, language: String = "") -> String {
    let lines = SanitizedText.block(text)
    let longest = lines.map(longestTicks).max() ?? 0
    let fence = String(repeating: "`", count: max(3, longest + 1))
    return ([fence + language] + lines + [fence]).joined(separator: "\n") + "\n"
  }

  /// A table's cell: prose or code whose bars do not end it.
  static func cell(_ markdown: String) -> String {
    markdown.escaping { $0 == "|" ? "\\|" : nil }
  }

  /// Text inside an HTML tag such as `<summary>`, where Markdown is not read.
  static func html(_ text: String) -> String {
    SanitizedText.line(text).escaping { scalar in
      switch scalar {
      case "&": "&amp;"
      case "<": "&lt;"
      case ">": "&gt;"
      case "\"": "&quot;"
      // A zero-width space stops a tracker from linking.
      case "@": "@&#8203;"
      case "#": "#&#8203;"
      default: nil
      }
    }
  }

  private static func words(_ text: Scalars) -> String {
    text.split(separator: " ", omittingEmptySubsequences: false)
      .map(word).joined(separator: " ")
  }

  private static func word(_ word: Scalars) -> String {
    let bytes = Array(String(word).utf8)
    if isActive(bytes) { return code(String(word)) }
    // `RAFT_JOIN,` reads best as code and a comma.
    let tail = bytes.reversed().prefix { ".,;:)".utf8.contains($0) }.count
    let head = bytes.prefix { $0 == UInt8(ascii: "(") }.count
    guard head + tail < bytes.count else { return escaped(word) }
    let name = bytes[head..<(bytes.count - tail)]
    let isName =
      name.contains(UInt8(ascii: "_"))
      && name.allSatisfy { $0.isAlphanumeric || $0 == UInt8(ascii: "_") }
    guard isName else { return escaped(word) }
    return String(decoding: bytes[..<head], as: UTF8.self)
      + code(String(decoding: name, as: UTF8.self))
      + String(decoding: bytes[(bytes.count - tail)...], as: UTF8.self)
  }

  /// Whether a tracker would make a link or a mention of the word: `@bob`, `#12`, `7cebee0421`.
  private static func isActive(_ bytes: [UInt8]) -> Bool {
    guard bytes.count > 1 else { return false }
    for index in bytes.indices {
      if bytes[index] == UInt8(ascii: "@") || bytes.has("://", at: index)
        || bytes.has("www.", at: index) || bytes.has("gh-", at: index)
      {
        return true
      }
      if bytes[index] == UInt8(ascii: "#"), index + 1 < bytes.count, bytes[index + 1].isAlphanumeric
      {
        return true
      }
    }
    let hex = bytes.run(from: 0, while: \.isHexDigit)
    return hex >= 7 && hex == bytes.count && bytes.contains(where: \.isDigit)
  }

  private static func escaped(_ word: Scalars) -> String {
    let scalars = Array(word)
    var result = ""
    for (index, scalar) in scalars.enumerated() {
      switch scalar {
      case "&": result += "&amp;"
      case "<": result += "&lt;"
      case ">": result += "&gt;"
      case "\\", "`", "*", "[", "]", "~", "|", "$": result += "\\" + String(scalar)
      case "_":
        let isInner =
          index > 0 && index + 1 < scalars.count
          && scalars[index - 1].properties.isAlphabetic
          && scalars[index + 1].properties.isAlphabetic
        result += isInner ? "_" : "\\_"
      default: result.unicodeScalars.append(scalar)
      }
    }
    return result
  }

  /// Escapes what would make a heading, a list or a quotation of a line's beginning.
  private static func guardStart(_ line: String) -> String {
    guard let first = line.unicodeScalars.first else { return line }
    if "#-+=!:".unicodeScalars.contains(first) { return "\\" + line }
    let digits = line.unicodeScalars.prefix { ("0"..."9").contains($0) }
    let after = line.unicodeScalars.dropFirst(digits.count)
    if !digits.isEmpty, let mark = after.first, mark == "." || mark == ")",
      after.dropFirst().first ?? " " == " "
    {
      return String(digits) + "\\" + String(after)
    }
    return line
  }

  private static func longestTicks(in text: String) -> Int {
    text.utf8.split { $0 != UInt8(ascii: "`") }.map(\.count).max() ?? 0
  }
}
