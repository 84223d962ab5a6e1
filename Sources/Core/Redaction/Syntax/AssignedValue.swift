import Basics

/// Where the value of an assignment begins and ends.
extension SecretScanner {
  /// A value's range, with the notation that decides how certain it is.
  struct Value {
    enum Form {
      case quoted
      /// The rest of a line that begins with the name.
      case line
      /// A word that `=` or the notation around it assigns.
      case word
      /// A word after a colon in running text, which may be the next word of the sentence.
      case prose
    }

    var range: Range<Int>
    var form: Form
  }

  /// The values that begin at `start`: one, or the items of a list, or the lines of a YAML block.
  func values(at start: Int, of assignment: Assignment) -> [Value] {
    let name = assignment.name
    let start = afterYAMLProperties(start)
    if bytes.has("${", at: name.range.lowerBound - 2) {
      // The default of `${NAME:-default}`, and of Spring's `${name:default}`.
      let first = bytes.has("-", at: start) ? start + 1 : start
      let end = bytes.run(from: first, limit: 512) { !$0.isOne(of: "}\"\n") }
      let isDefault = bytes.has("}", at: end) && !bytes.at(first).isOne(of: "+$")
      return isDefault ? [Value(range: first..<end, form: .word)] : []
    }
    if let items = listItems(at: start) {
      // `secrets: ["db"]` names secrets, while a header's list holds them.
      let isPlural = bytes.has("secrets", at: name.range.upperBound - 7)
      return items.map { Value(range: schemeless($0), form: isPlural ? .prose : .quoted) }
    }
    if let text = wrappedString(at: start) {
      return [Value(range: schemeless(text.content), form: .quoted)]
    }
    // The name is inside the string: `"DB_PASSWORD=two words"`.
    if let quote = name.openQuote {
      let text = string(from: start, closedBy: quote, escapes: escapes(before: name))
      let isSentence = assignment.isColon && isRemark(text.content, of: assignment)
      return isSentence ? [] : [Value(range: schemeless(text.content), form: .quoted)]
    }
    if let literal = literal(from: start, of: name) { return [Value(range: literal, form: .word)] }
    if let lines = blockLines(at: start, below: name) {
      return lines.map { Value(range: $0, form: .quoted) }
    }
    if let inner = enclosed(at: start, of: assignment) {
      return [Value(range: schemeless(inner), form: .word)]
    }
    if name.startsLine, let line = restOfLine(from: start, of: assignment) {
      let isSentence = assignment.isColon && isRemark(line, of: assignment)
      return isSentence ? [] : [Value(range: schemeless(line), form: .line)]
    }
    return word(at: start, of: assignment).map { [$0] } ?? []
  }

  /// The unquoted value inside a line: `{Host:db Password:abc Port:5432}`.
  private func word(at start: Int, of assignment: Assignment) -> Value? {
    let name = assignment.name
    let first = schemeless(start..<bytes.count).lowerBound
    var end = wordEnd(from: first)
    while assignment.hint.kind == .cookie, bytes.has("; ", at: end), opensSetting(at: end + 2),
      end - first < Self.maxValueLength
    {
      end = wordEnd(from: end + 2)
    }
    // `bean 'passwordStore': creation failed` is a sentence, not a member of an object.
    let continuesSentence = bytes.at(end) == 0x20 && bytes.at(end + 1).isLetter
    guard assignment.isColon, name.quote == nil || continuesSentence else {
      // After `password= ` the next word belongs to something else.
      if start > assignment.separator + 1, bytes.at(assignment.separator - 1).isNameByte,
        !bytes.has("=>", at: assignment.separator), opensSetting(at: first)
      {
        return nil
      }
      let isShellWord =
        name.startsLine || bytes.has(oneOf: Self.shellPrefixes, before: name.range.lowerBound)
      return Value(range: first..<(isShellWord ? end : phraseEnd(after: first..<end)), form: .word)
    }
    let text = bytes[first..<end]
    if SecretValues.isRemark(text) || SecretValues.describesOutcome(text) { return nil }
    let next = bytes.run(from: end, limit: 4, while: \.isBlank)
    let isAlone =
      next == end || bytes.at(next).isLineEnd || bytes.has("(", at: next) || opensSetting(at: next)
    let isSetting =
      bytes[name.range].contains { $0.isUpper || $0 == UInt8(ascii: "_") }
      || bytes.has("password", at: name.range.upperBound - 8)
    let isAssigned = start == assignment.separator + 1 || first > start || isAlone && isSetting
    let last =
      isAssigned || !SecretValues.looksRandom(bytes[first..<end])
      ? end : phraseEnd(after: first..<end)
    return Value(range: first..<last, form: isAssigned ? .word : .prose)
  }

  /// Text before a variable on a command line, where a blank ends the value:
  /// `docker run -e DB_PASSWORD=… postgres`.
  private static let shellPrefixes: [StaticString] = [
    "-e ", "--env ", "env ", "-arg ", "-", "&& ", "; ", "$ ",
  ]

  /// The end of a value with blanks that a program printed without quotes.
  ///
  /// It includes further random-looking words. A plain word includes a few more if they end the
  /// line: `fallback to LDAP_BIND_PASSWORD=maple thistle violet ember`.
  private func phraseEnd(after first: Range<Int>) -> Int {
    var (end, next) = (first.upperBound, first.upperBound)
    guard !SecretValues.isTrivial(bytes[first]) else { return end }
    for _ in 0..<6 {
      guard bytes.at(next) == 0x20, !opensSetting(at: next + 1) else { break }
      let word = bytes[(next + 1)..<wordEnd(from: next + 1)]
      guard word.first?.isAlphanumeric == true, !SecretValues.isRemark(word),
        !word.contains(where: { $0.isOne(of: ":/.=-_") })
      else { return end }
      if SecretValues.looksRandom(word), !word.allSatisfy(\.isDigit), next == end {
        end = word.endIndex
      } else if !bytes[first].allSatisfy(\.isLetter) || !word.allSatisfy(\.isLetter) {
        return end
      }
      next = word.endIndex
    }
    return bytes.at(next).isLineEnd ? next : end
  }

  /// A value that fills its line, without a comment or the settings after it; nil where the line
  /// is a command, as in `PGPASSWORD=x psql -h db`.
  private func restOfLine(from start: Int, of assignment: Assignment) -> Range<Int>? {
    var end = start
    let bound = bytes.run(from: start, limit: Self.maxValueLength) { $0 != 0x0a }
    while end < bound {
      if bytes[end] == 0x20 {
        if bytes.has("#", at: end + 1) { break }
        if !assignment.isColon, opensSetting(at: end + 1, separators: "=") { break }
        let option = bytes.run(from: end + 1, limit: 2) { $0 == UInt8(ascii: "-") }
        if !assignment.isColon, option > end + 1, bytes.at(option).isLetter { return nil }
      }
      end += 1
    }
    end = bytes.run(before: end, limit: end - start, while: \.isSpace)
    // The comma after a member of a printed object.
    return
      start..<(assignment.isColon && end > start && bytes.has(",", at: end - 1) ? end - 1 : end)
  }

  /// The inside of ODBC's `Pwd={…};` and of the brackets in which Go prints a header:
  /// `map[X-Api-Key:[…]]`.
  private func enclosed(at start: Int, of assignment: Assignment) -> Range<Int>? {
    let (open, close): (StaticString, UInt8) = assignment.isColon ? ("[", 0x5d) : ("{", 0x7d)
    guard start == assignment.separator + 1, bytes.has(open, at: start) else { return nil }
    let end = bytes.run(from: start + 1, limit: 2048) { $0 != close && $0 != 0x0a && $0 != 0x22 }
    let next = bytes.at(end + 1)
    guard bytes.at(end) == close, next.isOne(of: ";] ") else { return nil }
    return (start + 1)..<end
  }

  /// The strings of `["a", "b"]`.
  private func listItems(at start: Int) -> [Range<Int>]? {
    guard bytes.has("[", at: start) else { return nil }
    var items: [Range<Int>] = []
    var index = start
    var depth: Int?
    while items.count < 16, index == start || bytes.has(",", at: index),
      case let open = bytes.run(from: index + 1, limit: 64, while: \.isSpace),
      let item = string(at: open)
    {
      // A list inside a string may be cut off, and then a quote with fewer escapes is not its own.
      let escapes = bytes.run(from: open, limit: 8, while: \.isBackslash) - open
      guard escapes == depth ?? escapes else { break }
      depth = escapes
      items.append(item.content)
      index = item.end
    }
    return items.isEmpty ? nil : items
  }

  /// The lines of a YAML block scalar whose `|` or `>` is at `start`; nil for any other value.
  private func blockLines(at start: Int, below name: Name) -> [Range<Int>]? {
    var end = bytes.run(from: start + 1, limit: 2) { $0.isOne(of: "+-") || $0.isDigit }
    guard bytes.at(start).isOne(of: "|>"), bytes.at(end).isLineEnd else { return nil }
    let column =
      name.range.lowerBound - bytes.run(before: name.range.lowerBound, limit: 256) { $0 != 0x0a }
    var lines: [Range<Int>] = []
    while lines.count < 256 {
      let lineStart = bytes.run(from: end, limit: 8, while: \.isLineEnd)
      let first = bytes.run(from: lineStart, limit: 256, while: \.isBlank)
      guard lineStart > end, first - lineStart > column else { break }
      end = bytes.run(from: first, limit: Self.maxValueLength) { !$0.isLineEnd }
      lines.append(first..<end)
    }
    return lines
  }

  /// The start of a YAML value after its anchor or tag: `password: &dbpass marblecobalt`.
  private func afterYAMLProperties(_ start: Int) -> Int {
    guard bytes.has(": &", at: start - 2) || bytes.has(": !!", at: start - 2) else { return start }
    let end = bytes.run(from: start + 2, limit: 64, while: \.isTokenByte)
    return bytes.at(end) == 0x20 && !bytes.at(end + 1).isLineEnd ? end + 1 : start
  }

  /// The number of backslashes before the quote that precedes a name.
  private func escapes(before name: Name) -> Int {
    let quote = name.range.lowerBound - 1
    return quote - bytes.run(before: quote, limit: 8, while: \.isBackslash)
  }

  /// A JSON number, Boolean or null after a quoted name: `{"password":48151623,"a":1}`.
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

  /// The range without a leading scheme of an `Authorization` header, such as `Bearer`.
  func schemeless(_ range: Range<Int>) -> Range<Int> {
    let scheme = Self.schemes.first { bytes.has($0, at: range.lowerBound) }
    return range.dropFirst(scheme?.utf8CodeUnitCount ?? 0)
  }

  private static let schemes: [StaticString] = [
    "bearer ", "basic ", "token ", "digest ", "negotiate ", "apikey ", "api-key ", "bot ", "ntlm ",
  ]

  /// The part of a value that is worth hiding: the default of `${NAME:-default}`, else all of it.
  func meaningful(_ range: Range<Int>) -> Range<Int>? {
    var range = range
    while bytes[range].first?.isSpace == true { range = range.dropFirst() }
    while bytes[range].last?.isSpace == true { range = range.dropLast() }
    // The line break of a line inside a JSON string.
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
