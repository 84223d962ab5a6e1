import Basics

/// Secrets in prose and XML: `Password for user admin: …`, `<password>…</password>`.
extension SecretScanner {
  private static let maxSentenceLength = 160  // bytes

  /// The secret in a sentence about a password or token, or on the line after it:
  /// `Admin password has been set to Pepper47PSXY`.
  ///
  /// Only a random-looking value counts: `password authentication` is none.
  func sentence(at start: Int) -> SecretSpan? {
    guard let (word, kind) = Self.sentenceWords.first(where: { bytes.has($0.0, at: start) })
    else { return nil }
    let end = start + word.utf8CodeUnitCount
    guard bytes.at(end).isOne(of: " :") else { return nil }
    if let next = self.word(after: end), isStrong(next) { return shaped(next, kind) }
    let line = bytes.run(from: end, limit: Self.maxSentenceLength) { $0 != 0x0a }
    for first in end..<line where bytes.at(first - 1) == 0x20 {
      guard bytes.has(oneOf: [": ", " to ", " is ", "= ", " / "], before: first),
        !bytes.has(oneOf: Self.identifiers, before: first), !opensSetting(at: first)
      else { continue }
      let value = string(at: first)?.content ?? first..<wordEnd(from: first)
      let isLast = bytes.at(value.upperBound).isLineEnd
      let isAssigned =
        first == end + 4 && SecretValues.looksRandom(bytes[value])
        && bytes[value].contains(where: \.isDigit) && bytes[value].allSatisfy(\.isAlphanumeric)
      // Inside a sentence an id in lower case is more likely than a secret.
      if isStrong(value) && (isLast || bytes[value].contains(where: \.isUpper))
        || isLast && kind == .password && (isAssigned || SecretValues.isScrambled(bytes[value]))
      {
        return shaped(value, kind)
      }
    }
    let last = bytes.run(before: line, limit: line - end, while: \.isSpace)
    guard bytes.at(line).isLineEnd, last > end, bytes.has(":", at: last - 1) else { return nil }
    return nextLine(after: line).map { SecretSpan(range: $0, kind: kind) }
  }

  /// The words that begin such a sentence.
  static let sentenceWords: [(StaticString, SecretKind)] = [
    ("password", .password), ("passphrase", .password), ("token", .token), ("api key", .apiKey),
    ("secret", .secret), ("credentials", .secret), ("access key", .apiKey),
    ("unseal key", .secret), ("recovery key", .secret), ("license key", .apiKey),
  ]

  /// Labels that mark the next value as an identifier: `for request: a1B2…`.
  private static let identifiers: [StaticString] = [
    " id: ", " file: ", " user: ", " path: ", " host: ", " request: ", " trace: ",
  ]

  /// The next word, over `is` and `:`, without its quotes.
  private func word(after end: Int) -> Range<Int>? {
    var start = bytes.run(from: end, limit: 3) { $0.isOne(of: " :") }
    if bytes.has("is ", at: start) { start += 3 }
    if let text = string(at: start) { return text.isClosed ? text.content : nil }
    return opensSetting(at: start, separators: "=") ? nil : start..<wordEnd(from: start)
  }

  private func isStrong(_ range: Range<Int>) -> Bool {
    SecretValues.isStrong(bytes[range]) && meaningful(range) != nil
  }

  /// A random-looking word alone on one of the next lines, ignoring the engine's prefixes.
  ///
  /// Jenkins prints one after `Please use the following password to proceed to installation:`.
  private func nextLine(after end: Int) -> Range<Int>? {
    var start = end
    for _ in 0..<3 where start < bytes.count {
      let next = start + 1
      start = bytes.run(from: next, limit: 256) { $0 != 0x0a }
      let words = bytes[next..<start].split(whereSeparator: \.isSpace)
      guard let last = words.last else { continue }
      let isAlone = words.dropLast().allSatisfy { word in
        word.count == 1 || word.last == UInt8(ascii: "|") || word.first.map(\.isDigit) == true
          || word.last == UInt8(ascii: "1")
      }
      return words.count <= 3 && isAlone && isStrong(last.indices) ? last.indices : nil
    }
    return nil
  }

  /// The text of an XML element whose name, first attribute or sibling marks a secret:
  /// `<key>Password</key><string>otter</string>`.
  func element(at close: Int) -> SecretSpan? {
    let isData = bytes.has("<![CDATA[", at: close + 1)
    let first = close + (isData ? 10 : 1)
    let end = bytes.run(from: first, limit: 512) { !$0.isOne(of: isData ? "]\n" : "<\n") }
    guard end > first, bytes.has(isData ? "]]>" : "</", at: end) else { return nil }
    let open = bytes.run(before: close, limit: 200) { $0 != UInt8(ascii: "<") } - 1
    guard bytes.has("<", at: open) else { return nil }
    let start = bytes[open..<close].firstIndex(of: UInt8(ascii: "\"")) ?? open
    let stop = bytes.run(from: start + 1, limit: 64, while: \.isNameByte)
    var name = bytes[(start + 1)..<stop]
    if name.elementsEqual("value".utf8) || name.elementsEqual("string".utf8) {
      name = textOfElement(before: open)
    }
    guard let kind = SecretNames.kind(of: name) else { return nil }
    return SecretValues.isPath(bytes[first..<end]) ? nil : span(first..<end, kind)
  }

  /// The name in `<name>…</name>` or `<key>…</key>` before the `<` of the element with its value.
  private func textOfElement(before open: Int) -> ArraySlice<UInt8> {
    let end = bytes.run(before: open, limit: 64, while: \.isSpace)
    guard bytes.has(oneOf: ["</name>", "</key>"], before: end) else { return [] }
    let close = bytes.run(before: end, limit: 8) { $0 != UInt8(ascii: "<") } - 1
    return bytes[bytes.run(before: close, limit: Self.maxNameLength, while: \.isNameByte)..<close]
  }

  /// The token of a Telegram bot, which is its number, a colon and 35 characters: `1234567890:AA…`.
  func bot(at start: Int) -> SecretSpan? {
    let mark = bytes.run(from: start, limit: 12) { $0.isDigit }
    guard (8...10).contains(mark - start), bytes.has(":", at: mark) else { return nil }
    let end = bytes.run(from: mark + 1, limit: 40) { $0.isTokenByte }
    guard end - mark == 36, bytes.has("AA", at: mark + 1) else { return nil }
    return SecretSpan(range: start..<end, kind: .token)
  }
}
