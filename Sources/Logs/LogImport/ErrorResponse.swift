import LogStream

/// Reads an API's response in indented JSON as one error line for each of its messages.
struct ErrorResponse: LineRewriter, Equatable, Sendable {
  /// The messages, by their 1-based line.
  private var messages: [Int: String] = [:]

  private static let errorKeys: Set<String> = ["error", "errors"]
  private static let messageKeys: Set<String> = ["message", "msg", "reason", "detail", "error"]

  /// Nil unless the whole text is one object that has errors with a message.
  init?(_ text: ByteText) {
    guard let whole = JSONText.value(text, from: text.byteOrderMarkLength),
      text.byte(whole.lowerBound) == UInt8(ascii: "{"),
      text.dropping(whole.upperBound).string.allSatisfy(\.isWhitespace)
    else { return nil }
    var (lineStart, lineNumber) = (0, 1)
    // A message before this offset belongs to an error.
    var errorsEnd = 0
    while lineStart < whole.upperBound {
      if let (key, value) = Self.member(of: text, at: text.skippingBlanks(from: lineStart)) {
        let unquoted = value.dropFirst().dropLast()
        let isText = text.byte(value.lowerBound) == UInt8(ascii: "\"") && !unquoted.isEmpty
        // Beside `"error": "Bad Request"`, the message is a later member of the same object.
        if Self.errorKeys.contains(key) {
          errorsEnd = max(errorsEnd, isText ? whole.upperBound : value.upperBound)
        }
        if isText, lineStart < errorsEnd, Self.messageKeys.contains(key) {
          messages[lineNumber] = JSONText.unescaped(text[unquoted])
        }
      }
      lineStart = text.lineEnd(from: lineStart) + 1
      lineNumber += 1
    }
    if messages.isEmpty { return nil }
  }

  private static func member(of text: ByteText, at start: Int) -> (String, Range<Int>)? {
    guard text.byte(start) == UInt8(ascii: "\""), let key = JSONText.value(text, from: start)
    else { return nil }
    let colon = text.skippingBlanks(from: key.upperBound)
    guard text.byte(colon) == UInt8(ascii: ":") else { return nil }
    return JSONText.value(text, from: colon + 1).map {
      (text[key.dropFirst().dropLast()].string, $0)
    }
  }

  mutating func take(_ line: ByteText, _ number: Int, to output: RewrittenLines) {
    guard let message = messages[number] else { return }
    for part in "ERROR: \(message)".split(whereSeparator: \.isNewline) {
      Array(part.utf8).withUnsafeBytes { output.add(ByteText($0), from: number) }
    }
  }
}
