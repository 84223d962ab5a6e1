import Basics

/// Finds the parts of a literal that are not known to be harmless.
struct LiteralJudge {
  /// The masked text of the file.
  let bytes: [UInt8]
  let known: KnownWords
  /// Whether the literals are words of a command inside of another literal.
  var isNested = false

  var lists: HarmlessWords { known.lists }

  /// So short a word could be guessed, and is mostly the choice of a setting.
  private static let maxPlainWordBytes = 4
  private static let statements: Set<String> = [
    "select", "insert", "update", "delete", "create", "alter", "drop", "with", "grant", "truncate",
  ]
  private static let clauses: Set<String> = [
    "from", "into", "set", "table", "index", "database", "user", "role", "extension", "on",
  ]

  func unknownParts(of literal: Literal) -> [Range<Int>] {
    let value = bytes[literal.range].trimming(while: \.isSpace)
    guard value.count > 2 else { return [] }
    if literal.role == .comment { return unknownParts(ofComment: value) }
    if let parts = unknownParts(ofURL: value, isLogin: literal.role == .login) { return parts }
    if isCredential(literal) { return isConstant(value) ? [] : [value.indices] }
    if value.count <= Self.maxPlainWordBytes, value.allSatisfy(\.isLetter) { return [] }
    if isName(value, literal) || known.isHarmless(value) {
      return SecretValues.keys(in: value).map(\.range)
    }
    if isSQL(value) { return unknownParts(ofSQL: value) }
    let lines = value.split(separator: 0x0a)
    if lines.count > 1 { return lines.flatMap(unknownParts(ofComment:)) }
    if isSentence(value, isMessage: literal.role == .message) {
      return unknownParts(ofProse: value)
    }
    return unknownParts(ofCommand: value) ?? [value.indices]
  }

  /// Whether its position says that it may open something, so that its look says nothing.
  func isCredential(_ literal: Literal) -> Bool {
    guard literal.role != .key else { return false }
    let key = SecretNames.words(of: literal.key)
    return literal.role == .login || key.last?.hasSuffix("community") == true
      || lists.accountSections.contains(SecretNames.words(of: literal.section).last ?? "")
        && !key.allSatisfy(lists.technical.contains)
  }

  /// Whether a key is that of a section whose keys are the secrets, as in a map of tokens to users.
  func mayBeSecretKey(_ literal: Literal) -> Bool {
    lists.secretSections.contains(SecretNames.words(of: literal.section).last ?? "")
  }

  private func isConstant(_ value: ArraySlice<UInt8>) -> Bool {
    lists.constants.contains(value.lowercased)
  }

  private func isName(_ value: ArraySlice<UInt8>, _ literal: Literal) -> Bool {
    if literal.role == .key {
      return !isNested && !mayBeSecretKey(literal) && !value.contains(where: \.isSpace)
    }
    if literal.role == .name { return !value.contains(where: \.isSpace) }
    let key = SecretNames.words(of: literal.key)
    guard let last = key.last, !key.dropLast().contains(where: lists.isCue) else { return false }
    let names = [last, String(last.trimmingSuffix("s")), key.suffix(2).joined(separator: "_")]
    // `user:password` has the form of an image with its tag.
    let isUser = last.hasPrefix("user")
    return last != "users" && names.contains(where: lists.naming.contains)
      && value.allSatisfy { byte in
        byte.isNameByte || byte == MaskedText.filler || !isUser && byte.isOne(of: ":/,*@")
          || byte.isBlank && key.contains("class")
      }
  }

  // MARK: URLs, SQL and commands

  /// A URL shows its server, and outside of a login also its user and path; nil for other values.
  func unknownParts(ofURL value: ArraySlice<UInt8>, isLogin: Bool = false) -> [Range<Int>]? {
    guard let mark = value.firstRange(of: "://".utf8), !value.contains(where: \.isSpace),
      value[..<mark.lowerBound].allSatisfy({
        $0.isNameByte || $0 == MaskedText.filler || $0.isOne(of: "+:")
      })
    else { return nil }
    let rest = value[mark.upperBound...]
    let sign = rest.prefix { byte in byte != UInt8(ascii: "?") }.lastIndex(of: UInt8(ascii: "@"))
    let account = sign.map { index in rest[..<index] } ?? rest.prefix(0)
    let path = rest[account.endIndex...].drop { byte in !byte.isOne(of: "/?;#") }
    let query = path.drop { byte in !byte.isOne(of: "?;#") }
    var parts = SecretValues.keys(in: path).map(\.range)
    // The path of a web hook is its credential.
    if value[..<query.startIndex].contains("hook".utf8) {
      parts += path[..<query.startIndex].split(separator: UInt8(ascii: "/"))
        .filter { segment in !known.isHarmless(segment) }.map(\.indices)
    }
    if let colon = account.firstIndex(of: UInt8(ascii: ":")) {
      parts.append(account[(colon + 1)...].indices)
    } else if isLogin || !known.isHarmless(account) {
      parts.append(account.indices)
    }
    for pair in query.split(whereSeparator: { byte in byte.isOne(of: "?;#&") }) {
      let name = pair.firstIndex(of: UInt8(ascii: "=")).map { sign in pair[...sign] } ?? []
      let literal = Literal(
        range: pair.dropFirst(name.count).indices, role: .value, key: name.dropLast())
      let text = bytes[literal.range]
      if !isName(text, literal), !known.isHarmless(text) { parts.append(literal.range) }
    }
    return parts
  }

  private func isSQL(_ value: ArraySlice<UInt8>) -> Bool {
    let words = KnownWords.words(of: value).lazy.map(\.lowercased)
    return Self.statements.contains(words.first ?? "") && value.contains(where: \.isSpace)
      && words.dropFirst().contains(where: Self.clauses.contains)
  }

  /// Values have quotes, except for Oracle's password after `IDENTIFIED BY`.
  private func unknownParts(ofSQL statement: ArraySlice<UInt8>) -> [Range<Int>] {
    let words = statement.split { byte in byte.isSpace || byte.isOne(of: ";") }
    let passwords = zip(words, words.dropFirst(2)).filter { first, third in
      first.lowercased == "identified" && third.first?.isLetter == true
    }
    return unknownParts(ofQuotesIn: statement, quotes: "'") + passwords.map(\.1.indices)
  }

  /// Judges what stands between quotes in a longer text; an apostrophe opens no quote.
  func unknownParts(ofQuotesIn text: ArraySlice<UInt8>, quotes: StaticString) -> [Range<Int>] {
    var (rest, parts): (ArraySlice<UInt8>, [Range<Int>]) = (text, [])
    while let opening = rest.firstIndex(where: { byte in byte.isOne(of: quotes) }) {
      rest = rest[(opening + 1)...]
      guard !bytes.at(opening - 1).isAlphanumeric || bytes[opening] == UInt8(ascii: "\""),
        let closing = rest.firstIndex(of: bytes[opening])
      else { continue }
      let value = rest[..<closing]
      let isHarmless = known.isHarmless(value) || isSentence(value, isMessage: false)
      parts += unknownParts(ofURL: value) ?? (isHarmless ? [] : [value.indices])
      rest = rest[(closing + 1)...]
    }
    return parts
  }

  /// Judges a command line or a list of `name=value` word by word; nil for other values.
  private func unknownParts(ofCommand value: ArraySlice<UInt8>) -> [Range<Int>]? {
    let first = value.prefix { byte in !byte.isSpace && byte != UInt8(ascii: "=") }
    let hasSyntax = ["=", " -", "&&", " /", "://", "</"].contains { mark in
      value.contains(mark.utf8)
    }
    guard !isNested, hasSyntax, known.isHarmless(first) else { return nil }
    var reader = ScriptReader(bytes, lists)
    reader.read(line: value.indices)
    return reader.literals.flatMap(
      LiteralJudge(bytes: bytes, known: known, isNested: true).unknownParts(of:))
  }
}

extension String {
  fileprivate func trimmingSuffix(_ ending: Character) -> Substring {
    last == ending ? dropLast() : self[...]
  }
}
