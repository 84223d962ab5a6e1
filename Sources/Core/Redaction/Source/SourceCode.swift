import Basics

/// The strings and comments of source code, and the secrets in them.
///
/// Identifiers and syntax are never secret: whoever repairs the code has to read them.
struct SourceCode: Sendable {
  /// The text of strings and comments, in order.
  var texts: [Range<Int>] = []
  /// In order and without overlap.
  var secrets: [SecretSpan] = []

  /// Whether a range is inside one string or comment.
  func isText(_ range: Range<Int>) -> Bool {
    let index = texts.insertionIndex { text in text.upperBound <= range.lowerBound }
    return index < texts.count && range.clamped(to: texts[index]) == range
  }

  /// What is known of a part of the code, with positions from the start of that part.
  func part(_ range: Range<Int>) -> SourceCode {
    func relative(_ other: Range<Int>) -> Range<Int> {
      let inside = other.clamped(to: range)
      return (inside.lowerBound - range.lowerBound)..<(inside.upperBound - range.lowerBound)
    }
    let firstText = texts.insertionIndex { text in text.upperBound <= range.lowerBound }
    let firstSecret = secrets.insertionIndex { span in span.range.upperBound <= range.lowerBound }
    let spans = secrets[firstSecret...].prefix { span in span.range.overlaps(range) }
    return SourceCode(
      texts: texts[firstText...].prefix(while: range.overlaps).map(relative),
      secrets: spans.map { span in SecretSpan(range: relative(span.range), kind: span.kind) })
  }
}

extension SourceCode {
  init(_ bytes: [UInt8], language: SourceLanguage) {
    let tokens = Array(SourceLexer(bytes, language: language))
    var found = StatementReader.secrets(among: tokens, of: bytes)
    for token in tokens where token.kind == .string || token.kind == .comment {
      texts += token.literalParts
      found += Self.secrets(inText: token, of: bytes)
      found += token.literalParts.flatMap { part in SecretValues.keys(in: bytes[part]) }
      for code in token.kind == .comment ? [token.range] : token.interpolations {
        found += Self.secrets(inNestedCode: bytes[code])
      }
    }
    // This also covers text that the lexer takes for code, such as markup and unusual quotes.
    found += SecretScanner.spans(in: bytes).filter { span in
      isText(span.range)
        ? SecretUse(kind: span.kind).uncertain.hides(bytes[span.range])
        : Self.cannotBeCode(span, in: bytes)
    }
    secrets = SecretSpan.merged(found)
  }

  /// The secrets that a string or comment shows by itself, such as the password in a URL.
  private static func secrets(inText token: SourceToken, of bytes: [UInt8]) -> [SecretSpan] {
    let start = token.range.lowerBound
    var masked = Array(bytes[token.range])
    for index in token.interpolations.joined() { masked[index - start] = UInt8(ascii: "*") }
    let literal = SourceCode(texts: token.literalParts)
    return SecretScanner.spans(in: masked).flatMap { inner -> [SecretSpan] in
      let span = inner.moved(by: start)
      let parts = literal.part(span.range).texts.map { part in
        SecretSpan(range: part, kind: span.kind).moved(by: span.range.lowerBound)
      }
      return parts.filter { part in
        let value = bytes[part.range]
        let isWhole = part.range == span.range
        return (isWhole ? value.contains(where: \.isAlphanumeric) : SecretValues.looksRandom(value))
          && !(token.kind == .comment && isCall(value))
      }
    }
  }

  /// The secret literals of code that is commented out or interpolated.
  private static func secrets(inNestedCode code: ArraySlice<UInt8>) -> [SecretSpan] {
    guard code.contains(where: \.isQuote) else { return [] }
    let bytes = Array(code)
    let tokens = Array(SourceLexer(bytes, language: SourceLanguage(lineComments: [])))
    return StatementReader.secrets(among: tokens, of: bytes).map { span in
      span.moved(by: code.startIndex)
    }
  }

  private static func isCall(_ value: ArraySlice<UInt8>) -> Bool {
    let rest = value.drop { byte in byte.isLetter || byte.isOne(of: "_. ") }
    return rest.first == UInt8(ascii: "(") && !SecretValues.isStrong(value)
  }

  private static func cannotBeCode(_ span: SecretSpan, in bytes: [UInt8]) -> Bool {
    let value = bytes[span.range]
    if value.starts(with: "-----BEGIN".utf8) { return true }
    if [.personal, .oneTimeCode, .card].contains(span.kind), value.allSatisfy(\.isDigit) {
      return true
    }
    guard !value.contains(where: { byte in byte.isQuote || byte.isOne(of: "([{<$ ") }) else {
      return false
    }
    let isInURL = bytes.has(":", at: value.startIndex - 1) && bytes.has("@", at: value.endIndex)
    return isInURL || SecretValues.isStrong(value) && !ReadableText.isIdentifier(value)
  }
}
