import Basics
import LogStream
import Rules

/// The general reader of plain lines: a method, a path, a status and a duration, in any order.
extension WorkParts {
  private static let maxLineBytes = 4096
  /// The most words that a shape remembers; later ones are searched in each line.
  private static let maxSteps = 16
  /// The length of a short container id.
  private static let minIDLength = 12

  private static let isSeparator: [Bool] = (UInt8.min...UInt8.max).map { byte in
    byte <= 0x20 || "\"',;|=()[]{}<>\\".utf8.contains(byte)
  }

  /// Reads a line of the common log format, in which no other number can be the status.
  mutating func read(_ common: CommonLogLine, of line: ByteText, _ columns: inout StatusColumns) {
    (method, path, status) = (common.method, common.path, common.status)
    (hasProtocol, isCommonLog) = (common.hasProtocol, true)
    // Some servers answer garbage with 501 or 505, which is no failure of theirs.
    if status ?? 0 >= 500, method?.isMethod != true { status = nil }
    read(words: common.rest, &columns)
    (method, path, possibleStatus) = (common.method, common.path, nil)
    let address = line.prefix(before: " ")
    if Self.isAddress(address) || Self.isIPv6Address(address) { client = address }
  }

  mutating func read(words whole: ByteText, _ columns: inout StatusColumns) {
    read(restOf: whole[0..<Self.maxLineBytes], from: WordCursor(), &columns) { _, _, _ in }
  }

  /// Reads a line by the `steps` of its shape, which lead to the words whose digits may matter.
  ///
  /// Where a value leads elsewhere than in the line that gave the steps, the rest is read word by word.
  mutating func read(
    words whole: ByteText, steps: inout [WordStep]?, _ columns: inout StatusColumns
  ) {
    let line = whole[0..<Self.maxLineBytes]
    var cursor = WordCursor()
    guard let known = steps else {
      var found: [WordStep] = []
      read(restOf: line, from: cursor, &columns) { before, word, after in
        guard found.count < Self.maxSteps, Self.mayBeField(word, in: line, after: before) else {
          return
        }
        found.append(WordStep(from: cursor, to: before, word: word))
        cursor = after
      }
      steps = found
      return
    }
    for step in known {
      guard step.from == cursor else { break }
      cursor = step.to
      read(word: step.word, of: line, &cursor, &columns)
    }
    read(restOf: line, from: cursor, &columns) { _, _, _ in }
  }

  /// False for a word that only moves the cursor, and does so alike in all lines of its shape.
  private static func mayBeField(_ range: Range<Int>, in line: ByteText, after cursor: WordCursor)
    -> Bool
  {
    guard cursor.key.isEmpty, cursor.unnamedStatus == nil else { return true }
    guard !isID(at: range.lowerBound, in: line) else { return false }
    let word = line[range]
    let hasDigit = word.end(from: 0) { byte in !byte.isDigit } < word.count
    return hasDigit || word.isMethod || word.isPath || word.hasPrefix("HTTP/")
  }

  @inline(__always)
  private mutating func read(
    restOf line: ByteText, from start: WordCursor, _ columns: inout StatusColumns,
    observe: (_ before: WordCursor, _ word: Range<Int>, _ after: WordCursor) -> Void
  ) {
    var cursor = start
    while let word = Self.word(in: line, from: cursor.end, skipsQuotes: isPastStatus) {
      let before = cursor
      read(word: word, of: line, &cursor, &columns)
      observe(before, word, cursor)
    }
    if cursor.hasSentence { hasSentence = true }
    if cursor.isStatusBeforeMethod || seconds != nil {
      possibleStatus = possibleStatus ?? cursor.unnamedStatus
    }
  }

  private mutating func read(
    word range: Range<Int>, of line: ByteText, _ cursor: inout WordCursor,
    _ columns: inout StatusColumns
  ) {
    defer { (cursor.hasMethod, cursor.isPastStatus) = (method != nil, isPastStatus) }
    let isID = Self.isID(at: range.lowerBound, in: line)
    let isNumber = !isID && line.byte(range.lowerBound).isDigit
    let duration = isNumber ? line.duration(at: range.lowerBound) : nil
    let isAfterBlank = range.lowerBound == cursor.end + 1 && line.byte(cursor.end) == 0x20
    let end = max(range.upperBound, duration?.end ?? 0)
    let word = line[range.lowerBound..<end]
    let before = exchange(&cursor.previous, with: .value)
    let key = line[exchange(&cursor.key, with: 0..<0)]
    let isAssigned = exchange(&cursor.isKeyAssigned, with: false)
    cursor.end = end
    cursor.column = FNV.combine(cursor.column, before.rawValue * 2 + (method == nil ? 0 : 1))
    let mark = line.byte(line.end(from: end) { $0 == 0x22 || $0 == 0x27 })
    if method == nil, word.byte(word.count - 1).isUpper, word.isMethod {
      // A message that suggests a request does not tell of one.
      if line[max(0, range.lowerBound - 10)..<range.lowerBound].contains("e.g.") {
        (cursor.end, cursor.unnamedStatus) = (line.count, nil)
      } else {
        method = word
      }
    } else if word.isPath {
      guard key.isEmpty || !take(word, under: key) else { return }
      if method == nil { possiblePath = word } else { path = path ?? word }
      if path?.equals(word) == true { cursor.previous = .path }
    } else if word.hasPrefix("HTTP/") {
      hasProtocol = true
      if before == .path, mark != UInt8(ascii: ",") { cursor.previous = .path }
    } else if !key.isEmpty && mark != UInt8(ascii: "=") && (take(word, under: key) || isAssigned)
      || isID
    {
      return
    } else if let duration {
      seconds = seconds ?? duration.seconds
    } else if status == nil, !isCommonLog, word.end(from: 0, while: \.isDigit) == word.count {
      guard let number = admittedStatus(word, in: line, after: before, cursor, &columns) else {
        return
      }
      let followsNoun = before == .noun && (isAfterBlank || !key.isEmpty && method != nil)
      if before == .path {
        (status, cursor.previous) = (number, .status)
      } else if before == .announcement, Self.isUsual(number) {
        possibleStatus = possibleStatus ?? number
      } else if Self.isUsual(number), !followsNoun, cursor.unnamedStatus == nil || method == nil,
        !line.hasPrefix("[", at: end - 4) || !line.byte(end - 5).isLetter
      {
        (cursor.unnamedStatus, cursor.isStatusBeforeMethod) = (number, method == nil)
      }
    } else if word.byte(0).isLetter {
      if mark == UInt8(ascii: "=") || mark == UInt8(ascii: ":") {
        (cursor.key, cursor.isKeyAssigned) = (range, mark == UInt8(ascii: "="))
      }
      cursor.previous = Self.role(ofWord: word)
      let isInRow = before == .noun && isAfterBlank && word.byte(0).isLower
      cursor.wordsInRow = isInRow ? cursor.wordsInRow + 1 : 1
      if cursor.wordsInRow > 3 { cursor.hasSentence = true }
      guard cursor.unnamedStatus != nil, method == nil, !cursor.isKeyAssigned else { return }
      // Only pairs, a host and a reason such as `Not Found` may stand between a status and its method.
      let isReason = word.equals("OK") || word.byte(0).isUpper && word.byte(1).isLower
      let isHost = (client != nil || word.contains(".")) && line.contains(" HTTP/")
      if !isReason, !isHost { cursor.unnamedStatus = nil }
    } else if isNumber || Self.isAddress(word) {
      cursor.previous = readNumbers(word, after: before)
    } else if before != .noun, word.count <= 3, line.byte(end) != 0x22 {
      // An arrow or a dash separates nothing, but `"-"` is an empty value.
      cursor.previous = before
    }
  }

  /// The value of a whole number that ends at the cursor, if it may be the status.
  private mutating func admittedStatus(
    _ word: ByteText, in line: ByteText, after before: WordCursor.Previous, _ cursor: WordCursor,
    _ columns: inout StatusColumns
  ) -> Int? {
    let end = cursor.end
    guard !Self.isAmount(endingAt: end, in: line) || before == .path else { return nil }
    if hasProtocol, path != nil { hasPlaceForStatus = true }
    // Only a bare number speaks against its column: not `12 items`, or 0 for no response.
    let isLabelled = before == .noun || line.byte(end) == 0x20 && line.byte(end + 1).isLower
    guard word.status != nil || !isLabelled && !word.hasPrefix("0") else { return nil }
    if before == .announcement || columns.admits(word.status, in: cursor.column) {
      return word.status
    }
    if word.status != nil { hasPlaceForStatus = true }
    return nil
  }

  /// Whether an id begins at an offset; it is a value, whether a letter or a digit comes first.
  @inline(__always)
  private static func isID(at start: Int, in line: ByteText) -> Bool {
    guard line.byte(start).isHexDigit, line.byte(start + minIDLength - 1).isHexDigit else {
      return false
    }
    let end = line.end(from: start, while: \.isHexDigit)
    return end - start >= minIDLength && !line.byte(end).isAlphanumeric
      || line.endOfUUID(at: start) != nil
  }

  /// Whether the rest of the line is the size, the user agent and the like.
  private var isPastStatus: Bool { isCommonLog || hasProtocol && status != nil }

  /// Reads a client's address, HAProxy's timers, or the seconds that access logs have after the size.
  private mutating func readNumbers(_ word: ByteText, after previous: WordCursor.Previous)
    -> WordCursor.Previous
  {
    if word.count(of: "/") == 4, status == nil, let last = word.lastIndex(of: UInt8(ascii: "/")) {
      // With `option logasap`, the total has a plus sign.
      let total = word.hasPrefix("+", at: last + 1) ? last + 2 : last + 1
      seconds = seconds ?? word.number(at: total).map { $0.value / 1000 }
      return .announcement
    }
    if Self.isAddress(word) {
      if !isPastStatus { client = client ?? word }
    } else if isPastStatus, previous == .value, let number = word.number(at: 0),
      number.end == word.count, word.count - word.prefix(before: ".").count > 3
    {
      // nginx's `$msec` is a time since 1970.
      if number.value < Self.maxSeconds { seconds = seconds ?? number.value }
    }
    return .value
  }

  /// The next word; with `skipsQuotes`, a quoted text such as a user agent has none.
  private static func word(in line: ByteText, from offset: Int, skipsQuotes: Bool) -> Range<Int>? {
    let (isSeparator, colon) = (isSeparator, UInt8(ascii: ":"))
    var start = offset
    while start < line.count, isSeparator[Int(line[start])] || line[start] == colon {
      if let name = line.endOfAddressName(at: start) {
        return start..<line.end(from: name) { !isSeparator[Int($0)] }
      }
      if skipsQuotes, line.hasPrefix(" \"", at: start) {
        start = line.firstIndex(of: 0x22, from: start + 2) ?? line.count
      }
      start += 1
    }
    guard start < line.count else { return nil }
    var end: Int
    if line.dropping(start).isPath {
      // A path may hold any separator but the one that stands before it.
      let opening = line.hasPrefix("=", at: start - 1) ? 0x20 : line.byte(start - 1)
      end = line.end(from: start + 1) { $0 > 0x20 && $0 != 0x22 && $0 != opening && $0 != 0x7C }
    } else {
      let isName = line[start].isLetter && !isID(at: start, in: line)
      end = line.end(from: start) { !isSeparator[Int($0)] && !(isName && $0 == colon) }
    }
    while isSeparator[Int(line[end - 1])] || line[end - 1] == colon { end -= 1 }
    return start..<end
  }

  private static func role(ofWord word: ByteText) -> WordCursor.Previous {
    switch WorkWords.keys[word] {
    case .code, .key(.status, _): .announcement
    default: word.byte(1).isUpper && LevelWord.level(word) != nil ? .value : .noun
    }
  }

  /// Whether a plural follows a number, as in `500 rows`.
  private static func isAmount(endingAt end: Int, in line: ByteText) -> Bool {
    let next = line.end(from: end + 1, while: \.isLower)
    return line.byte(end) == 0x20 && line.hasPrefix("s", at: next - 1)
      && !line.hasPrefix("=", at: next) && !line.hasPrefix(":", at: next)
  }

  static func isUsual(_ status: Int) -> Bool {
    status >= 200 && status % 100 <= 8 || (409...431).contains(status) || status == 499
  }

  private static func isAddress(_ word: ByteText) -> Bool {
    word.byte(0).isDigit && word.count(of: ".") == 3 || word.endOfAddressName(at: 0) != nil
  }

  /// A time of day has two colons too, but never two in a row.
  private static func isIPv6Address(_ word: ByteText) -> Bool {
    let end = word.end(from: 0) { byte in
      byte.isHexDigit || byte == UInt8(ascii: ":") || byte == UInt8(ascii: ".")
    }
    return end == word.count && (word.contains("::") || word.count(of: ":") == 7)
  }
}
