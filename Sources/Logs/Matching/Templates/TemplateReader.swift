import Basics

/// Reads the text of a template into literals and placeholders.
struct TemplateReader {
  private(set) var literals: [[UInt8]] = []
  private(set) var placeholders: [Template.Placeholder] = []
  private(set) var isAnchoredAtStart = false
  private(set) var isAnchoredAtEnd = false

  private let bytes: [UInt8]
  /// Whether the literals are folded, as a loose template needs them.
  private let isFolding: Bool
  /// What is left to read.
  private var position = 0
  private var end: Int
  private var literal: [UInt8] = []

  init(_ text: String, isFolding: Bool) {
    self.isFolding = isFolding
    bytes = Array(text.utf8)
    end = bytes.count
  }

  mutating func read() throws(TemplateError) {
    readAnchors()
    while position < end {
      let byte = bytes[position]
      let isDoubled = position + 1 < end && bytes[position + 1] == byte
      switch byte {
      case UInt8(ascii: "\n"): throw .severalLines
      case UInt8(ascii: "{") where !isDoubled: try readPlaceholder()
      case UInt8(ascii: "}") where !isDoubled: throw .strayBrace
      case UInt8(ascii: "{"), UInt8(ascii: "}"):
        position += 2
        literal.append(byte)
      default: readText()
      }
    }
    endLiteral()
    try check()
  }

  private mutating func endLiteral() {
    if isFolding { for index in literal.indices { literal[index] = literal[index].folded } }
    literals.append(literal)
    literal = []
  }

  /// Takes what stands before the next byte that means something.
  private mutating func readText() {
    let start = position
    while position < end, !Self.isMark(bytes[position]) { position += 1 }
    literal.append(contentsOf: bytes[start..<position])
  }

  private static func isMark(_ byte: UInt8) -> Bool {
    byte == UInt8(ascii: "{") || byte == UInt8(ascii: "}") || byte == UInt8(ascii: "\n")
  }

  private mutating func readAnchors() {
    if position < end, bytes[position] == UInt8(ascii: "^") {
      position += 1
      isAnchoredAtStart = position == end || bytes[position] != UInt8(ascii: "^")
    }
    if position < end, bytes[end - 1] == UInt8(ascii: "$") {
      end -= 1
      isAnchoredAtEnd = position == end || bytes[end - 1] != UInt8(ascii: "$")
    }
  }

  private mutating func readPlaceholder() throws(TemplateError) {
    let inner = bytes[(position + 1)..<end].prefix { $0 != UInt8(ascii: "}") }
    guard inner.endIndex < end else { throw .unclosedPlaceholder }
    position = inner.endIndex + 1
    let name = inner.prefix { $0 != UInt8(ascii: ":") }
    guard Self.isName(name) else { throw .badName(String(decoding: inner, as: UTF8.self)) }
    var kind = PlaceholderKind.any
    if name.endIndex < inner.endIndex {
      let word = String(decoding: inner[(name.endIndex + 1)...], as: UTF8.self)
      guard let named = PlaceholderKind(rawValue: word) else { throw .unknownKind(word) }
      kind = named
    }
    if !placeholders.isEmpty, literal.isEmpty { throw .adjacentPlaceholders }
    endLiteral()
    placeholders.append(
      Template.Placeholder(name: String(decoding: name, as: UTF8.self), kind: kind))
  }

  private func check() throws(TemplateError) {
    guard placeholders.count <= Template.maxPlaceholders else { throw .tooManyPlaceholders }
    let isEmpty = literals.allSatisfy { $0.isEmpty } && placeholders.allSatisfy { $0.kind == .any }
    guard !isEmpty || isAnchoredAtStart && isAnchoredAtEnd else { throw .noContent }
    for (index, placeholder) in placeholders.enumerated() where placeholder.kind == .rest {
      let isLast = index == placeholders.count - 1 && literals[index + 1].isEmpty
      guard isLast else { throw .restNotLast }
    }
    for (index, placeholder) in placeholders.enumerated() where !placeholder.name.isEmpty {
      let isRepeated = placeholders[..<index].contains { $0.name == placeholder.name }
      if isRepeated { throw .repeatedName(placeholder.name) }
    }
  }

  private static func isName(_ name: ArraySlice<UInt8>) -> Bool {
    guard let first = name.first else { return true }
    let isPlain = name.allSatisfy {
      ByteSet.lettersAndDigits.contains($0) || $0 == UInt8(ascii: "-") || $0 == UInt8(ascii: "_")
    }
    return isPlain && ByteSet.letters.contains(first)
  }
}
