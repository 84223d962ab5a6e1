/// Reads a JSON text in one pass over its bytes.
///
/// Takes and refuses what Foundation's decoder does: answers of large clusters have tens of
/// megabytes, for which that one needs many seconds.
struct JSONReader {
  /// What stands there is no JSON.
  private struct Refusal: Error {}

  /// Deeper nesting is refused, before the stack is full.
  private static let maxDepth = 512

  private let bytes: UnsafeBufferPointer<UInt8>
  private var position = 0
  /// Members and elements of what is open, the innermost last; so each is stored once, in its size.
  private var members: [(String, JSONValue)] = []
  private var elements: [JSONValue] = []
  /// Members that nobody asks for: what they hold is checked, and nothing of it is made.
  private let leftOut: Set<String>
  /// Whether values are made of what is read now.
  private var isKept: Bool

  private init(_ bytes: UnsafeBufferPointer<UInt8>, leavingOut names: Set<String>, isKept: Bool) {
    self.bytes = bytes
    leftOut = names
    self.isKept = isKept
  }

  /// The value that a whole text is; nil for anything that is no JSON.
  ///
  /// Where it is not kept, any value stands for it.
  static func value(
    of bytes: UnsafeBufferPointer<UInt8>, leavingOut names: Set<String> = [], isKept: Bool = true
  ) -> JSONValue? {
    var reader = JSONReader(bytes, leavingOut: names, isKept: isKept)
    guard let value = try? reader.value(depth: 0) else { return nil }
    reader.skipBlanks()
    return reader.position == bytes.count ? value : nil
  }

  private mutating func value(depth: Int) throws(Refusal) -> JSONValue {
    skipBlanks()
    switch next {
    case UInt8(ascii: "{"): return try object(depth + 1)
    case UInt8(ascii: "["): return try array(depth + 1)
    case UInt8(ascii: "\""): return .string(try string())
    case UInt8(ascii: "t"): return try word("true", .bool(true))
    case UInt8(ascii: "f"): return try word("false", .bool(false))
    case UInt8(ascii: "n"): return try word("null", .null)
    default: return .number(try number())
    }
  }

  // MARK: Bytes

  /// The next byte; 0, which no JSON has outside of strings, at the end.
  private var next: UInt8 { position < bytes.count ? bytes[position] : 0 }

  private mutating func skipBlanks() {
    while next == 0x20 || next == 0x0A || next == 0x0D || next == 0x09 { position += 1 }
  }

  /// Whether a byte follows behind blanks: a comma before the closing bracket is taken, too.
  private mutating func isNext(_ byte: UInt8) -> Bool {
    skipBlanks()
    return next == byte
  }

  /// Goes over a byte if it is the next one behind blanks.
  private mutating func take(_ byte: UInt8) -> Bool {
    guard isNext(byte) else { return false }
    position += 1
    return true
  }

  private mutating func word(_ word: StaticString, _ value: JSONValue) throws(Refusal) -> JSONValue
  {
    let end = position + word.utf8CodeUnitCount
    guard end <= bytes.count,
      word.withUTF8Buffer({ bytes[position..<end].elementsEqual($0) })
    else { throw Refusal() }
    position = end
    return value
  }

  // MARK: Objects and arrays

  private mutating func object(_ depth: Int) throws(Refusal) -> JSONValue {
    guard depth <= Self.maxDepth else { throw Refusal() }
    position += 1
    let first = members.count
    if !take(UInt8(ascii: "}")) {
      repeat {
        skipBlanks()
        guard next == UInt8(ascii: "\"") else { throw Refusal() }
        let name = try string()
        guard take(UInt8(ascii: ":")) else { throw Refusal() }
        if isKept, !leftOut.contains(name) {
          let value = try value(depth: depth)
          members.append((name, value))
        } else {
          let wasKept = isKept
          isKept = false
          _ = try value(depth: depth)
          isKept = wasKept
        }
      } while take(UInt8(ascii: ",")) && !isNext(UInt8(ascii: "}"))
      guard take(UInt8(ascii: "}")) else { throw Refusal() }
    }
    guard isKept else { return .null }
    let object = Dictionary(members[first...]) { earlier, _ in earlier }
    members.removeSubrange(first...)
    return .object(object)
  }

  private mutating func array(_ depth: Int) throws(Refusal) -> JSONValue {
    guard depth <= Self.maxDepth else { throw Refusal() }
    position += 1
    let first = elements.count
    if !take(UInt8(ascii: "]")) {
      repeat {
        let value = try value(depth: depth)
        if isKept { elements.append(value) }
      } while take(UInt8(ascii: ",")) && !isNext(UInt8(ascii: "]"))
      guard take(UInt8(ascii: "]")) else { throw Refusal() }
    }
    guard isKept else { return .null }
    let array = Array(elements[first...])
    elements.removeSubrange(first...)
    return .array(array)
  }

  // MARK: Numbers

  private mutating func number() throws(Refusal) -> Double {
    let start = position
    if next == UInt8(ascii: "-") { position += 1 }
    let whole = position
    let digits = skipDigits()
    guard digits > 0, digits == 1 || bytes[whole] != UInt8(ascii: "0") else { throw Refusal() }
    if next != UInt8(ascii: "."), next | 0x20 != UInt8(ascii: "e"), digits <= 15 {
      let size = bytes[whole..<position].reduce(0) { $0 * 10 + Int($1 & 0x0F) }
      return whole > start ? -Double(size) : Double(size)
    }
    if next == UInt8(ascii: ".") {
      position += 1
      guard skipDigits() > 0 else { throw Refusal() }
    }
    if next | 0x20 == UInt8(ascii: "e") {
      position += 1
      if next == UInt8(ascii: "+") || next == UInt8(ascii: "-") { position += 1 }
      guard skipDigits() > 0 else { throw Refusal() }
    }
    guard let number = Double(String(decoding: bytes[start..<position], as: UTF8.self)),
      number.isFinite
    else { throw Refusal() }
    return number
  }

  private mutating func skipDigits() -> Int {
    let start = position
    while (0x30...0x39).contains(next) { position += 1 }
    return position - start
  }

  // MARK: Strings

  private mutating func string() throws(Refusal) -> String {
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

  /// A string with escapes, of which the part before the first one was read.
  private mutating func escaped(from start: Int) throws(Refusal) -> String {
    var text = Array(bytes[start..<position])
    while next != UInt8(ascii: "\"") {
      guard next >= 0x20 else { throw Refusal() }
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

  private static func text(_ bytes: some Collection<UInt8>) throws(Refusal) -> String {
    // Most texts are ASCII, and need no validation.
    if bytes.allSatisfy({ $0 < 0x80 }) { return String(decoding: bytes, as: UTF8.self) }
    guard let text = String(validating: bytes, as: UTF8.self) else { throw Refusal() }
    return text
  }

  private mutating func escape() throws(Refusal) -> [UInt8] {
    let mark = next
    position += 1
    switch mark {
    case UInt8(ascii: "\""), UInt8(ascii: "\\"), UInt8(ascii: "/"): return [mark]
    case UInt8(ascii: "b"): return [0x08]
    case UInt8(ascii: "f"): return [0x0C]
    case UInt8(ascii: "n"): return [0x0A]
    case UInt8(ascii: "r"): return [0x0D]
    case UInt8(ascii: "t"): return [0x09]
    case UInt8(ascii: "u"): break
    default: throw Refusal()
    }
    var code = try hexadecimal()
    if (0xD800..<0xDC00).contains(code), next == UInt8(ascii: "\\") {
      position += 1
      guard next == UInt8(ascii: "u") else { throw Refusal() }
      position += 1
      let low = try hexadecimal()
      guard (0xDC00..<0xE000).contains(low) else { throw Refusal() }
      code = 0x10000 + (code - 0xD800) << 10 + (low - 0xDC00)
    }
    guard let scalar = Unicode.Scalar(code) else { throw Refusal() }
    return Array(UTF8.encode(scalar) ?? UTF8.encodedReplacementCharacter)
  }

  private mutating func hexadecimal() throws(Refusal) -> UInt32 {
    var code: UInt32 = 0
    for _ in 0..<4 {
      switch next {
      case 0x30...0x39: code = code << 4 + UInt32(next - 0x30)
      case 0x41...0x46, 0x61...0x66: code = code << 4 + UInt32(next | 0x20 - 0x57)
      default: throw Refusal()
      }
      position += 1
    }
    return code
  }
}
