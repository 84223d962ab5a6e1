import Basics
import LogStream

/// Tests of a single line that the detection and the splitting of pastes share.
enum PasteLine {
  /// The line without colours and non-breaking spaces, and without the `^C` and carriage returns
  /// that a terminal leaves.
  static func cleaned(_ line: ByteText, in store: ByteStore) -> ByteText {
    var text = line.dropping(line.byteOrderMarkLength)
    if text.contains("\u{A0}") {
      store.removeAll()
      text.string.replacing("\u{A0}", with: " ").withByteText {
        TerminalCodes.append($0, to: store)
      }
      text = store.text
    } else if text.firstIndex(of: 0x1B) != nil {
      store.removeAll()
      TerminalCodes.append(text, to: store)
      text = store.text
    }
    while text.hasSuffix("\r") { text = text.withoutReturn }
    return withoutEcho(text)
  }

  private static func withoutEcho(_ line: ByteText) -> ByteText {
    var text = line
    while text.byte(0) == UInt8(ascii: "\r") || text.hasPrefix("^C") {
      text = text.dropping(text.hasPrefix("^C") ? 2 : 1)
    }
    return text
  }

  /// The line without the `> ` of a quoted mail or comment.
  static func unquoted(_ line: ByteText) -> ByteText {
    withoutEcho(line.dropping(line.hasPrefix("> ") ? 2 : line.hasPrefix(">") ? 1 : 0))
  }

  /// Whether a program surely wrote the line: it has a time or a level, or opens a stack trace.
  static func isLog(_ line: ByteText) -> Bool {
    let text = line.dropping(line.skippingBlanks(from: 0))
    return LogStart.matches(text) || TraceRules.opening(text) != .none
  }

  /// Compose's prefix, also behind the time that Docker Desktop puts in front.
  ///
  /// Unless prefixes are expected, the name must end in the number of a replica: tables and some
  /// log formats have a word before a bar, too.
  static func prefix(_ line: ByteText, isExpected: Bool) -> ComposePrefix? {
    let start = line.byte(0).isDigit ? LinePrefix.time.end(in: line) ?? 0 : 0
    let text = line.dropping(start)
    guard var prefix = ComposePrefix.parse(text, blanks: 1) else { return nil }
    let name = text[prefix.name]
    guard isExpected ? LevelWord.level(name) == nil : ComposePrefix.isReplica(name) else {
      return nil
    }
    prefix.name = (start + prefix.name.lowerBound)..<(start + prefix.name.upperBound)
    prefix.payload += start
    return prefix
  }

  /// Whether it is the header of `docker ps` or `compose ps`: `CONTAINER ID   IMAGE   STATUS`.
  static func isListingHeader(_ line: ByteText) -> Bool {
    (line.hasPrefix("CONTAINER ID ") || line.hasPrefix("NAME  ") || line.hasPrefix("NAMES  "))
      && line.contains("STATUS")
  }

  /// Whether it can be a row below that header: `59d9921da0c0   web     Up 39 seconds`.
  static func isListingRow(_ line: ByteText) -> Bool {
    guard line.byte(0).isAlphanumeric, let gap = line.firstIndex(of: "  "),
      ComposePrefix.parse(line, blanks: 1) == nil, InstantParser.dateTime(line, at: 0) == nil
    else { return false }
    // A level is padded, too, but a row has more columns.
    return line.dropping(line.skippingBlanks(from: gap)).contains("  ") || !isLog(line)
  }

  /// The container that wrote a line of the journal through the engine's journald driver.
  static func journalContainer(_ line: ByteText, _ tag: SyslogHeader.Tag) -> ByteText? {
    tag.isFromEngine || ComposePrefix.isReplica(line[tag.name]) ? line[tag.name] : nil
  }
}
