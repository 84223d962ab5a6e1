import Basics

/// Filters out false positives after a name such as `password` or `token`: mounts, ports, image
/// tags, counts, error reasons and expressions in stack traces.
extension SecretScanner {
  /// Whether an assigned value is hidden.
  func isSecret(_ value: Value, of assignment: Assignment) -> Bool {
    let text = bytes[value.range]
    guard !isLookAlike(value, of: assignment) else { return false }
    guard assignment.hint.isCertain else { return isLikelySecret(text, assignment) }
    if assignment.hint.mayBeSetting, isOrdinarySetting(text) { return false }
    return value.form != .prose || SecretValues.looksRandom(text) && !SecretValues.isCamelCase(text)
  }

  /// Whether a value is plain and contains no secret keyword, unlike `supersecret`.
  func isOrdinarySetting(_ text: ArraySlice<UInt8>) -> Bool {
    ReadableText.isPlainSetting(text) && SecretNames.kind(of: text) == nil
  }

  /// Whether the text after `name: ` is a remark, as in `password: too short` and
  /// `Token: 12 objects`.
  func isRemark(_ range: Range<Int>, of assignment: Assignment) -> Bool {
    if SecretValues.isRemark(bytes[range]) { return true }
    if SecretValues.describesOutcome(bytes[range]) { return true }
    let name = bytes[assignment.name.range]
    let words = bytes[range].split(whereSeparator: { $0.isOne(of: " ,;") })
    if name.elementsEqual("PASS".utf8), bytes.has("Test", at: range.lowerBound) { return true }
    // A setting's value may be a phrase; a word of a sentence or the name of a collection has none.
    let isTitle = name.first?.isUpper == true && !assignment.name.isUppercase
    guard words.count > 1, name.allSatisfy(\.isLetter) && !assignment.name.isUppercase || isTitle,
      assignment.hint.kind != .password || isTitle && name.lowercased != "password",
      !words.contains(where: SecretValues.isStrong), !bytes[range].contains(UInt8(ascii: "="))
    else { return false }
    return words.contains { $0.allSatisfy(\.isDigit) }
      || !SecretValues.looksRandom(words[0]) && words.contains(where: SecretValues.isRemark)
  }

  /// Whether a value is a path, a date, a version, a count, an address or code, whatever its name:
  /// `SSL_PRIVATE_KEY=/etc/ssl/private/server.key`.
  private func isLookAlike(_ value: Value, of assignment: Assignment) -> Bool {
    let (text, name) = (bytes[value.range], assignment.name)
    if SecretValues.isPath(text) || text.starts(with: "!secret ".utf8) { return true }
    if ReadableText.isSourceLocation(text) || ReadableText.isDate(text) { return true }
    if value.form != .quoted, isPublicName(text, assignment) { return true }
    // A package's version, or a parser's symbol: `"cookie": "^0.6.0"`, `Unexpected token: }`.
    let isVersion =
      text.count { $0 == 0x2e } == 2 && text.allSatisfy { $0.isDigit || $0.isOne(of: ".^~") }
    if assignment.hint.kind != .password, isVersion || text.count < 3 { return true }
    let isPassword = assignment.hint.kind == .password && !assignment.hint.isQualified
    let isPass = bytes[name.range].lowercased == "pass" && !name.isUppercase
    // `time to first token: 132.5ms`, `tests: pass=41 fail=0`.
    if SecretValues.isQuantity(text), !isPassword || isPass && text.count < 4 { return true }
    // nginx passes requests on with `proxy_pass` and `fastcgi_pass`.
    if SecretValues.isAddress(text, needsScheme: !bytes.has("_pass", at: name.range.upperBound - 5))
    {
      return true
    }
    if assignment.isColon, name.quote == nil, isPartOfLocation(text, assignment) { return true }
    return value.form != .quoted && isExpression(value.range, assignment)
  }

  /// Whether an unquoted value names an algorithm, a task or a stack's secrets:
  /// `signature: sha256WithRSAEncryption`, `rake secret:rotate`, `secrets: [db_password]`.
  private func isPublicName(_ text: ArraySlice<UInt8>, _ assignment: Assignment) -> Bool {
    let name = assignment.name.range
    guard assignment.isColon, assignment.hint.kind != .password else { return false }
    if bytes.has("secrets: [", at: name.lowerBound) {
      return text.split { $0.isOne(of: "[], ") }.allSatisfy(ReadableText.isPlainSetting)
    }
    if bytes.has(oneOf: ["signature", "authorization"], before: name.upperBound) {
      return text.startIndex == bytes.run(from: assignment.separator + 1, while: \.isBlank)
        && (ReadableText.isIdentifier(text) || text.count <= 5 && text.allSatisfy(\.isLetter))
    }
    return text.startIndex == assignment.separator + 1 && !assignment.name.startsLine
      && bytes.has(" ", at: name.lowerBound - 1) && bytes[name].allSatisfy(\.isLower)
      && text.count <= 8 && text.allSatisfy(\.isLower)
  }

  /// Whether `name:value` is the end of a path, a host with its port or an image with its tag:
  /// `./config/token:/app/token`, `vault-secret:8200`, `acme/jwt:latest`.
  private func isPartOfLocation(_ text: ArraySlice<UInt8>, _ assignment: Assignment) -> Bool {
    let name = assignment.name.range
    let lead = bytes.run(before: name.lowerBound, limit: 2) { $0.isOne(of: "._-") }
    let touches = text.startIndex == assignment.separator + 1
    if bytes.has("/", at: lead - 1), !bytes.has(" //", at: lead - 3) {
      return touches || !SecretValues.looksRandom(text) || SecretValues.isCamelCase(text)
    }
    guard touches, !bytes[name].contains(where: \.isUpper) else { return false }
    let number = text.drop { $0 == UInt8(ascii: "v") }.prefix { $0.isDigit || $0 == 0x2e }
    let isPortOrVersion =
      (number.contains(0x2e) || (2...5).contains(number.count))
      && !bytes.at(number.endIndex).isAlphanumeric
      && (number.endIndex == text.endIndex || bytes.at(number.endIndex).isOne(of: "/:-"))
    return text.lowercased == "latest" || isPortOrVersion && assignment.hint.kind != .password
  }

  /// Whether an unquoted value is source code: `request.form["password"]`, `f(password=password)`.
  private func isExpression(_ range: Range<Int>, _ assignment: Assignment) -> Bool {
    guard bytes[range.lowerBound].isLetter else { return false }
    let end = bytes.run(from: range.lowerBound, limit: 128) { $0.isLetter || $0.isOne(of: "._") }
    let path = bytes[range.lowerBound..<end].split(separator: UInt8(ascii: "."))
    let isSpaced = bytes.has(" = ", at: assignment.separator - 1)
    guard !assignment.name.isUppercase else {
      // A constant that is read from a variable: `SECRET_KEY = env("SECRET_KEY")`.
      let argument = bytes.has("(", at: end) ? string(at: end + 1) : nil
      return isSpaced
        && argument.map {
          bytes.has(")", at: $0.end) && SecretNames.hint(of: bytes[$0.content]) != nil
            && !bytes[$0.content].contains(where: \.isLower)
        } == true
    }
    if isSpaced, bytes.has(oneOf: ["await ", "new "], before: end + 1) { return true }
    // A type: `password: Optional[str] = None`, `token: Token | None`.
    if assignment.isColon, bytes[range.lowerBound].isUpper,
      bytes.has(" | ", at: end) || bytes.has("[str]", at: end)
    {
      return true
    }
    if bytes.at(end).isOne(of: "([") {
      let inside = bytes.at(end + 1)
      let isClosed = bytes[range].contains { $0.isOne(of: ")]") } || bytes.at(end + 1).isLineEnd
      return (path.count > 1 || isSpaced) && isClosed || inside.isQuote || inside == 0x29
    }
    guard end >= range.upperBound || bytes.at(end).isOne(of: ",;)"), let last = path.last else {
      return false
    }
    // A keyword argument gets a constant: `client(secret_access_key=AWS_SECRET_KEY)`.
    let isConstant =
      bytes.at(end).isOne(of: ",)") && !bytes[assignment.name.range].contains(where: \.isUpper)
      && last.allSatisfy { byte in byte.isUpper || byte == UInt8(ascii: "_") }
      && last.contains(UInt8(ascii: "_")) && SecretNames.hint(of: last) != nil
    let isArgument =
      isConstant
      || bytes.at(end).isOne(of: ",)") && last.elementsEqual(bytes[assignment.name.range])
    let isMember =
      isSpaced
      && bytes.has(oneOf: ["self.", "this."], before: assignment.name.range.lowerBound + 5)
    return isArgument || isMember
      || path.count > 1 && SecretNames.kind(of: last) != nil
        && (isSpaced || bytes.at(end).isOne(of: ",)"))
  }

  /// Whether the value of an ambiguous name looks like a key, or like a user with a password:
  /// `STREAM_KEY=79162114fa6dda159819`, `NEO4J_AUTH=neo4j/emberlantern`.
  private func isLikelySecret(_ text: ArraySlice<UInt8>, _ assignment: Assignment) -> Bool {
    let name = assignment.name
    if SecretValues.looksLikeKey(text) {
      // `key=` before a hash is usually a lookup key.
      let isPlain = bytes[name.range].elementsEqual("key".utf8)
      let isInQuery = bytes.at(name.range.lowerBound - 1).isOne(of: "?&")
      return !isPlain || isInQuery || SecretValues.looksGenerated(text)
    }
    if bytes.has("auth", at: name.range.upperBound - 4) {
      guard !text.contains(where: { $0.isOne(of: " (") }) else { return false }
      // `user:password`, or the password alone; a short word is the name of a method.
      let mark = text.firstIndex { $0.isOne(of: ":/") }
      let password = mark.map { text[($0 + 1)...] } ?? text
      let isSetting = name.isUppercase || mark != nil && name.range.count > 4
      let isWord = password.count >= (mark == nil ? 10 : 4) && password.allSatisfy(\.isLetter)
      return isSetting && isWord
        || (mark != nil || name.isUppercase && !text.contains(0x2d))
          && SecretValues.looksRandom(password)
    }
    // `&p=juniper73`.
    if name.range.count == 1 {
      return SecretValues.looksRandom(text) && !text.allSatisfy(\.isDigit)
    }
    let isPIN = bytes.has(oneOf: ["pin", "code"], before: name.range.upperBound)
    if isPIN, assignment.hint.kind == .password, text.count >= 4, text.allSatisfy(\.isDigit) {
      return true
    }
    let isVariable = name.isUppercase && name.range.count > 3
    let isQualifiedKey = name.range.count > 3 && bytes.has("key", at: name.range.upperBound - 3)
    if SecretValues.isUUID(text) {
      return isVariable || assignment.hint.kind == .secret || isQualifiedKey
    }
    if SecretValues.isStrong(text) { return isVariable || assignment.hint.kind == .password }
    return isVariable && text.count >= 8 && text.allSatisfy(\.isAlphanumeric)
      && SecretValues.looksRandom(text)
  }
}
