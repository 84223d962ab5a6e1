import Basics

/// Finds secrets in one text by their names, positions and formats.
///
/// Every lookbehind and lookahead is bounded or skips what it has read, so the time is linear. It
/// uses no regular expressions.
struct SecretScanner {
  let bytes: [UInt8]
  /// Whether the text was decoded from base64; nested base64 is not decoded.
  private let isDecoded: Bool

  private static let minEncodedLength = 16

  private init(_ bytes: [UInt8], isDecoded: Bool = false) {
    self.bytes = bytes
    self.isDecoded = isDecoded
  }

  /// The secrets of a UTF-8 text, in order and without overlap, also behind colours and escapes.
  static func spans(in bytes: [UInt8]) -> [SecretSpan] {
    let view = DecodedView(unambiguousEscapesOf: bytes)
    let scanner = SecretScanner(view?.bytes ?? bytes)
    let named = SecretSpan.merged(scanner.scan() + scanner.scanEscapedLines())
    let spans = named + scanner.scanContexts(outside: named)
    guard let view else { return SecretSpan.merged(spans) }
    return SecretSpan.merged(spans.map { SecretSpan(range: view.written($0.range), kind: $0.kind) })
  }

  /// A secret as it reads without colours and JSON's escapes; nil where it has none.
  static func unescaped(_ secret: [UInt8]) -> [UInt8]? {
    DecodedView(unambiguousEscapesOf: secret)?.bytes
  }

  /// All spans that a rule finds; they may overlap.
  private func scan() -> [SecretSpan] {
    if let span = keyMaterialLine() { return [span] }
    var spans: [SecretSpan] = []
    // A rule may find a secret some words after its marker; the words between are still scanned.
    var ahead: [Range<Int>] = []
    var index = 0
    var encodedUntil = 0
    while index < bytes.count {
      let isWordStart = isWordStart(index)
      var found: [SecretSpan]?
      if isWordStart, index >= encodedUntil, !isDecoded {
        let body = bytes.endOfWord(from: index, with: "_-+/")
        let end = bytes.run(from: body, limit: 2) { $0 == UInt8(ascii: "=") }
        if end - index >= Self.minEncodedLength, let span = encoded(index..<end) { found = [span] }
        encodedUntil = max(end, index + 1)
      }
      let isInWord = bytes[index].isAlphanumeric
      if found == nil, isWordStart || !isInWord { found = secrets(at: index) }
      index += 1
      if found == nil, ahead.isEmpty {
        // No rule begins inside a word.
        if isInWord { index = bytes.endOfWord(from: index, with: "") }
        continue
      }
      for span in found ?? [] where !span.range.isEmpty {
        spans.append(span)
        ahead.append(span.range)
      }
      // From its second byte on: a rule for the first one may know of a longer secret.
      index = ahead.reduce(index) { $1.lowerBound < $0 ? max($0, $1.upperBound) : $0 }
      ahead.removeAll { $0.upperBound <= index }
    }
    return spans + LabelledNumbers.spans(in: bytes)
  }

  /// The secrets that show once the escapes of a line are decoded, such as `\n` before a name.
  private func scanEscapedLines() -> [SecretSpan] {
    guard bytes.next(oneOf: "\\%&", from: 0) < bytes.count else { return [] }
    var spans: [SecretSpan] = []
    for line in bytes.split(separator: 0x0a) where line.contains(where: { $0.isOne(of: "\\%&") }) {
      let text = Array(line)
      guard let view = DecodedView(ambiguousEscapesOf: text) else { continue }
      for span in SecretScanner(view.bytes).scan() {
        // An unescaped quote ends the enclosing string.
        let range = view.written(span.range)
        var end = text[range].firstIndex(of: UInt8(ascii: "\"")) ?? range.upperBound
        while end > range.lowerBound, text[end - 1].isBackslash { end -= 1 }
        guard end > range.lowerBound else { continue }
        let found = SecretSpan(range: range.lowerBound..<end, kind: span.kind)
        spans.append(found.moved(by: line.startIndex))
      }
    }
    return spans
  }

  /// The secrets that the rules for the byte at an index find.
  ///
  /// Most bytes give nil, which unlike an empty array costs nothing to return.
  private func secrets(at index: Int) -> [SecretSpan]? {
    let span: SecretSpan?
    switch bytes[index] {
    case UInt8(ascii: "="): return assignment(at: index) + comparison(endingAt: index)
    case UInt8(ascii: "~"): return comparison(endingAt: index)
    case UInt8(ascii: ":"):
      guard bytes.has("://", at: index) else { return assignment(at: index) }
      return [userInfo(at: index), secretPath(ofURLAt: index)].compactMap { $0 }
    case UInt8(ascii: "("):
      return PhoneNumbers.span(in: bytes, at: index).map { [$0] } ?? loginArguments(at: index)
    case UInt8(ascii: "+"): span = PhoneNumbers.span(in: bytes, at: index)
    case UInt8(ascii: "@"):
      span = dataSource(at: index) ?? EmailAddresses.span(in: bytes, around: index)
    case UInt8(ascii: "/"), UInt8(ascii: "\\"): span = home(at: index) ?? secretPath(at: index)
    case UInt8(ascii: "-"): span = pem(at: index) ?? flag(at: index)
    case UInt8(ascii: "$"), UInt8(ascii: "{"): span = PasswordHashes.span(in: bytes, at: index)
    case UInt8(ascii: ">"): span = element(at: index) ?? accessRule(at: index)
    case UInt8(ascii: "*"):
      span = PasswordHashes.span(in: bytes, at: index) ?? passwordLine(at: index)
    case let byte where byte.isLetter && isWordStart(index): return secrets(atWord: index)
    case let byte where byte.isDigit && isWordStart(index):
      if let phone = PhoneNumbers.span(in: bytes, at: index) { return [phone] }
      // Addresses, times and versions are full of numbers too short for the other rules.
      if !bytes.at(index + 1).isOne(of: "/"),
        (1...3).contains(where: { !bytes.at(index + $0).isTokenByte })
      {
        return passwordLine(at: index).map { [$0] }
      }
      span =
        bot(at: index) ?? SecretTokens.span(in: bytes, at: index) ?? CardNumbers.span(
          in: bytes, at: index)
        ?? passwordLine(at: index)
    default: span = nil
    }
    return span.map { [$0] }
  }

  /// The secrets of the first rule that matches the word at an index.
  private func secrets(atWord index: Int) -> [SecretSpan]? {
    let isListed = Self.listedWords.mayBegin(at: index, of: bytes)
    if isListed, let span = PasswordHashes.span(in: bytes, at: index) { return [span] }
    if let span = BankAccounts.span(in: bytes, at: index) { return [span] }
    if let span = SecretTokens.span(in: bytes, at: index) { return [span] }
    if bytes.has("auth", at: index), case let spans = authCommand(at: index), !spans.isEmpty {
      return spans
    }
    if bytes.has("map", at: index), case let spans = mapKeys(at: index), !spans.isEmpty {
      return spans
    }
    if let span = phrase(at: index) { return [span] }
    if isListed, let span = argument(ofProgramAt: index) { return [span] }
    if let span = directive(at: index) { return [span] }
    if isListed, let span = sentence(at: index) { return [span] }
    return passwordLine(at: index).map { [$0] }
  }

  /// The first words of the rules that would otherwise search a table for each word of a text.
  private static let listedWords = TrigramSet(
    startsOf: PasswordHashes.starts + (ProgramArguments.names + ["echo"]).map { Array($0.utf8) }
      + sentenceWords.map(\.0.bytes))

  func isWordStart(_ index: Int) -> Bool {
    index == 0 || !bytes[index - 1].isAlphanumeric && bytes[index - 1] != UInt8(ascii: "_")
  }

  /// The span of a value, unless it is a mask, a reference or the like.
  func span(_ range: Range<Int>, _ kind: SecretKind) -> SecretSpan? {
    meaningful(range).map { SecretSpan(range: $0, kind: kind) }
  }

  /// The span of a text that is one line of base64, 60 to 80 bytes long.
  ///
  /// Such a line is a row of a private key whose `-----BEGIN` is in another record.
  private func keyMaterialLine() -> SecretSpan? {
    let start = bytes.run(from: 0, while: \.isSpace)
    let body = bytes.run(from: start) { $0.isBase64Byte }
    let end = bytes.run(from: body, limit: 2) { $0 == UInt8(ascii: "=") }
    guard (60...80).contains(end - start), bytes.run(from: end, while: \.isSpace) == bytes.count,
      bytes[start..<end].contains(where: { !$0.isHexDigit }),
      bytes[start..<end].contains(where: \.isUpper),
      bytes[start..<end].contains(where: \.isDigit)
    else { return nil }
    // A path such as `/data/…` is made of the same characters.
    let folder = bytes.run(from: start + 1) { $0.isLower }
    let slash = UInt8(ascii: "/")
    if bytes[start] == slash, folder > start + 3, bytes.at(folder) == slash { return nil }
    return SecretSpan(range: start..<end, kind: .privateKey)
  }

  /// A run of base64 whose decoded text holds a secret.
  ///
  /// `UE9TVEdSRVNfUEFTU1dPUkQ9aHVudGVyMjI=` is `POSTGRES_PASSWORD=hunter22`.
  private func encoded(_ range: Range<Int>) -> SecretSpan? {
    guard Base64.beginsWithASCII(bytes[range]), let text = Base64.decode(bytes[range]),
      text.allSatisfy({ $0 >= 0x20 && $0 < 0x7f || $0.isSpace }),
      let inner = SecretScanner(text, isDecoded: true).scan().first
    else { return nil }
    return SecretSpan(range: range, kind: inner.kind)
  }
}
