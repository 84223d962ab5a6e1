import Basics

/// Secrets in a notation that no other rule knows, found by their look and the words before them:
/// `Admin created: admin / Xk29fjqL`, `SFTP_USERS=media:Xk29fjqL:1001`, `tool -k Xk29fjqL`.
extension SecretScanner {
  /// How far before a word its context is read.
  private static let contextBytes = 72

  /// Prefixes of words that precede a secret: `Mot de passe : Badger625MrA`.
  private static let secretCues: [StaticString] = [
    "pass", "pwd", "secret", "cred", "token", "auth", "crypt", "decrypt", "encrypt", "contrase",
    "密码", "пароль", "Пароль",
  ]
  /// Prefixes of words that precede a password or an id: `a1 LOGIN anna Lantern43wrMW`.
  ///
  /// They do not count for a value that has a name of its own.
  private static let accountCues: [StaticString] = [
    "user", "admin", "root", "login", "logon", "account", "key", "smtp", "licen",
  ]
  /// Prefixes of ordinary words that begin like a cue; collections and tables have such names.
  private static let falseCues: [StaticString] = [
    "author", "passage", "passenger", "credit", "secretar", "keyword", "keyboard", "tokeniz",
  ]

  /// The random-looking words that follow a cue, except those that overlap a known span.
  func scanContexts(outside known: [SecretSpan]) -> [SecretSpan] {
    var spans: [SecretSpan] = []
    var known = known[...]
    var index = 0
    while index < bytes.count {
      // These symbols rarely separate the parts of a line.
      let end = bytes.endOfWord(from: index, with: "_-!#*+^~")
      defer { index = end + 1 }
      guard (8...64).contains(end - index) else { continue }
      while let first = known.first, first.range.upperBound <= index { known.removeFirst() }
      if let first = known.first, first.range.lowerBound < end { continue }
      guard var span = secret(inContext: index..<end) else { continue }
      // These may part the fields of a query, or belong to the password.
      if bytes.at(end).isOne(of: "&?") {
        span.range = span.range.lowerBound..<max(end, wordEnd(from: index))
      }
      spans.append(span)
    }
    return spans
  }

  /// The span of a word if its form and the text before it make it a secret.
  private func secret(inContext word: Range<Int>) -> SecretSpan? {
    guard bytes[word].contains(where: \.isDigit), isWholeValue(word) else { return nil }
    // `7z a -pJuniper79k7lo backup.7z`.
    if bytes.has(" -p", at: word.lowerBound - 1), isPasswordLike(bytes[word.dropFirst(2)]) {
      return span(word.dropFirst(2), .password)
    }
    if SecretValues.isUUID(bytes[word]) || word.count >= 24 && bytes[word].allSatisfy(\.isHexDigit)
    {
      // Most of these are ids, so the full name of a secret must directly precede it:
      // `using secret key 3135cc11…`.
      if let kind = kind(namedRightBefore: word.lowerBound) { return span(word, kind) }
      // Or a sentence about a secret ends with one: `No SECRET_KEY set, generated one: …`.
      let endsSentence =
        word.count >= 32 && !SecretValues.isUUID(bytes[word])
        && bytes.has(": ", at: word.lowerBound - 2) && bytes.at(word.upperBound).isLineEnd
        && hasCue(["secret", "password", "token", "api key"], before: word.lowerBound)
      return endsSentence && !PublicLabels.precede(word.lowerBound, in: bytes)
        ? span(word, .secret) : nil
    }
    guard !bytes.has("-", at: word.lowerBound), isPasswordLike(bytes[word]),
      !PublicLabels.precede(word.lowerBound, in: bytes)
    else { return nil }
    // Weaviate names a shard with twelve random characters, whatever its collection is called.
    if word.count == 12, hasCue(["shard", "replica ", "objects"], before: word.lowerBound),
      !hasCue(["passw"], before: word.lowerBound)
    {
      return nil
    }
    if hasCue(Self.secretCues, before: word.lowerBound) { return span(word, .secret) }
    // Few ids are this long and have neither a label nor brackets:
    // `{minio:9000 uploader SFdh1hoNP08hT5isT6CjlNlA false}`.
    let containsIDLabel = word.contains { bytes.has("-id-", at: $0) }
    if word.count >= 20, !containsIDLabel, SecretValues.looksGenerated(bytes[word]),
      !bytes.at(word.lowerBound - 1).isOne(of: "/(")
    {
      return span(word, .secret)
    }
    // An account and its password: `ACCESS=deploy:Xk29fjqL7w`.
    let account = bytes.run(before: word.lowerBound - 1, limit: 32, while: \.isLower)
    if bytes.has(":", at: word.lowerBound - 1), bytes.has("=", at: account - 1) {
      return span(word, .password)
    }
    let gap = bytes.run(before: word.lowerBound, limit: 6) { $0.isOne(of: " \"'\\") }
    let isNamed =
      bytes.has("=", at: gap - 1) || gap < word.lowerBound && bytes.has(":", at: gap - 1)
    let isOptionValue = bytes.has(" -", at: gap - 3) && bytes.at(gap - 1).isLetter
    return !isNamed && (isOptionValue || hasCue(Self.accountCues, before: word.lowerBound))
      ? span(word, .password) : nil
  }

  /// Whether a word mixes cases and digits and is no identifier: `Xk29fjqL7w`, but not
  /// `Http11NioProtocol`.
  private func isPasswordLike(_ text: ArraySlice<UInt8>) -> Bool {
    // `A-Za-z0-9` has no long part, and SMTP's prompt `Password:` in base64 is no secret.
    text.contains(where: \.isUpper) && text.contains(where: \.isLower)
      && text.split(separator: UInt8(ascii: "-")).contains { $0.count >= 6 }
      && !text.elementsEqual("UGFzc3dvcmQ6".utf8)
      && SecretValues.isStrong(text) && !ReadableText.isIdentifier(text)
      && !ReadableText.isNumberedWord(text) && !ReadableText.isDate(text.prefix(10))
  }

  /// Whether a word is no part of a path, a file name, an address or an expression.
  private func isWholeValue(_ word: Range<Int>) -> Bool {
    let (before, after) = (bytes.at(word.lowerBound - 1), bytes.at(word.upperBound))
    guard before.isSpace || before.isQuote || before.isOne(of: ":/|;,=("),
      !after.isOne(of: "/@([$%="), !(after == 0x2e && bytes.at(word.upperBound + 1).isAlphanumeric)
    else { return false }
    guard before == UInt8(ascii: "/") else { return true }
    // `admin/password` has one slash.
    let account = bytes.run(before: word.lowerBound - 1, limit: 32, while: \.isTokenByte)
    return account < word.lowerBound - 1 && !bytes.at(account - 1).isOne(of: "/.:+")
  }

  /// The kind of secret that a name such as `secret key` or `authToken` gives to the word at
  /// `start`.
  private func kind(namedRightBefore start: Int) -> SecretKind? {
    guard bytes.has(" ", at: start - 1) else { return nil }
    var first = bytes.run(before: start - 1, limit: Self.maxNameLength, while: \.isTokenByte)
    if bytes.has(" key ", at: first - 1) {
      first = bytes.run(before: first - 1, limit: 16, while: \.isLetter)
    }
    let name = bytes[first..<(start - 1)]
    guard name.dropFirst().contains(where: { !$0.isLower }), let hint = SecretNames.hint(of: name),
      hint.isCertain, !hint.isQualified
    else { return nil }
    return hint.kind
  }

  /// Whether a word shortly before an index begins with a cue.
  ///
  /// The search stops at a line break, unless that line ends in `:`.
  private func hasCue(_ cues: [StaticString], before end: Int) -> Bool {
    for index in (max(0, end - Self.contextBytes)..<end).reversed() {
      if bytes[index] == 0x0a, !bytes.has(":", at: index - 1) { return false }
      let before = bytes.at(index - 1)
      // This cue also counts inside a word: `htpasswd`, `smtppassword`.
      if before.isLetter, bytes.has("passw", at: index) { return true }
      // A pseudonym, a path or a Java package says nothing about what follows it.
      guard
        !before.isAlphanumeric && !before.isOne(of: "</.") || before.isLower && bytes[index].isUpper
      else { continue }
      guard cues.contains(where: { bytes.has($0, at: index) }) else { continue }
      if bytes.has("authori", at: index)
        || !Self.falseCues.contains(where: { bytes.has($0, at: index) })
      {
        return true
      }
    }
    return false
  }
}
