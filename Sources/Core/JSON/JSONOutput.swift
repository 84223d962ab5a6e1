import Basics

/// A JSON value for writing; its objects keep the order of their members.
package enum JSONOutput: Sendable {
  case null
  case bool(Bool)
  case integer(Int)
  case number(Double)
  /// JSON text that is written unchanged, such as a formatted number.
  case verbatim(String)
  case string(String)
  case array([JSONOutput])
  case object([(key: String, value: JSONOutput)])

  /// Builds an object from keys and values, in that order.
  package static func members(_ members: KeyValuePairs<String, JSONOutput>) -> JSONOutput {
    .object(members.map { (key: $0.key, value: $0.value) })
  }

  package static func strings(_ list: [String]) -> JSONOutput {
    .array(list.map(JSONOutput.string))
  }

  package static func optional(_ text: String?) -> JSONOutput {
    text.map(JSONOutput.string) ?? .null
  }

  /// The text over several lines, indented by two blanks a level; scalars of one list share a line.
  package var indented: String {
    var text = ""
    write(to: &text, depth: 0)
    return text + "\n"
  }

  /// The text on one line.
  package var line: String {
    switch self {
    case .array(let items): return "[" + items.map(\.line).joined(separator: ",") + "]"
    case .object(let members):
      let parts = members.map { JSONOutput.string($0.key).line + ":" + $0.value.line }
      return "{" + parts.joined(separator: ",") + "}"
    default:
      var text = ""
      write(to: &text, depth: 0)
      return text
    }
  }

  private func write(to text: inout String, depth: Int) {
    switch self {
    case .null: text += "null"
    case .bool(let value): text += value ? "true" : "false"
    case .integer(let value): text += String(value)
    case .number(let value): text += Self.decimal(value)
    case .verbatim(let value): text += value
    case .string(let value): Self.quote(value, to: &text)
    case .array(let items) where items.allSatisfy(\.isScalar):
      text += "[" + items.map(\.line).joined(separator: ", ") + "]"
    case .array(let items):
      Self.block("[", "]", items, to: &text, depth: depth) { item, text in
        item.write(to: &text, depth: depth + 1)
      }
    case .object(let members) where members.isEmpty: text += "{}"
    case .object(let members):
      Self.block("{", "}", members, to: &text, depth: depth) { member, text in
        Self.quote(member.key, to: &text)
        text += ": "
        member.value.write(to: &text, depth: depth + 1)
      }
    }
  }

  private var isScalar: Bool {
    switch self {
    case .array, .object: false
    default: true
    }
  }

  private static func block<Item>(
    _ open: String, _ close: String, _ items: [Item], to text: inout String, depth: Int,
    write: (Item, inout String) -> Void
  ) {
    text += open
    for (index, item) in items.enumerated() {
      text += (index > 0 ? ",\n" : "\n") + String(repeating: "  ", count: depth + 1)
      write(item, &text)
    }
    text += "\n" + String(repeating: "  ", count: depth) + close
  }

  /// A finite number; JSON has no other, so that anything else is null.
  private static func decimal(_ value: Double) -> String {
    guard value.isFinite else { return "null" }
    if value.rounded() == value, value.magnitude <= 0x1p53 { return String(Int(value)) }
    return String(value)
  }

  /// Escapes what RFC 8259 demands, and also DEL, C1 and the line separators U+2028 and U+2029.
  private static func quote(_ value: String, to text: inout String) {
    text += "\""
    defer { text += "\"" }
    let isPlain = value.utf8.allSatisfy { (0x20..<0x7f).contains($0) && $0 != 0x22 && $0 != 0x5c }
    guard !isPlain else { return text += value }
    for scalar in value.unicodeScalars {
      switch scalar.value {
      case 0x22: text += "\\\""
      case 0x5c: text += "\\\\"
      case 0x0a: text += "\\n"
      case 0x0d: text += "\\r"
      case 0x09: text += "\\t"
      case 0..<0x20, 0x7f..<0xa0, 0x2028, 0x2029:
        text += "\\u" + scalar.value.zeroPadded(to: 4, radix: 16)
      default: text.unicodeScalars.append(scalar)
      }
    }
  }
}

extension JSONOutput: ExpressibleByStringLiteral {
  package init(stringLiteral value: String) { self = .string(value) }
}
