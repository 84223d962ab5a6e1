import Basics

/// A copy of a file in which a filler stands for all that refers to a value and is none itself.
///
/// Those are variables, the expressions of templates, format directives and placeholders.
enum MaskedText {
  static let filler: UInt8 = 1

  private static let maxReferenceBytes = 200

  /// With `hasPlainVariables`, a variable may be in lower case and lack braces: `$host`.
  static func masking(_ bytes: [UInt8], hasPlainVariables: Bool) -> [UInt8] {
    var (masked, index) = (bytes, 0)
    while index < bytes.count {
      let end = endOfReference(at: index, in: bytes, hasPlainVariables)
      for position in index..<end { masked[position] = filler }
      // What is left of `${NAME:-default}` is the default.
      if end > index + 2, bytes[index] == UInt8(ascii: "$"), bytes[end - 1].isOne(of: "-=:"),
        let brace = bytes[end...].prefix(maxReferenceBytes).firstIndex(of: UInt8(ascii: "}"))
      {
        masked[brace] = filler
      }
      index = max(end, index + 1)
    }
    return masked
  }

  private static func endOfReference(at start: Int, in bytes: [UInt8], _ isPlain: Bool) -> Int {
    func end(of closing: StaticString) -> Int {
      let line = bytes[start...].prefix(maxReferenceBytes).prefix { byte in byte != 0x0a }
      // A quoted default is judged like any other value.
      let code = line.prefix { byte in !byte.isQuote }
      let found = code.indices.first { index in bytes.has(closing, at: index) }
      return found.map { index in index + closing.utf8CodeUnitCount } ?? start
    }
    switch bytes[start] {
    case UInt8(ascii: "$"): return endOfVariable(at: start, in: bytes, isPlain)
    case UInt8(ascii: "{") where bytes.has("{{", at: start): return end(of: "}}")
    case UInt8(ascii: "{") where bytes.has("{%", at: start): return end(of: "%}")
    case UInt8(ascii: "%") where bytes.has("%(", at: start): return end(of: ")s")
    case UInt8(ascii: "%"):
      return bytes.at(start + 1).isLetter && !bytes.at(start + 2).isLetter ? start + 2 : start
    case UInt8(ascii: "<"):
      let name = bytes.run(from: start + 1, limit: 40, while: \.isTokenByte)
      let kind = bytes[(start + 1)..<name].trimming { byte in !byte.isLower }
      // `<password>` is also a tag of XML.
      let isPlaceholder =
        bytes.has(">", at: name) && SecretKind(rawValue: kind.lowercased) != nil
        && (bytes[name - 1].isDigit
          || !bytes[name...].prefix(maxReferenceBytes).contains("</".utf8))
      return isPlaceholder ? name + 1 : start
    default: return start
    }
  }

  private static func endOfVariable(at start: Int, in bytes: [UInt8], _ isPlain: Bool) -> Int {
    guard bytes.has("{", at: start + 1) else {
      let end = bytes.endOfWord(from: start + 1, with: "_")
      let isVariable =
        isPlain && !bytes.at(start - 1).isAlphanumeric
        || !bytes[start..<end].contains(where: \.isLower)
      return isVariable && end > start + 1 ? end : start
    }
    let end = bytes.run(from: start + 2, limit: maxReferenceBytes) { byte in
      byte.isAlphanumeric || byte.isOne(of: "_.#@*[]%/")
    }
    if bytes.has("}", at: end) { return end + 1 }
    return bytes.run(from: end, limit: 2) { byte in byte.isOne(of: ":-=") }
  }
}
