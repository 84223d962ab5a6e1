import Basics

/// Reads a JSON text in one pass over its bytes.
///
/// It accepts the same texts as Foundation's decoder, which needs many seconds for the responses of
/// a large cluster.
struct JSONReader {
  private struct SyntaxError: Error {}

  /// The maximum nesting, which bounds the recursion.
  private static let maxDepth = 512

  private let bytes: UnsafeBufferPointer<UInt8>
  private var position = 0
  /// A stack of the items of all open containers, so that each container is allocated once.
  private var members: [(String, JSONValue)] = []
  private var elements: [JSONValue] = []
  /// The names of members that are validated and dropped.
  private let leftOut: Set<String>
  /// Whether values are built, or only validated.
  private var isKept: Bool

  /// Parses a whole text; nil if it is invalid.
  ///
  /// Without `isKept` the result is a placeholder.
  static func value(
    of bytes: UnsafeBufferPointer<UInt8>, leavingOut names: Set<String> = [], isKept: Bool = true
  ) -> JSONValue? {
    var reader = JSONReader(bytes: bytes, leftOut: names, isKept: isKept)
    guard let value = try? reader.value(depth: 0) else { return nil }
    reader.skipBlanks()
    return reader.position == bytes.count ? value : nil
  }

  private mutating func value(depth: Int) throws(SyntaxError) -> JSONValue {
    skipBlanks()
    switch next {
    case UInt8(ascii: "{"): return try object(depth + 1)
    case UInt8(ascii: "["): return try array(depth + 1)
    case UInt8(ascii: "\""): return .string(try string())
    case UInt8(ascii: "t"): return try literal("true", .bool(true))
    case UInt8(ascii: "f"): return try literal("false", .bool(false))
    case UInt8(ascii: "n"): return try literal("null", .null)
    default: return .number(try number())
    }
  }

  // MARK: Bytes

  /// The next byte; 0, which no JSON has outside of strings, at the end.
  private var next: UInt8 { position < bytes.count ? bytes[position] : 0 }

  private mutating func skipBlanks() {
    while next == 0x20 || next == 0x0A || next == 0x0D || next == 0x09 { position += 1 }
  }

  /// Skips blanks, and returns whether this byte is next.
  private mutating func isNext(_ byte: UInt8) -> Bool {
    skipBlanks()
    return next == byte
  }

  /// Skips blanks, and consumes this byte if it is next.
  private mutating func consume(_ byte: UInt8) -> Bool {
    guard isNext(byte) else { return false }
    position += 1
    return true
  }

  private mutating func literal(_ literal: StaticString, _ value: JSONValue) throws(SyntaxError)
    -> JSONValue
  {
    let end = position + literal.utf8CodeUnitCount
    guard end <= bytes.count,
      literal.withUTF8Buffer({ bytes[position..<end].elementsEqual($0) })
    else { throw SyntaxError() }
    position = end
    return value
  }

  // MARK: Objects and arrays

  private mutating func object(_ depth: Int) throws(SyntaxError) -> JSONValue {
    guard depth <= Self.maxDepth else { throw SyntaxError() }
    position += 1
    let first = members.count
    if !consume(UInt8(ascii: "}")) {
      repeat {
        skipBlanks()
        guard next == UInt8(ascii: "\"") else { throw SyntaxError() }
        let name = try string()
        guard consume(UInt8(ascii: ":")) else { throw SyntaxError() }
        if isKept, !leftOut.contains(name) {
          let value = try value(depth: depth)
          members.append((name, value))
        } else {
          let wasKept = isKept
          isKept = false
          _ = try value(depth: depth)
          isKept = wasKept
        }
      } while consume(UInt8(ascii: ",")) && !isNext(UInt8(ascii: "}"))
      guard consume(UInt8(ascii: "}")) else { throw SyntaxError() }
    }
    guard isKept else { return .null }
    let object = Dictionary(members[first...]) { earlier, _ in earlier }
    members.removeSubrange(first...)
    return .object(object)
  }

  private mutating func array(_ depth: Int) throws(SyntaxError) -> JSONValue {
    guard depth <= Self.maxDepth else { throw SyntaxError() }
    position += 1
    let first = elements.count
    if !consume(UInt8(ascii: "]")) {
      repeat {
        let value = try value(depth: depth)
        if isKept { elements.append(value) }
      } while consume(UInt8(ascii: ",")) && !isNext(UInt8(ascii: "]"))
      guard consume(UInt8(ascii: "]")) else { throw SyntaxError() }
    }
    guard isKept else { return .null }
    let array = Array(elements[first...])
    elements.removeSubrange(first...)
    return .array(array)
  }

  // MARK: Numbers

  private mutating func number() throws(SyntaxError) -> Double {
    let start = position
    if next == UInt8(ascii: "-") { position += 1 }
    let digitsStart = position
    let digits = skipDigits()
    guard digits > 0, digits == 1 || bytes[digitsStart] != UInt8(ascii: "0") else {
      throw SyntaxError()
    }
    if next != UInt8(ascii: "."), next | 0x20 != UInt8(ascii: "e"), digits <= 15 {
      let magnitude = bytes[digitsStart..<position].reduce(0) { $0 * 10 + Int($1 & 0x0F) }
      return digitsStart > start ? -Double(magnitude) : Double(magnitude)
    }
    if next == UInt8(ascii: ".") {
      position += 1
      guard skipDigits() > 0 else { throw SyntaxError() }
    }
    if next | 0x20 == UInt8(ascii: "e") {
      position += 1
      if next == UInt8(ascii: "+") || next == UInt8(ascii: "-") { position += 1 }
      guard skipDigits() > 0 else { throw SyntaxError() }
    }
    guard let number = Double(String(decoding: bytes[start..<position], as: UTF8.self)),
      number.isFinite
    else { throw SyntaxError() }
    return number
  }

  private mutating func skipDigits() -> Int {
    let start = position
    while (0x30...0x39).contains(next) { position += 1 }
    return position - start
  }

  // MARK: Strings

  private mutating func string() throws(SyntaxError) -> String {
    position += 1
    let start = position
    while position < bytes.count, bytes[position] != UInt8(ascii: "\""), bytes[position] >= 0x20,
      bytes[position] != UInt8(ascii: "\\")
    { position += 1 }
    guard next == UInt8(ascii: "\"") else { return try escaped(from: start) }
    position += 1
    let text = bytes[start..<(position - 1)]
    if !isKept, text.allSatisfy({ $0 < 0x80 }) { return "" }
    return try Self.text(text)
  }

  /// Reads the rest of a string from its first escape.
  private mutating func escaped(from start: Int) throws(SyntaxError) -> String {
    var text = Array(bytes[start..<position])
    while next != UInt8(ascii: "\"") {
      guard next >= 0x20 else { throw SyntaxError() }
      let byte = bytes[position]
      position += 1
      if byte == UInt8(ascii: "\\") {
        text += try escape()
      } else {
        text.append(byte)
      }
    }
    position += 1
    return try Self.text(text)
  }

  private static func text(_ bytes: some Collection<UInt8>) throws(SyntaxError) -> String {
    // Most texts are ASCII, and need no validation.
    if bytes.allSatisfy({ $0 < 0x80 }) { return String(decoding: bytes, as: UTF8.self) }
    guard let text = String(validating: bytes, as: UTF8.self) else { throw SyntaxError() }
    return text
  }

  private mutating func escape() throws(SyntaxError) -> [UInt8] {
    let letter = next
    position += 1
    switch letter {
    case UInt8(ascii: "\""), UInt8(ascii: "\\"), UInt8(ascii: "/"): return [letter]
    case UInt8(ascii: "b"): return [0x08]
    case UInt8(ascii: "f"): return [0x0C]
    case UInt8(ascii: "n"): return [0x0A]
    case UInt8(ascii: "r"): return [0x0D]
    case UInt8(ascii: "t"): return [0x09]
    case UInt8(ascii: "u"): break
    default: throw SyntaxError()
    }
    var code = try hexadecimal()
    if (0xD800..<0xDC00).contains(code), next == UInt8(ascii: "\\") {
      position += 1
      guard next == UInt8(ascii: "u") else { throw SyntaxError() }
      position += 1
      let low = try hexadecimal()
      guard (0xDC00..<0xE000).contains(low) else { throw SyntaxError() }
      code = 0x10000 + (code - 0xD800) << 10 + (low - 0xDC00)
    }
    guard let scalar = Unicode.Scalar(code) else { throw SyntaxError() }
    return Array(UTF8.encode(scalar) ?? UTF8.encodedReplacementCharacter)
  }

  private mutating func hexadecimal() throws(SyntaxError) -> UInt32 {
    var code: UInt32 = 0
    for _ in 0..<4 {
      guard let digit = next.hexValue else { throw SyntaxError() }
      code = code << 4 | digit
      position += 1
    }
    return code
  }
}

/// Reads values with their positions, for ``JSONDocument``.
extension JSONReader {
  /// Parses a sequence of values; nil if one is invalid.
  static func nodes(of bytes: UnsafeBufferPointer<UInt8>) -> [JSONDocument.Node]? {
    var reader = JSONReader(bytes: bytes, leftOut: [], isKept: false)
    if bytes.starts(with: [0xEF, 0xBB, 0xBF]) { reader.position = 3 }
    var nodes: [JSONDocument.Node] = []
    reader.skipBlanks()
    while reader.position < bytes.count {
      guard let node = try? reader.node(depth: 0) else { return nil }
      nodes.append(node)
      reader.skipBlanks()
    }
    return nodes
  }

  private mutating func node(depth: Int) throws(SyntaxError) -> JSONDocument.Node {
    guard depth <= Self.maxDepth else { throw SyntaxError() }
    skipBlanks()
    let start = position
    let content: JSONDocument.Node.Content
    switch next {
    case UInt8(ascii: "\""): return try stringNode()
    case UInt8(ascii: "{"): content = .object(try memberNodes(depth + 1))
    case UInt8(ascii: "["): content = .array(try itemNodes(depth + 1))
    default:
      if case .number = try value(depth: depth) { content = .number } else { content = .literal }
    }
    return JSONDocument.Node(content: content, range: start..<position)
  }

  private mutating func memberNodes(_ depth: Int) throws(SyntaxError)
    -> [(key: JSONDocument.Node, value: JSONDocument.Node)]
  {
    position += 1
    var members: [(key: JSONDocument.Node, value: JSONDocument.Node)] = []
    while isNext(UInt8(ascii: "\"")) {
      let key = try stringNode()
      guard consume(UInt8(ascii: ":")) else { throw SyntaxError() }
      members.append((key, try node(depth: depth)))
      guard consume(UInt8(ascii: ",")) else { break }
    }
    guard consume(UInt8(ascii: "}")) else { throw SyntaxError() }
    return members
  }

  private mutating func itemNodes(_ depth: Int) throws(SyntaxError) -> [JSONDocument.Node] {
    position += 1
    var items: [JSONDocument.Node] = []
    while !isNext(UInt8(ascii: "]")) {
      items.append(try node(depth: depth))
      guard consume(UInt8(ascii: ",")) else { break }
    }
    guard consume(UInt8(ascii: "]")) else { throw SyntaxError() }
    return items
  }

  private mutating func stringNode() throws(SyntaxError) -> JSONDocument.Node {
    let start = position
    position += 1
    var text: [UInt8] = []
    var escapeEnds: [(text: Int, source: Int)] = []
    while next != UInt8(ascii: "\"") {
      let byte = next
      guard byte >= 0x20 else { throw SyntaxError() }
      position += 1
      if byte == UInt8(ascii: "\\") {
        text += try escape()
        escapeEnds.append((text.count, position))
      } else {
        text.append(byte)
      }
    }
    position += 1
    return JSONDocument.Node(
      content: .string(text), range: start..<position, escapeEnds: escapeEnds)
  }
}
