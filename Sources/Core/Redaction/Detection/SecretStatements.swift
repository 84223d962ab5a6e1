import Basics

/// Secrets in the statements of databases and protocols: SQL, Redis, SMTP, HTTP and ACME.
extension SecretScanner {
  /// The secret after a fixed phrase that begins at `start`: `requirepass foobared`,
  /// `IDENTIFIED BY 'sql2'`.
  func phrase(at start: Int) -> SecretSpan? {
    switch bytes[start] | 0x20 {
    case UInt8(ascii: "b") where bytes.has("bearer ", at: start):
      return credential(at: start + 7, kind: .token)
    case UInt8(ascii: "b") where bytes.has("basic ", at: start):
      return credential(at: start + 6, kind: .basicAuth)
    case UInt8(ascii: "r") where bytes.has("requirepass", at: start):
      return optionValue(after: start + 11, kind: .password)
    case UInt8(ascii: "m") where bytes.has("masterauth", at: start):
      return optionValue(after: start + 10, kind: .password)
    case UInt8(ascii: "i") where bytes.has("identified ", at: start):
      // Alembic names a migration so: `Can't locate revision identified by '3f9a1c2b7d4e'`.
      if start >= 9, bytes.has("revision ", at: start - 9) { return nil }
      return literal(afterOneOf: [" by password ", " by ", " as ", " using "], from: start + 10)
    case UInt8(ascii: "s") where bytes.has("set password for ", at: start):
      return literal(afterOneOf: ["= ", "="], from: start + 17)
    case UInt8(ascii: "s") where bytes.has("securestring ", at: start):
      return string(at: start + 13).flatMap { span($0.content, .password) }
    case UInt8(ascii: "d") where bytes.has("dns ", at: start):
      return startsLine(start) ? providerToken(at: start + 4) : nil
    case UInt8(ascii: "a") where bytes.has("acme_dns ", at: start):
      return providerToken(at: start + 9)
    default: return nil
    }
  }

  /// The token after the name of a DNS provider in a Caddyfile: `dns hetzner Wd4kLm92xPq7`.
  private func providerToken(at start: Int) -> SecretSpan? {
    let provider = bytes.run(from: start, limit: 32, while: \.isAlphanumeric)
    guard bytes.has(" ", at: provider) else { return nil }
    let token = (provider + 1)..<bytes.run(from: provider + 1, limit: 512, while: \.isTokenByte)
    // A short hexadecimal word is the host name of a container.
    let isHostName = token.count < 32 && bytes[token].allSatisfy(\.isHexDigit)
    guard bytes.at(token.upperBound).isSpace || token.upperBound == bytes.count, !isHostName,
      SecretValues.isStrong(bytes[token]) || SecretValues.isUUID(bytes[token])
    else { return nil }
    return span(token, .token)
  }

  /// The credential after the scheme of an `Authorization` header: `Bearer a1B2c3D4e5F6g7H8`.
  private func credential(at start: Int, kind: SecretKind) -> SecretSpan? {
    let body = bytes.run(from: start) { $0.isBase64Byte || $0.isOne(of: ".~|") }
    let end = bytes.run(from: body, limit: 2) { $0 == UInt8(ascii: "=") }
    guard end - start >= 8, !bytes.at(end).isAlphanumeric,
      SecretValues.looksRandom(bytes[start..<end])
    else { return nil }
    return SecretSpan(range: start..<end, kind: kind)
  }

  /// The SQL literal after the first of some keywords on the line.
  ///
  /// Oracle's has no quotes: `CREATE USER shop IDENTIFIED BY Badger88U21L;`.
  private func literal(afterOneOf keywords: [StaticString], from start: Int) -> SecretSpan? {
    for index in start..<bytes.run(from: start, limit: 80, while: { $0 != 0x0a }) {
      guard let keyword = keywords.first(where: { bytes.has($0, at: index) }) else { continue }
      let value = index + keyword.utf8CodeUnitCount
      let isStatement = bytes.at(start - 2).isUpper
      guard let text = wrappedString(at: value) else {
        let word = value..<wordEnd(from: value)
        let isPassword =
          bytes.has(";", at: word.upperBound) || SecretValues.looksRandom(bytes[word])
        return isStatement && isPassword ? span(word, .password) : nil
      }
      return isStatement || !bytes.has(" as ", at: index) ? span(text.content, .password) : nil
    }
    return nil
  }

  /// The arguments of `AUTH`, as Redis' monitor, its clients and SMTP traces print it:
  /// `"AUTH" "Tulip85guci"`.
  func authCommand(at start: Int) -> [SecretSpan] {
    let end = start + 4
    guard !bytes.at(start - 1).isNameByte, !bytes.has("/", at: start - 1) else { return [] }
    if bytes.has("\r\n$", at: end) {
      return bulkStrings(from: end).compactMap { span($0, .password) }
    }
    let isQuoted = bytes.at(start - 1).isQuote && string(at: end) != nil
    // ioredis: `{ name: 'auth', args: [ 'user', 'password' ] }`.
    let isObject = isQuoted && bytes.has(", args: [", at: end + 1)
    let arguments = isObject ? listedWords(from: end + 10, max: 2) : words(after: end, max: 2)
    let isCommand = isObject || isQuoted && bytes[start].isUpper && bytes.at(end - 1).isUpper
    return arguments.filter { word in
      let text = bytes[word]
      if isCommand, word == arguments.last, bytes.at(word.lowerBound - 1).isQuote { return true }
      return SecretValues.isStrong(text) && !opensSetting(at: word.lowerBound, separators: "=")
        && (word == arguments.first || bytes[start + 1].isUpper)
    }.compactMap { span($0, .password) }
  }

  /// Up to two arguments in Redis' wire format: `AUTH\r\n$12\r\nWillow14cKxE\r\n`.
  private func bulkStrings(from start: Int) -> [Range<Int>] {
    var strings: [Range<Int>] = []
    var index = start
    while strings.count < 2, bytes.has("\r\n$", at: index) {
      let length = bytes.run(from: index + 3, limit: 4, while: \.isDigit)
      guard bytes.has("\r\n", at: length) else { break }
      index = bytes.run(from: length + 2, limit: 512) { !$0.isLineEnd }
      strings.append((length + 2)..<index)
    }
    return strings
  }

  /// The password of a Redis ACL rule: `user worker on >password`.
  func accessRule(at sign: Int) -> SecretSpan? {
    guard bytes.has(" on ", at: sign - 4) else { return nil }
    let word = (sign + 1)..<wordEnd(from: sign + 1)
    return word.count < 4 || SecretValues.isPath(bytes[word]) ? nil : span(word, .password)
  }
}
