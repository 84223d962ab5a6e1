import Findings

/// `NAME=value`, `name: value`, `"name": "value"`, `Header: scheme value` in any quoting.
extension SecretScanner {
  private static let longestName = 64  // bytes
  private static let longestValue = 8192  // bytes

  /// The secret values that the `=` or `:` at `separator` assigns; several when they are a list.
  func assignment(at separator: Int) -> [SecretSpan] {
    guard let name = name(before: separator), !isPlace(name, separator), let hint = hint(of: name),
      let start = valueStart(after: separator), start < bytes.count,
      !isJSONSyntax(at: start, behind: name),
      let value = value(at: start, separator: separator, name: name)
    else { return [] }
    if isWord(value.range, ofSettingAt: separator, name, hint) {
      return [SecretSpan(range: value.range, kind: hint.kind)]
    }
    let parts = name.isList ? list(value.range) : [value.range]
    return parts.compactMap { part in
      guard let range = meaningful(part),
        hint.isCertain
          ? value.isCertain || SecretValues.looksRandom(bytes[range])
          : isLikely(range, separator, name)
      else { return nil }
      return SecretSpan(range: range, kind: hint.kind)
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
      && (endsLine || rest.first.map("}]".utf8.contains) == true)
  }

  /// Whether a line is nothing but `NAME=word`, so that the word is the value and says nothing about
  /// one: `DB_PASSWORD=required`.
  private func isWord(
    _ range: Range<Int>, ofSettingAt separator: Int, _ name: Name, _ hint: SecretNames.Hint
  ) -> Bool {
    hint.isCertain && name.startsLine && bytes[separator] == UInt8(ascii: "=")
      && name.range.upperBound == separator && range.lowerBound == separator + 1
      && (range.upperBound == bytes.count || bytes[range.upperBound] == 0x0a)
      && !bytes[name.range].contains { (0x61...0x7a).contains($0) }
      && bytes[range].allSatisfy { $0.isLetter || $0 == UInt8(ascii: "_") }
      && !SecretValues.isSwitch(bytes[range])
  }

  /// Whether a value is a secret where its name alone does not tell: it looks like a key, or like a
  /// user with a password.
  private func isLikely(_ range: Range<Int>, _ separator: Int, _ name: Name) -> Bool {
    if SecretValues.looksLikeKey(bytes[range]) {
      // `key=` before a hash is mostly the place of something in a store.
      let isPlain = name.range.count == 3 && bytes[name.range.lowerBound] >= 0x61
      return !isPlain || SecretValues.looksDrawn(bytes[range])
    }
    let mark = bytes[range].firstIndex(of: UInt8(ascii: ":"))
    return mark.map { SecretValues.looksRandom(bytes[($0 + 1)..<range.upperBound]) } ?? false
      && bytes.has("auth", at: name.range.upperBound - 4)
  }

  /// A name before a separator.
  struct Name {
    var range: Range<Int>
    /// The quote around it, as in JSON.
    var quote: UInt8?
    /// The quote before it, as in a list entry `"NAME=value"`.
    var openQuote: UInt8?
    /// Whether nothing but indentation, a list dash or `export` stands before it on its line.
    var startsLine: Bool
    var isList: Bool
  }

  private func name(before separator: Int) -> Name? {
    var end = separator
    while end > 0, separator - end < 2, bytes[end - 1] == 0x20 { end -= 1 }
    var quote: UInt8?
    if end > 0, bytes[end - 1].isQuote {
      quote = bytes[end - 1]
      end -= 1
      while end > 0, bytes[end - 1] == UInt8(ascii: "\\") { end -= 1 }
    }
    var start = end
    while start > 0, end - start < Self.longestName,
      bytes[start - 1].isTokenByte || bytes[start - 1] == UInt8(ascii: ".")
    { start -= 1 }
    while start < end, !bytes[start].isAlphanumeric { start += 1 }
    guard start < end else { return nil }
    // `API Key: …`, as people write it.
    if end - start == 3, bytes.has("key", at: start) {
      for word: StaticString in ["api ", "access ", "secret ", "private "]
      where bytes.has(word, at: start - word.utf8CodeUnitCount) {
        start -= word.utf8CodeUnitCount
      }
    }
    let before = start > 0 ? bytes[start - 1] : nil
    let last = bytes[end - 1] | 0x20
    return Name(
      range: start..<end, quote: quote,
      openQuote: quote == nil ? before.flatMap { $0.isQuote ? $0 : nil } : nil,
      startsLine: startsLine(start),
      isList: last == UInt8(ascii: "s") && bytes.has("keys", at: end - 4))
  }

  /// Whether this is a file with a line number, as in `db-password.yaml:5: …`.
  private func isPlace(_ name: Name, _ separator: Int) -> Bool {
    guard bytes[separator] == UInt8(ascii: ":"), name.range.upperBound == separator,
      let dot = bytes[name.range].lastIndex(of: UInt8(ascii: ".")),
      (2...5).contains(separator - dot - 1),
      bytes[(dot + 1)..<separator].allSatisfy(\.isLetter)
    else { return false }
    let end = bytes.run(from: separator + 1, limit: 8) { $0.isDigit }
    return end > separator + 1 && end < bytes.count && bytes[end] == UInt8(ascii: ":")
  }

  private func hint(of name: Name) -> SecretNames.Hint? {
    let word = bytes[name.range]
    if name.range.count == 5, bytes.has("value", at: name.range.lowerBound) {
      return labelled(before: name.range.lowerBound)
    }
    if name.range.count == 3, bytes.has("pwd", at: name.range.lowerBound),
      word.last != UInt8(ascii: "D")
    {
      return isFolder(after: name.range.upperBound)
        ? nil : SecretNames.Hint(kind: .password, isCertain: true)
    }
    if name.range.count == 4, bytes.has("code", at: name.range.lowerBound),
      name.range.lowerBound > 0,
      [UInt8(ascii: "?"), UInt8(ascii: "&")].contains(bytes[name.range.lowerBound - 1])
    {
      return SecretNames.Hint(kind: .token, isCertain: false)
    }
    return SecretNames.hint(of: word)
  }

  /// Whether a path follows: `pwd=/app` is where a program runs.
  private func isFolder(after end: Int) -> Bool {
    let start = bytes.run(from: end, limit: 6) { !$0.isAlphanumeric && !"/.~".utf8.contains($0) }
    return start >= bytes.count || "/.~".utf8.contains(bytes[start])
  }

  /// What the name in `{"name": "DB_PASSWORD", "value": "…"}` or `<add key="…" value="…"/>` says of
  /// the value behind it.
  private func labelled(before start: Int) -> SecretNames.Hint? {
    let bound = max(0, start - 200)
    var index = start
    while index > bound {
      index -= 1
      let byte = bytes[index]
      if byte == UInt8(ascii: "{") || byte == UInt8(ascii: "<") || byte == UInt8(ascii: "}") {
        return nil
      }
      guard byte == UInt8(ascii: ":") || byte == UInt8(ascii: "=") else { continue }
      var end = index
      while end > bound, !bytes[end - 1].isTokenByte, index - end < 4 { end -= 1 }
      guard Self.labels.contains(where: { bytes.has($0, at: end - $0.utf8CodeUnitCount) }) else {
        continue
      }
      let first = bytes.run(from: index + 1, limit: 6) { !$0.isAlphanumeric }
      let last = bytes.run(from: first, limit: Self.longestName) {
        $0.isTokenByte || $0 == UInt8(ascii: ".")
      }
      return SecretNames.hint(of: bytes[first..<last])
    }
    return nil
  }

  private static let labels: [StaticString] = ["name", "key", "path", "variable"]

  private func startsLine(_ start: Int) -> Bool {
    var index = start
    if bytes.has("export ", at: index - 7) { index -= 7 }
    while index > 0, start - index < 64 {
      let byte = bytes[index - 1]
      if byte == 0x0a { return true }
      guard
        byte == 0x20 || byte == 0x09 || byte.isQuote || byte == UInt8(ascii: "-")
          || byte == UInt8(ascii: "+")
      else { return false }
      index -= 1
    }
    return index == 0
  }

  /// The first byte of the value; nil for comparisons, scopes and names without a value.
  private func valueStart(after separator: Int) -> Int? {
    var index = separator + 1
    guard index < bytes.count else { return nil }
    if bytes[index] == bytes[separator] { return nil }
    // `NAME := value` of a program, and `${NAME:?what is missing}` of compose.
    if bytes[separator] == UInt8(ascii: ":"), "=?".utf8.contains(bytes[index]) { return nil }
    if bytes[index] == UInt8(ascii: ">") { index += 1 }
    index = bytes.run(from: index, limit: 64) { $0 == 0x20 || $0 == 0x09 }
    return index < bytes.count && bytes[index] != 0x0a ? index : nil
  }

  /// The range of a value and whether its place alone makes it a secret; nil for what is said about
  /// one.
  private func value(
    at start: Int, separator: Int, name: Name
  ) -> (range: Range<Int>, isCertain: Bool)? {
    var open = start
    while open < bytes.count, open - start < 8, bytes[open] == UInt8(ascii: "\\") { open += 1 }
    if open < bytes.count, bytes[open].isQuote {
      let range = quoted(from: open + 1, by: bytes[open], escapes: open - start)
      return (schemeless(range), true)
    }
    if let quote = name.openQuote {
      return (schemeless(quoted(from: start, by: quote, escapes: 0)), true)
    }
    if let inner = wrapped(from: open) { return (inner, true) }
    if let literal = literal(from: open, of: name) { return (literal, true) }
    let isAssignment = bytes[separator] == UInt8(ascii: "=")
    let bound = bytes.run(from: start, limit: Self.longestValue) { $0 != 0x0a }
    if name.startsLine {
      let line = trimmed(start..<bound, isAssignment: isAssignment)
      return !isAssignment && SecretValues.isRemark(bytes[line]) ? nil : (schemeless(line), true)
    }
    let line = schemeless(start..<bound)
    let end = bytes.run(from: line.lowerBound, limit: Self.longestValue) { !$0.endsBareValue }
    let range = line.lowerBound..<trimBracket(line.lowerBound, end)
    let next = bytes.run(from: end, limit: 4) { $0 == 0x20 }
    let isAlone = end == bytes.count || bytes[end] != 0x20 || next == bytes.count
    let touches = start == separator + 1
    if !isAssignment, name.quote == nil, SecretValues.isRemark(bytes[range]) { return nil }
    return (range, isAssignment || name.quote != nil || touches || isAlone && isSetting(name))
  }

  /// The text in `SecretStr('…')`, as programs print a value that has a type.
  private func wrapped(from start: Int) -> Range<Int>? {
    let end = bytes.run(from: start, limit: 32) { $0.isLetter }
    guard end > start, end + 1 < bytes.count, bytes[end] == UInt8(ascii: "("),
      bytes[end + 1].isQuote
    else { return nil }
    return quoted(from: end + 2, by: bytes[end + 1], escapes: 0)
  }

  /// A number or a word of JSON behind a quoted name; nil for any other value.
  private func literal(from start: Int, of name: Name) -> Range<Int>? {
    guard name.quote == UInt8(ascii: "\"") else { return nil }
    let end = bytes.run(from: start, limit: 64) { $0.isAlphanumeric || "+-.".utf8.contains($0) }
    let next = bytes.run(from: end, limit: 64) { $0.isSpace }
    guard end > start, next == bytes.count || ",}]".utf8.contains(bytes[next]) else { return nil }
    let word = bytes[start..<end]
    let isWord = ["true", "false", "null"].contains { word.elementsEqual($0.utf8) }
    let isNumber = word.allSatisfy { $0.isDigit || "+-.eE".utf8.contains($0) }
    return isWord || isNumber ? start..<end : nil
  }

  /// Whether a name is written as programs write settings, not as a word of a sentence.
  private func isSetting(_ name: Name) -> Bool {
    name.quote != nil
      || bytes[name.range].contains { (0x41...0x5a).contains($0) || $0 == UInt8(ascii: "_") }
      || name.startsLine || bytes.has("password", at: name.range.upperBound - 8)
  }

  /// Up to the closing quote; a quote that is escaped deeper than the opening one does not close.
  private func quoted(from start: Int, by quote: UInt8, escapes: Int) -> Range<Int> {
    var index = start
    var slashes = 0
    let bound = min(bytes.count, start + Self.longestValue)
    while index < bound {
      if bytes[index] == quote, slashes <= escapes { return start..<(index - slashes) }
      slashes = bytes[index] == UInt8(ascii: "\\") ? slashes + 1 : 0
      index += 1
    }
    return start..<bound
  }

  /// A value at the start of a line without its comment, closing quote and following settings.
  private func trimmed(_ range: Range<Int>, isAssignment: Bool) -> Range<Int> {
    var end = range.upperBound
    var index = range.lowerBound
    while index < end {
      if bytes[index] == 0x20 {
        let word = bytes.run(from: index + 1) { $0.isTokenByte || $0 == UInt8(ascii: ".") }
        let opensSetting = word < end && word > index + 1 && bytes[word] == UInt8(ascii: "=")
        let opensComment = index + 1 < end && bytes[index + 1] == UInt8(ascii: "#")
        if opensComment || isAssignment && opensSetting { end = index }
      }
      index += 1
    }
    while end > range.lowerBound, bytes[end - 1].isSpace { end -= 1 }
    return range.lowerBound..<end
  }

  /// Without the scheme of an `Authorization` header.
  private func schemeless(_ range: Range<Int>) -> Range<Int> {
    for scheme: StaticString in ["bearer ", "basic ", "token ", "digest ", "negotiate "]
    where bytes.has(scheme, at: range.lowerBound) {
      let start = min(range.lowerBound + scheme.utf8CodeUnitCount, range.upperBound)
      return start..<range.upperBound
    }
    return range
  }

  private func trimBracket(_ start: Int, _ end: Int) -> Int {
    var end = end
    while end > start, bytes[end - 1] == UInt8(ascii: ".") || bytes[end - 1] == UInt8(ascii: "\\") {
      end -= 1
    }
    return end
  }

  private func list(_ range: Range<Int>) -> [Range<Int>] {
    var parts: [Range<Int>] = []
    var start = range.lowerBound
    for index in range where bytes[index] == UInt8(ascii: ",") {
      parts.append(start..<index)
      start = index + 1
    }
    return parts + [start..<range.upperBound]
  }

  /// The part of a value that is worth hiding: the default of `${NAME:-default}`, else all of it.
  func meaningful(_ range: Range<Int>) -> Range<Int>? {
    var range = range
    while let first = bytes[range].first, first.isSpace { range = range.dropFirst() }
    while let last = bytes[range].last, last.isSpace { range = range.dropLast() }
    // The line break of a line that stands inside a JSON string.
    while range.count > 2, bytes[range].suffix(2).elementsEqual(#"\n"#.utf8) {
      range = range.dropLast(2)
    }
    guard !SecretValues.isTrivial(bytes[range]) else { return nil }
    guard bytes.has("${", at: range.lowerBound), bytes[range.upperBound - 1] == UInt8(ascii: "}"),
      let dash = bytes[range].firstIndex(of: UInt8(ascii: "-"))
    else { return range }
    let inner = (dash + 1)..<(range.upperBound - 1)
    return SecretValues.isTrivial(bytes[inner]) ? nil : inner
  }
}

extension UInt8 {
  fileprivate var endsBareValue: Bool {
    isSpace || isQuote || self == UInt8(ascii: ",") || self == UInt8(ascii: ";")
      || self == UInt8(ascii: "&") || self == UInt8(ascii: "}") || self == UInt8(ascii: "]")
      || self == UInt8(ascii: ")") || self == UInt8(ascii: "<")
  }
}
