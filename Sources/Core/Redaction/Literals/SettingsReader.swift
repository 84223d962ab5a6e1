import Basics

/// Tells the keys of settings from their values, line by line, so that a broken file is read too.
///
/// It reads `key: value`, `key = value`, `directive argument;` and markup.
struct SettingsReader {
  private let bytes: [UInt8]
  private let words: HarmlessWords
  /// Whether the first of several words is a directive; in YAML it begins a value.
  private let hasDirectives: Bool
  private(set) var literals: [Literal] = []
  /// The keys of the lines above with less indentation.
  private var outer: [(indent: Int, key: ArraySlice<UInt8>)] = []
  private var section: ArraySlice<UInt8> = []
  private var key: ArraySlice<UInt8> = []
  /// How many values the key has had.
  private var position = 0

  init(_ bytes: [UInt8], hasDirectives: Bool, _ words: HarmlessWords) {
    (self.bytes, self.hasDirectives, self.words) = (bytes, hasDirectives, words)
  }

  mutating func read(line range: Range<Int>) {
    let line = LineWords(range, of: bytes)
    defer { literals += line.comment.map { text in [Literal(range: text, role: .comment)] } ?? [] }
    guard let first = line.tokens.first, !readHeading(line) else { return }
    let isItem = bytes[first.range].elementsEqual("-".utf8)
    let indent = first.range.lowerBound - range.lowerBound + (isItem ? 1 : first.isQuoted ? -1 : 0)
    while let last = outer.last, last.indent >= indent { outer.removeLast() }
    section = outer.last?.key ?? []
    (key, position) = (section, 1)
    let (start, count) = (isItem ? 1 : 0, literals.count)
    var index = start
    while index < line.tokens.count { index = read(at: index, of: line, start: start) }
    if let own = literals[count...].first, own.role == .key {
      outer.append((indent, bytes[own.range]))
    }
  }

  /// Reads `[section]`, and returns whether the line is that.
  private mutating func readHeading(_ line: LineWords) -> Bool {
    let names = line.tokens.filter { token in token.mark == nil }
    guard hasDirectives, line.has("[", at: 0), line.has("]", at: line.tokens.count - 1),
      names.count == 1, !names[0].isQuoted
    else { return false }
    outer = [(-2, bytes[names[0].range])]
    literals.append(Literal(range: names[0].range, role: .key))
    return true
  }

  /// Reads from one token on, and returns the index of the next.
  private mutating func read(at index: Int, of line: LineWords, start: Int) -> Int {
    let token = line.tokens[index]
    guard token.mark == nil else {
      if token.isMark("{") { section = key }
      return index + 1
    }
    let isMarkup = line.has("<", at: 0)
    let beginsStatement = index == start || line.has("{;", at: index - 1)
    let isDirective =
      hasDirectives && beginsStatement && !token.isQuoted
      && bytes[token.range].allSatisfy(\.isNameByte)
      && (index + 1 < line.tokens.count || bytes[token.range].contains { $0.isOne(of: "_") })
    if isMarkup, line.has(">", at: index - 1) {
      let tag = line.tokens[index...].firstIndex { other in other.isMark("<") }
      addValue(token.range.lowerBound..<(tag.map { line.tokens[$0].range.lowerBound } ?? line.end))
      return tag ?? line.tokens.count
    }
    if line.isAssigned(at: index, in: bytes) || isDirective
      || isMarkup && line.has("<", at: index - 1)
    {
      literals.append(Literal(range: token.range, role: .key, section: section))
      (key, position) = (bytes[token.range], 0)
      return index + 1
    }
    // A value without quotes may have blanks and punctuation.
    let isRest =
      index == start ? !hasDirectives : index == start + 2 && line.has(":=", at: index - 1)
    guard isRest, !token.isQuoted, line.tokens[start].mark == nil,
      index == start || line.isAssigned(at: start, in: bytes)
    else {
      addValue(token.range)
      return index + 1
    }
    addValue(bytes[token.range.lowerBound..<line.end].trimming { $0.isOne(of: " \t\r,;") }.indices)
    return line.tokens.count
  }

  private mutating func addValue(_ range: Range<Int>) {
    let isName = hasDirectives && words.namingCommands.contains(key.lowercased)
    let isNamed = position == 0 || key.isPlural
    literals.append(
      Literal(
        range: range, role: isName ? .name : .value, key: isNamed ? key : [], section: section))
    position += 1
  }
}
