/// A parsed JSON value.
package enum JSONValue: Equatable, Sendable {
  case null
  case bool(Bool)
  case number(Double)
  case string(String)
  case array([JSONValue])
  case object([String: JSONValue])

  /// The maximum length of a text, in bytes.
  static let maxTextLength = 64 << 20

  /// Parses a text; nil if it is invalid or longer than `maxTextLength`.
  ///
  /// Members whose name is in `names` are validated and dropped at any depth, which saves time and
  /// memory.
  package init?(_ bytes: some Collection<UInt8>, leavingOut names: Set<String> = []) {
    let value = Self.read(bytes) { JSONReader.value(of: $0, leavingOut: names) }
    guard let value else { return nil }
    self = value
  }

  /// Whether a text is valid JSON; much faster than parsing it.
  package static func canRead(_ bytes: some Collection<UInt8>) -> Bool {
    read(bytes) { JSONReader.value(of: $0, isKept: false) } != nil
  }

  private static func read(
    _ bytes: some Collection<UInt8>, _ body: (UnsafeBufferPointer<UInt8>) -> JSONValue?
  ) -> JSONValue? {
    guard bytes.count <= maxTextLength else { return nil }
    let text = bytes.starts(with: [0xEF, 0xBB, 0xBF]) ? bytes.dropFirst(3) : bytes[...]
    let value =
      text.withContiguousStorageIfAvailable(body) ?? Array(text).withUnsafeBufferPointer(body)
    return value ?? repairingUTF8(text, body)
  }

  /// Parses again with U+FFFD for invalid UTF-8, so that one bad name does not lose the text.
  private static func repairingUTF8(
    _ text: some Collection<UInt8>, _ body: (UnsafeBufferPointer<UInt8>) -> JSONValue?
  ) -> JSONValue? {
    let repaired = Array(String(decoding: text, as: UTF8.self).utf8)
    return repaired.elementsEqual(text) ? nil : repaired.withUnsafeBufferPointer(body)
  }

  /// The elements of an array; empty for anything else.
  package var elements: [JSONValue] {
    if case .array(let elements) = self { elements } else { [] }
  }

  /// The members of an object; empty for anything else.
  package var members: [String: JSONValue] {
    if case .object(let members) = self { members } else { [:] }
  }

  package var string: String? {
    if case .string(let text) = self { text } else { nil }
  }

  package var bool: Bool? {
    if case .bool(let value) = self { value } else { nil }
  }

  /// The rounded number, or an integer in a string, as in `"appliedIndex": "7"`.
  package var integer: Int? {
    switch self {
    case .number(let value): Int(exactly: value.rounded())
    case .string(let text): Int(text)
    default: nil
    }
  }

  /// The value as JSON text on one line, with sorted keys.
  package var line: String { output.line }
  package var bytes: [UInt8] { Array(line.utf8) }

  private var output: JSONOutput {
    switch self {
    case .null: .null
    case .bool(let value): .bool(value)
    case .number(let value): .number(value)
    case .string(let text): .string(text)
    case .array(let elements): .array(elements.map(\.output))
    case .object(let members):
      .object(members.sorted { $0.key < $1.key }.map { ($0.key, $0.value.output) })
    }
  }

  package var isArray: Bool {
    if case .array = self { true } else { false }
  }
}
