import Basics

/// Scans the header fields between a timestamp and a message for a level.
///
/// Known by their shape: zone names, process and thread ids, bracketed names, `<0.1.0>`, bars and
/// dashes. The walk stops at the first word that is none of these.
struct HeaderWalk {
  let line: ByteText
  private var at: Int
  /// Where the message starts when nothing more is recognised.
  private(set) var messageStart: Int

  init(line: ByteText, at: Int) {
    self.line = line
    self.at = at
    messageStart = at
  }

  private static let tokenLimit = 6

  /// Finds the level in the header, if any, and sets `messageStart`.
  mutating func findLevel() -> Level? {
    skipSeparators()
    messageStart = at
    skipZone()
    for _ in 0..<Self.tokenLimit {
      if let level = levelHere() {
        skipSeparators()
        skipProcess()
        messageStart = at
        return level
      }
      guard skipToken() else { break }
    }
    return levelAfterAccount()
  }

  /// PostgreSQL's `LOG:  `, after a `log_line_prefix` of any layout that names the user.
  private mutating func levelAfterAccount() -> Level? {
    let front = line.dropping(messageStart)[0..<200]
    guard let colon = front.firstIndex(of: ":  ") else { return nil }
    var start = colon
    while front.byte(start - 1).isUpper { start -= 1 }
    guard front[0..<start].contains("@") || front[0..<start].contains("user="),
      let level = LevelWord.level(front[start..<colon])
    else { return nil }
    messageStart += colon + 3
    return level
  }

  /// Skips blanks and punctuation between the parts of a header.
  private mutating func skipSeparators() {
    while true {
      switch line.byte(at) {
      case UInt8(ascii: " "), UInt8(ascii: "\t"), UInt8(ascii: "]"), UInt8(ascii: ":"),
        UInt8(ascii: "|"), UInt8(ascii: ","):
        at += 1
      case UInt8(ascii: "-") where line.byte(at + 1) == UInt8(ascii: " "): at += 2
      case UInt8(ascii: "-") where line.hasPrefix("-- ", at: at): at += 3
      case UInt8(ascii: "-") where line.hasPrefix("--- ", at: at): at += 4
      default:
        return
      }
    }
  }

  /// Skips a zone such as PostgreSQL's `UTC [51] `, which also precedes lines without a level.
  private mutating func skipZone() {
    var end = at
    while line.byte(end).isUpper { end += 1 }
    let followsOffset = line.hasPrefix(" -", at: at - 5) || line.hasPrefix(" +", at: at - 5)
    if followsOffset { end = at - 1 }
    guard followsOffset || (3...5).contains(end - at), line.hasPrefix(" [", at: end) else { return }
    end += 2
    let process = end
    while line.byte(end).isDigit { end += 1 }
    guard end > process, line.hasPrefix("] ", at: end) else { return }
    at = end + 2
    messageStart = at
  }

  /// Consumes a level at the current position: `[error]`, `INFO`, capnslog's `W | `, Telegraf's `E!`.
  private mutating func levelHere() -> Level? {
    let before = line.byte(at - 1)
    let open = line.byte(at)
    let bracketed =
      open == UInt8(ascii: "[") || open == UInt8(ascii: "<") || open == UInt8(ascii: "(")
    let start = bracketed ? at + 1 : at
    var end = start
    while line.byte(end).isLetter { end += 1 }
    if end > start, line.byte(end).isDigit, line.hasPrefix("DEBUG", at: start) { end += 1 }
    let next = line.byte(end)
    if end == start + 1, !bracketed,
      line.hasPrefix(" | ", at: end) || line.hasPrefix("! ", at: end) || isComponent(at: end + 1),
      let level = LevelWord.level(letter: line.byte(start))
    {
      at = next == UInt8(ascii: "!") ? end + 1 : end
      return level
    }
    guard let level = LevelWord.level(line[start..<end]) else {
      return levelOfChannel(from: start, end: end, isBracketed: bracketed)
    }
    if bracketed {
      let close = line.skippingBlanks(from: end)
      guard [UInt8(ascii: "]"), UInt8(ascii: ">"), UInt8(ascii: ")")].contains(line.byte(close))
      else { return nil }
      at = close + 1
      return level
    }
    let isUpper = line.byte(start).isUpper && line.byte(start + 1).isUpper
    let isMarked =
      next == UInt8(ascii: ":") || next == UInt8(ascii: "\t") || next == UInt8(ascii: "|")
      || before == UInt8(ascii: "\t") || line.hasPrefix("  ", at: end)
    // In log4j's `%5p%6r[%t]`, a long uptime touches the level.
    let hasUptime = next.isDigit && line.hasPrefix("[", at: line.end(from: end) { $0.isDigit })
    guard isUpper || isMarked, !next.isAlphanumeric || hasUptime, next != UInt8(ascii: "_") else {
      return nil
    }
    at = end
    // Celery writes `INFO/MainProcess]`.
    if next == UInt8(ascii: "/") {
      while at < line.count, line.byte(at) != UInt8(ascii: "]"), line.byte(at) != UInt8(ascii: " ")
      {
        at += 1
      }
    }
    return level
  }

  /// Whether a component such as `NETWORK  [conn1]` follows, as after older MongoDB's level letter.
  private func isComponent(at start: Int) -> Bool {
    var end = start
    while line.byte(end).isUpper { end += 1 }
    guard end > start + 1, line.hasPrefix(" ", at: end) else { return false }
    let next = line.skippingBlanks(from: end)
    return line.byte(next) == UInt8(ascii: "[")
  }

  /// Consumes a level that follows a channel: Monolog's `app.ERROR:`, Apache's `[core:error]`.
  private mutating func levelOfChannel(from start: Int, end: Int, isBracketed: Bool) -> Level? {
    let mark = isBracketed ? UInt8(ascii: ":") : UInt8(ascii: ".")
    let end = line.end(from: end) { $0.isAlphanumeric || $0 == UInt8(ascii: "_") }
    guard line.byte(start).isLetter, line.byte(end) == mark else { return nil }
    var close = end + 1
    while line.byte(close).isLetter { close += 1 }
    guard let level = LevelWord.level(line[(end + 1)..<close]) else { return nil }
    let next = line.byte(close)
    guard isBracketed ? next == UInt8(ascii: "]") : next == UInt8(ascii: ":") else { return nil }
    at = close + 1
    return level
  }

  /// Skips process ids after the level: nginx's `7#7: *12 `, Erlang's `<0.223.0> `.
  private mutating func skipProcess() {
    var end = at
    if line.byte(at) == UInt8(ascii: "<") {
      end += 1
      while line.byte(end).isDigit || line.byte(end) == UInt8(ascii: ".") { end += 1 }
      if end > at + 4, line.hasPrefix("> ", at: end) { at = end + 2 }
      return
    }
    while line.byte(end).isDigit { end += 1 }
    guard end > at, line.byte(end) == UInt8(ascii: "#"), line.byte(end + 1).isDigit else { return }
    end += 1
    while line.byte(end).isDigit { end += 1 }
    guard line.hasPrefix(": ", at: end) else { return }
    at = end + 2
    guard line.byte(at) == UInt8(ascii: "*"), line.byte(at + 1).isDigit else { return }
    end = at + 1
    while line.byte(end).isDigit { end += 1 }
    if line.byte(end) == UInt8(ascii: " ") { at = end + 1 }
  }

  /// The end of a logger's name before ` - `, of PostgreSQL's `user@database`, of `pid=1`.
  private func nameEnd() -> Int? {
    var end = at
    var isAccount = false
    while line.byte(end).isAlphanumeric || [0x2E, 0x5F, 0x2D, 0x40, 0x3D].contains(line.byte(end)) {
      if line.byte(end) == UInt8(ascii: "@") { isAccount = true }
      end += 1
    }
    guard end > at, line.byte(at).isLetter, line.byte(end) == UInt8(ascii: " ") else { return nil }
    let isField =
      line.hasPrefix("pid=", at: at) || line.hasPrefix("tid=", at: at)
      || line.hasPrefix("class=", at: at) || line.hasPrefix("jid=", at: at)
      || line.hasPrefix("elapsed=", at: at) || line.hasPrefix("request_id=", at: at)
    return isAccount || isField || line.hasPrefix(" - ", at: end) ? end : nil
  }

  /// Skips a part of a header that is not a level, such as `[main]`; false ends the walk.
  private mutating func skipToken() -> Bool {
    let byte = line.byte(at)
    let start = at
    switch byte {
    case UInt8(ascii: "["), UInt8(ascii: "<"), UInt8(ascii: "("):
      let close: UInt8 = byte == UInt8(ascii: "[") ? 0x5D : byte == UInt8(ascii: "<") ? 0x3E : 0x29
      guard let end = line.firstIndex(of: close, from: at), end - at <= 64 else { return false }
      at = end + 1
    case UInt8(ascii: "{"):
      // ClickHouse's query id, Airflow's source location.
      guard let end = line.firstIndex(of: UInt8(ascii: "}"), from: at), end - at <= 64,
        line.byte(end + 1) == UInt8(ascii: " "),
        (at..<end).allSatisfy({ line.byte($0) != 0x20 && line.byte($0) != 0x22 })
      else { return false }
      at = end + 1
    default:
      if let end = nameEnd() {
        at = end
      } else if byte == UInt8(ascii: "#"), line.byte(at + 1).isDigit {
        // Ruby's process number, whose bracket the separators take.
        at += 1
        while line.byte(at).isDigit { at += 1 }
        guard line.byte(at) == UInt8(ascii: "]") else { return false }
        at += 1
      } else if byte.isDigit {
        while line.byte(at).isDigit || line.byte(at) == UInt8(ascii: "#") { at += 1 }
      } else if byte.isUpper {
        while line.byte(at).isUpper { at += 1 }
        guard at - start <= 5 else { return false }
      }
      // A zone name, an id: it ends at a blank.
      guard at > start, line.byte(at) == UInt8(ascii: " ") || line.byte(at) == UInt8(ascii: ":")
      else { return false }
    }
    skipSeparators()
    return at < line.count
  }
}
