import Basics

/// `NAME=value`, `name: value`, `"name": "value"`, `[name] => value` in any quoting.
extension SecretScanner {
  static let maxNameLength = 64  // bytes

  /// A name that suggests a secret, with the `=` or `:` after it.
  struct Assignment {
    var name: Name
    var hint: SecretNames.Hint
    var separator: Int
    var isColon: Bool
  }

  /// A name before a separator.
  struct Name {
    var range: Range<Int>
    /// The quote around it, as in JSON.
    var quote: UInt8?
    /// The quote before it, as in a list entry `"NAME=value"`.
    var openQuote: UInt8?
    /// Whether only indentation, a list dash or `export` precedes it on its line.
    var startsLine: Bool
    /// Whether it has no lower-case letter, like a variable of the environment.
    var isUppercase: Bool
  }

  /// The secret values that the `=` or `:` at `separator` assigns.
  ///
  /// A list has several: `KAFKA_CLIENT_PASSWORDS=cobaltcobalt,juniperotter`.
  func assignment(at separator: Int) -> [SecretSpan] {
    guard let name = name(before: separator), let hint = hint(of: name),
      !isFileAndLine(name, separator),
      let start = valueStart(after: separator), !isJSONSyntax(at: start, behind: name)
    else { return [] }
    let assignment = Assignment(
      name: name, hint: hint, separator: separator, isColon: bytes.has(":", at: separator))
    let isList = bytes.has(oneOf: ["keys", "tokens"], before: name.range.upperBound)
    return values(at: start, of: assignment).flatMap { value -> [SecretSpan] in
      if isWord(value.range, ofSettingAt: separator, name, hint) {
        return [SecretSpan(range: value.range, kind: hint.kind)]
      }
      let parts =
        isList ? bytes[value.range].split(separator: 0x2c).map(\.indices) : [value.range]
      return parts.compactMap { span($0, hint.kind) }.filter {
        isSecret(Value(range: $0.range, form: value.form), of: assignment)
      }
    }
  }

  /// Whether there is no value, as in `"PASSWORD=",` and `"secrets": {`; to hide these breaks the JSON.
  private func isJSONSyntax(at start: Int, behind name: Name) -> Bool {
    let quote = UInt8(ascii: "\"")
    let rest = bytes[(start + 1)...].prefix(2)
    let endsLine = rest.first.map { $0 == 0x0a || $0 == 0x0d } ?? true
    if name.openQuote == quote, bytes[start] == quote {
      return endsLine || rest.first == UInt8(ascii: "]")
        || rest.first == UInt8(ascii: ",") && rest.last.map { $0.isSpace || $0 == quote } == true
    }
    return name.quote == quote && "{[".utf8.contains(bytes[start])
      && (endsLine || rest.first.map("{}]".utf8.contains) == true || bytes.has("{\"", at: start))
  }

  /// Whether the whole line is `NAME=word`, so that even a plain word is the secret.
  ///
  /// Inside a longer line, `DB_PASSWORD=required` reports a missing password instead.
  private func isWord(
    _ range: Range<Int>, ofSettingAt separator: Int, _ name: Name, _ hint: SecretNames.Hint
  ) -> Bool {
    hint.isCertain && !range.isEmpty && name.startsLine && bytes[separator] == UInt8(ascii: "=")
      && name.range.upperBound == separator && range.lowerBound == separator + 1
      && (range.upperBound == bytes.count || bytes[range.upperBound] == 0x0a)
      && name.isUppercase && !(hint.mayBeSetting && isOrdinarySetting(bytes[range]))
      && bytes[range].allSatisfy { $0.isLetter || $0 == UInt8(ascii: "_") }
      && !SecretValues.isSwitch(bytes[range])
  }

  /// The name before a separator, if it may be that of a secret.
  private func name(before separator: Int) -> Name? {
    // Settings may be aligned with blanks or dots.
    var end = bytes.run(before: separator, limit: 40) { $0.isBlank || $0 == UInt8(ascii: ".") }
    if bytes.has("]", at: end - 1) { end -= 1 }
    var quote: UInt8?
    if bytes.at(end - 1).isQuote {
      quote = bytes[end - 1]
      end = bytes.run(before: end - 1, limit: 8, while: \.isBackslash)
    }
    var start = bytes.run(before: end, limit: Self.maxNameLength, while: \.isNameByte)
    while start < end, !bytes[start].isAlphanumeric { start += 1 }
    guard start < end else { return nil }
    // `API Key: …`, as people write it.
    if end - start == 3, bytes.has("key", at: start),
      bytes.has(oneOf: Self.keyKinds, before: start)
    {
      start = bytes.run(before: start - 1, limit: 16, while: \.isLetter)
    }
    let isShortWord = end - start <= 5 && bytes[start].isLetter
    guard isShortWord || SecretNames.mayBeSecret(bytes[start..<end]) else { return nil }
    let before = bytes.at(start - 1)
    return Name(
      range: start..<end, quote: quote, openQuote: quote == nil && before.isQuote ? before : nil,
      startsLine: startsLine(start), isUppercase: !bytes[start..<end].contains(where: \.isLower))
  }

  /// Words that form one name with a following `key`.
  private static let keyKinds: [StaticString] = [
    "api ", "access ", "secret ", "private ", "master ", "license ", "encryption ", "signing ",
  ]

  /// Whether this is a file with a line number, as in `db-password.yaml:5: …`.
  private func isFileAndLine(_ name: Name, _ separator: Int) -> Bool {
    guard bytes[separator] == UInt8(ascii: ":"), name.range.upperBound == separator,
      let dot = bytes[name.range].lastIndex(of: UInt8(ascii: ".")),
      (2...5).contains(separator - dot - 1),
      bytes[(dot + 1)..<separator].allSatisfy(\.isLetter)
    else { return false }
    let end = bytes.run(from: separator + 1, limit: 8) { $0.isDigit }
    return end > separator + 1 && bytes.has(":", at: end)
  }

  /// Classifies a name; a few short ones count only in their context.
  private func hint(of name: Name) -> SecretNames.Hint? {
    let (word, start) = (bytes[name.range], name.range.lowerBound)
    if word.count == 5, bytes.has("value", at: start) {
      return labelled(before: start) ?? mentioned(before: start)
    }
    // InfluxDB and others: `GET /query?db=m&u=admin&p=Canyon89UNlm`.
    if word.count == 1, bytes.has("&p=", at: start - 1) {
      return SecretNames.Hint(kind: .password, isCertain: false)
    }
    // `Data Source=sql;Uid=app;Pwd=…` is a password, `PWD=/app` is none.
    if word.count == 3, bytes.has("pwd", at: start),
      word.last != UInt8(ascii: "D") || bytes.has(";", at: start - 1)
    {
      return isFolder(after: word.endIndex)
        ? nil : SecretNames.Hint(kind: .password, isCertain: true)
    }
    // OAuth: `GET /callback?code=…`.
    if word.count == 4, bytes.has("code", at: start), bytes.at(start - 1).isOne(of: "?&") {
      return SecretNames.Hint(kind: .token, isCertain: false)
    }
    return SecretNames.hint(of: word)
  }

  /// Whether a path follows: `pwd=/app` is where a program runs.
  private func isFolder(after end: Int) -> Bool {
    let start = bytes.run(from: end, limit: 6) { !$0.isAlphanumeric && !$0.isOne(of: "/.~") }
    return start >= bytes.count || bytes[start].isOne(of: "/.~")
  }

  /// The hint from the name in `{"name": "DB_PASSWORD", "value": "…"}` or
  /// `<add key="…" value="…"/>`.
  private func labelled(before start: Int) -> SecretNames.Hint? {
    let bound = max(0, start - 200)
    var index = start
    while index > bound {
      index -= 1
      if bytes[index].isOne(of: "{<}") { return nil }
      guard bytes[index].isOne(of: ":=") else { continue }
      var end = index
      while end > bound, !bytes[end - 1].isTokenByte, index - end < 4 { end -= 1 }
      guard bytes.has(oneOf: Self.labels, before: end) else { continue }
      let first = bytes.run(from: index + 1, limit: 6) { !$0.isAlphanumeric }
      let last = bytes.run(from: first, limit: Self.maxNameLength, while: \.isNameByte)
      return SecretNames.hint(of: bytes[first..<last])
    }
    return nil
  }

  /// An uncertain hint for a `Value:` after a text that mentions a password.
  ///
  /// Spring writes `Property: spring.mail.password` and, on the next line,
  /// `Value: "Lantern459mI4"`.
  private func mentioned(before start: Int) -> SecretNames.Hint? {
    let isMentioned = (max(0, start - 120)..<start).contains { bytes.has("password", at: $0) }
    return isMentioned && bytes.at(start - 1) == 0x20
      ? SecretNames.Hint(kind: .password, isCertain: false) : nil
  }

  private static let labels: [StaticString] = ["name", "key", "path", "variable"]

  /// Whether only indentation, quotes, a list dash, a diff mark or `export` precedes an index on
  /// its line.
  func startsLine(_ start: Int) -> Bool {
    var index = start
    if bytes.has("export ", at: index - 7) { index -= 7 }
    while index > 0, start - index < 64 {
      let byte = bytes[index - 1]
      if byte == 0x0a { return true }
      guard byte.isBlank || byte.isQuote || byte.isOne(of: "-+") else { return false }
      index -= 1
    }
    return index == 0
  }

  /// The first byte of the value; nil for comparisons, scopes and names without a value.
  private func valueStart(after separator: Int) -> Int? {
    var index = separator + 1
    let isColon = bytes.has(":", at: separator)
    if isColon, bytes.has(": ", at: index) || bytes.has("= \"", at: index) {
      // LDIF's `name:: base64` and Go's `name := "text"`.
      index += 1
    } else if bytes.at(index) == bytes[separator] || isColon && bytes.at(index).isOne(of: "=?") {
      // `a == b`, `a::b`, `a := b`, and `${NAME:?what is missing}` of compose.
      return nil
    } else if !isColon, bytes.has(">", at: index) {
      index += 1
      // PHP's var_dump has the value on the next line.
      let next = bytes.run(from: index, limit: 64, while: \.isSpace)
      if bytes.has("string(", at: next) { return next }
    }
    index = bytes.run(from: index, limit: 64, while: \.isBlank)
    return bytes.at(index).isLineEnd ? nil : index
  }
}
