import Basics
import YAML

/// Writes a text as a YAML scalar in the style of its neighbours.
struct ScalarText {
  /// The YAML context of a scalar, which decides the characters that need quotes.
  enum Context {
    case block, flow
  }

  /// How the scalars nearby are written.
  struct Neighbours {
    private(set) var plainTexts = 0
    private(set) var plainNumbers = 0
    private(set) var singleQuoted = 0
    private(set) var doubleQuoted = 0
    private(set) var quotedNumbers = 0

    init(_ nodes: [YAMLNode]) {
      for node in nodes where node.alias == nil && !node.isNull {
        guard case .scalar(let text, let style) = node.content else { continue }
        switch style {
        case .plain where ScalarText.isTyped(text): plainNumbers += 1
        case .plain: plainTexts += 1
        case .singleQuoted: singleQuoted += 1
        case .doubleQuoted: doubleQuoted += 1
        case .literal, .folded: break
        }
        if style == .singleQuoted || style == .doubleQuoted, ScalarText.isTyped(text) {
          quotedNumbers += 1
        }
      }
    }

    /// The quotes that are used more often; double where there are none.
    var quotes: YAMLNode.Style { singleQuoted > doubleQuoted ? .singleQuoted : .doubleQuoted }

    fileprivate func style(for text: String, keepsType: Bool) -> YAMLNode.Style {
      if ScalarText.isTyped(text) {
        if keepsType { return .plain }
        let isInteger = Int(text).map { String($0) == text } ?? false
        return isInteger && plainNumbers > 0 && quotedNumbers == 0 ? .plain : quotes
      }
      return singleQuoted + doubleQuoted - quotedNumbers > plainTexts ? quotes : .plain
    }
  }

  let context: Context
  let neighbours: Neighbours
  /// Whether a number or a Boolean may stay unquoted (`read_only: true`); false in `environment`.
  let keepsType: Bool

  /// The scalar as YAML text; `old` is the scalar that it replaces.
  func written(_ text: String, insteadOf old: YAMLNode? = nil) -> String {
    var style = neighbours.style(for: text, keepsType: keepsType)
    if case .scalar(let oldText, let oldStyle) = old?.content, old?.alias == nil,
      old?.isNull == false
    {
      switch oldStyle {
      case .singleQuoted, .doubleQuoted: style = oldStyle
      case .plain where !Self.isTyped(text) || Self.isTyped(oldText): style = .plain
      case .plain, .literal, .folded: break
      }
    }
    if style == .plain, !keepsType, Self.isTyped(text), Int(text) == nil {
      style = neighbours.quotes
    }
    if style == .plain, !Self.isPlainSafe(text, context) { style = neighbours.quotes }
    if style == .singleQuoted,
      text.unicodeScalars.contains(where: { $0.value < 0x20 || $0.value == 0x7F })
    {
      style = .doubleQuoted
    }
    return style == .plain ? text : Self.quoted(text, style)
  }

  /// The scalar in the quotes of its neighbours.
  func quoted(_ text: String) -> String { Self.quoted(text, neighbours.quotes) }

  private static func quoted(_ text: String, _ style: YAMLNode.Style) -> String {
    guard style == .singleQuoted else { return doubleQuoted(text) }
    return "'" + text.replacing("'", with: "''") + "'"
  }

  /// Whether YAML 1.1 or 1.2 reads a plain scalar as null, a Boolean, a number or a date.
  static func isTyped(_ text: String) -> Bool {
    switch text.lowercased() {
    case "", "~", "null", "true", "false", "yes", "no", "on", "off", "y", "n", ".nan", "=", "<<":
      return true
    default: break
    }
    let bare = text.filter { $0 != "_" }
    let unsigned = bare.hasPrefix("-") || bare.hasPrefix("+") ? bare.dropFirst() : Substring(bare)
    guard let first = unsigned.utf8.first, first == UInt8(ascii: ".") || first.isDigit
    else {
      return false
    }
    if Double(unsigned) != nil || unsigned.lowercased() == ".inf" { return true }
    for prefix in ["0x", "0o", "0b"] where unsigned.lowercased().hasPrefix(prefix) {
      return unsigned.dropFirst(2).allSatisfy(\.isHexDigit)
    }
    let digits = unsigned.utf8.prefix { $0.isDigit }
    // Base 60 (`1:30`) and dates (`2026-01-02`).
    return unsigned.utf8.allSatisfy {
      $0.isDigit || $0 == UInt8(ascii: ":") || $0 == UInt8(ascii: ".")
    }
      && unsigned.contains(":")
      || (digits.count == 4 && unsigned.utf8.dropFirst(4).first == UInt8(ascii: "-"))
  }

  /// Whether a string can be written without quotes.
  static func isPlainSafe(_ text: String, _ context: Context) -> Bool {
    let bytes = Array(text.utf8)
    guard let first = bytes.first, let last = bytes.last else { return false }
    if bytes.contains(where: { $0 < 0x20 || $0 == 0x7F }) { return false }
    if first == UInt8(ascii: " ") || last == UInt8(ascii: " ") || last == UInt8(ascii: ":") {
      return false
    }
    if "?:,[]{}#&*!|>'\"%@`=".utf8.contains(first) { return false }
    if first == UInt8(ascii: "-"),
      bytes.count < 2 || bytes[1] == UInt8(ascii: " ") || text.hasPrefix("---")
    {
      return false
    }
    if context == .flow, bytes.contains(where: { ",[]{}".utf8.contains($0) }) { return false }
    for (byte, next) in zip(bytes, bytes.dropFirst()) {
      if byte == UInt8(ascii: ":"), next == UInt8(ascii: " ") { return false }
      if byte == UInt8(ascii: " "), next == UInt8(ascii: "#") { return false }
    }
    return true
  }

  static func doubleQuoted(_ text: String) -> String {
    var output = "\""
    for scalar in text.unicodeScalars {
      switch scalar {
      case "\"": output += "\\\""
      case "\\": output += "\\\\"
      case "\n": output += "\\n"
      case "\r": output += "\\r"
      case "\t": output += "\\t"
      case _ where scalar.value < 0x20 || scalar.value == 0x7F:
        output += "\\x" + scalar.value.zeroPadded(to: 2, radix: 16)
      default: output.unicodeScalars.append(scalar)
      }
    }
    return output + "\""
  }
}
