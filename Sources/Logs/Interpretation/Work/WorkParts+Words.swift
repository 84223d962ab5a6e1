import Basics
import LogStream
import Rules

/// The general reader of plain lines: a method, a path, a status and a duration, in any order.
extension WorkParts {
  /// What stands before a word, which decides whether a number is a status.
  private enum Previous: UInt64 {
    case path, status, value
    /// A word that announces a status, such as `responded`, or HAProxy's timers.
    case announcement
    /// A word that the number belongs to, as in `user 500`.
    case noun
  }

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
    let line = whole[0..<4096]
    var (previous, end, wordsInRow, column) = (Previous.value, 0, 0, FNV.offsetBasis)
    var key: (name: ByteText, isAssigned: Bool)?
    // A number that only its position makes a status.
    var unnamed: (status: Int, isNextToMethod: Bool)?
    while let range = Self.word(in: line, from: end, skipsQuotes: isPastStatus) {
      let duration = line.byte(range.lowerBound).isDigit ? line.duration(at: range.lowerBound) : nil
      let isAfterBlank = range.lowerBound == end + 1 && line.byte(end) == 0x20
      end = max(range.upperBound, duration?.end ?? 0)
      let word = line[range.lowerBound..<end]
      let before = exchange(&previous, with: .value)
      column = FNV.combine(column, before.rawValue * 2 + (method == nil ? 0 : 1))
      let name = key.take()
      let mark = line.byte(line.end(from: end) { $0 == 0x22 || $0 == 0x27 })
      if method == nil, word.byte(word.count - 1).isUpper, word.isMethod {
        // A message that suggests a request does not tell of one.
        if line[max(0, range.lowerBound - 10)..<range.lowerBound].contains("e.g.") { return }
        method = word
      } else if word.isPath {
        guard name.map({ take(word, under: $0.name) }) != true else { continue }
        if method == nil { possiblePath = word } else { path = path ?? word }
        if path?.equals(word) == true { previous = .path }
      } else if word.hasPrefix("HTTP/") {
        hasProtocol = true
        if before == .path, mark != UInt8(ascii: ",") { previous = .path }
      } else if let name, mark != UInt8(ascii: "="),
        take(word, under: name.name) || name.isAssigned
      {
        continue
      } else if let duration {
        seconds = seconds ?? duration.seconds
      } else if status == nil, !isCommonLog, word.end(from: 0, while: \.isDigit) == word.count {
        guard !Self.isAmount(endingAt: end, in: line) || before == .path else { continue }
        if hasProtocol, path != nil { hasPlaceForStatus = true }
        // Only a bare number speaks against its column: not `12 items`, or 0 for no response.
        let isLabelled = before == .noun || line.byte(end) == 0x20 && line.byte(end + 1).isLower
        guard word.status != nil || !isLabelled && !word.hasPrefix("0") else { continue }
        let isAdmitted = before == .announcement || columns.admits(word.status, in: column)
        guard let number = word.status else { continue }
        guard isAdmitted else {
          hasPlaceForStatus = true
          continue
        }
        let followsNoun = before == .noun && (isAfterBlank || name != nil && method != nil)
        if before == .path {
          (status, previous) = (number, .status)
        } else if before == .announcement, Self.isUsual(number) {
          possibleStatus = possibleStatus ?? number
        } else if Self.isUsual(number), !followsNoun, unnamed == nil || method == nil,
          !line.hasPrefix("[", at: end - 4) || !line.byte(end - 5).isLetter
        {
          unnamed = (number, method == nil)
        }
      } else if word.byte(0).isLetter {
        if mark == UInt8(ascii: "=") || mark == UInt8(ascii: ":") {
          key = (word, mark == UInt8(ascii: "="))
        }
        previous = Self.role(ofWord: word)
        wordsInRow = before == .noun && isAfterBlank && word.byte(0).isLower ? wordsInRow + 1 : 1
        if wordsInRow > 3 { hasSentence = true }
        // Only pairs, a host and a reason such as `Not Found` may stand between a status and its method.
        let isReason = word.equals("OK") || word.byte(0).isUpper && word.byte(1).isLower
        if method == nil, key?.isAssigned != true, !isReason {
          let isHost =
            unnamed != nil && (client != nil || word.contains(".")) && line.contains(" HTTP/")
          if !isHost { unnamed = nil }
        }
      } else if word.byte(0).isDigit || Self.isAddress(word) {
        previous = readNumbers(word, after: before)
      } else if before != .noun, word.count <= 3, line.byte(end) != 0x22 {
        // An arrow or a dash separates nothing, but `"-"` is an empty value.
        previous = before
      }
    }
    if let unnamed, unnamed.isNextToMethod || seconds != nil {
      possibleStatus = possibleStatus ?? unnamed.status
    }
  }

  /// Whether the rest of the line is the size, the user agent and the like.
  private var isPastStatus: Bool { isCommonLog || hasProtocol && status != nil }

  /// Reads a client's address, HAProxy's timers, or the seconds that access logs have after the size.
  private mutating func readNumbers(_ word: ByteText, after previous: Previous) -> Previous {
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
      let isName = line[start].isLetter
      end = line.end(from: start) { !isSeparator[Int($0)] && !(isName && $0 == colon) }
    }
    while isSeparator[Int(line[end - 1])] || line[end - 1] == colon { end -= 1 }
    return start..<end
  }

  private static func role(ofWord word: ByteText) -> Previous {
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
