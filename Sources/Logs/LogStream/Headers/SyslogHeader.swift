import Basics

/// Parses the headers of RFC 5424 and RFC 3164, and their variants in the files of syslog daemons.
///
/// `<34>1 2026-11-23T00:00:00Z host app 1 ID47 [x y="z"] lost` and
/// `<11>Nov 23 00:00:01 vm web: again` are examples.
package enum SyslogHeader {
  /// Reads the priority, the time and the tag of a line that begins with a priority.
  ///
  /// The text behind them may have a header of its own, whose level wins.
  static func parse(_ line: ByteText) -> TextHeader? {
    guard let priority = priority(line) else { return nil }
    guard let tag = tag(line) else { return untagged(line, priority) }
    var header = TextHeader.afterSyslog(line, at: tag.text)
    header.time = tag.time ?? header.time
    // A structured text has its own level.
    if line.byte(tag.text) != UInt8(ascii: "{") { header.level = header.level ?? tag.level }
    return header
  }

  /// Parses `<34>Nov 23 00:00:00 text`, which has no tag.
  private static func untagged(
    _ line: ByteText, _ priority: (value: Int, end: Int)
  ) -> TextHeader? {
    var header: TextHeader
    if line.hasPrefix("1 ", at: priority.end) {
      guard let parts = rfc5424Parts(line, at: priority.end + 2) else { return nil }
      header = TextHeader.afterSyslog(line, at: parts.text)
      header.time = InstantParser.dateTime(line, at: priority.end + 2)?.nanoseconds ?? header.time
    } else if let clock = dayClock(line, at: priority.end) {
      header = TextHeader.afterSyslog(line, at: min(line.count, clock + 1))
    } else {
      return nil
    }
    header.level = header.level ?? level(priority: priority.value)
    return header
  }

  /// Parses a leading priority such as `<34>`, and returns its end too.
  private static func priority(_ line: ByteText) -> (value: Int, end: Int)? {
    guard line.byte(0) == UInt8(ascii: "<") else { return nil }
    var at = 1
    var value = 0
    while line.byte(at).isDigit, at < 4 {
      value = value * 10 + Int(line.byte(at) - 48)
      at += 1
    }
    guard at > 1, line.byte(at) == UInt8(ascii: ">"), value < 192 else { return nil }
    return (value, at + 1)
  }

  /// The end of `Nov 23 00:00:00`.
  private static func dayClock(_ line: ByteText, at start: Int) -> Int? {
    guard InstantParser.month(line, start) != nil else { return nil }
    return InstantParser.clock(line, at: start + 7)?.end
  }

  /// The tag of a line that a syslog daemon or `journalctl` wrote, with or without a priority.
  package struct Tag {
    package var name: Range<Int>
    /// The offset of the text.
    package var text: Int
    package var time: Int64?
    /// The leading priority, if any.
    var priority: Int?
    /// Whether the line has the form of an engine's log driver.
    package var isFromEngine = false

    /// The level of the priority, if a program chose it.
    var level: Level? {
      isFromEngine ? nil : priority.flatMap { SyslogHeader.level(priority: $0) }
    }

    /// The stream: the engine's driver sends stdout as info and stderr as err, by default with
    /// facility daemon (moby `daemon/logger/syslog`).
    var stream: Record.Stream? {
      guard let priority, isFromEngine || priority >> 3 == 3 else { return nil }
      return SyslogSeverity.stream(priority & 7)
    }
  }

  /// Reads `Nov 23 00:06:25 host tag[1]: text`, also with an ISO time, with `docker/` before the
  /// tag, and without a host; nil for every other line.
  package static func tag(_ line: ByteText) -> Tag? {
    let priority = priority(line)
    let start = priority?.end ?? 0
    if priority != nil, line.hasPrefix("1 ", at: start) {
      return rfc5424Tag(line, at: start + 2, priority?.value)
    }
    let instant = InstantParser.dateTime(line, at: start)
    guard let end = instant?.end ?? dayClock(line, at: start), line.byte(end) == UInt8(ascii: " ")
    else { return nil }
    guard let word = tagStart(line, at: end + 1, mayMissHost: priority != nil) else { return nil }
    let hasEnginePrefix = line.hasPrefix("docker/", at: word)
    let name = nameRange(line, at: hasEnginePrefix ? word + 7 : word)
    guard !name.isEmpty,
      // An application's `INFO worker[3]: text` has a level in the position of the host.
      word == end + 1 || LevelWord.level(line[(end + 1)..<(word - 1)]) == nil,
      let text = textStart(line, name, hasPriority: priority != nil, hasISOTime: instant != nil),
      // An application's own line may look alike (`… INFO main: text`), but has no process number.
      instant == nil || priority != nil || line.byte(name.upperBound) == UInt8(ascii: "[")
    else { return nil }
    return Tag(
      name: name, text: text, time: instant?.nanoseconds, priority: priority?.value,
      isFromEngine: hasEnginePrefix || isContainerID(line[name]))
  }

  /// The start of the tag, after the host; `/dev/log` and the engine's default format have no host.
  private static func tagStart(_ line: ByteText, at start: Int, mayMissHost: Bool) -> Int? {
    guard let blank = line.firstIndex(of: UInt8(ascii: " "), from: start) else { return nil }
    return mayMissHost && line.byte(blank - 1) == UInt8(ascii: ":") ? start : blank + 1
  }

  private static func nameRange(_ line: ByteText, at start: Int) -> Range<Int> {
    var end = start
    while isTagByte(line.byte(end)) { end += 1 }
    return start..<end
  }

  /// The offset of the text after `tag[1]: ` or `tag: `.
  ///
  /// For a message that came as RFC 5424, rsyslog writes an ISO time and `web[812] ` without a
  /// colon.
  private static func textStart(
    _ line: ByteText, _ name: Range<Int>, hasPriority: Bool, hasISOTime: Bool
  ) -> Int? {
    var end = name.upperBound
    if line.byte(end) == UInt8(ascii: "[") {
      guard let close = line.firstIndex(of: UInt8(ascii: "]"), from: end), close - end < 12 else {
        return nil
      }
      end = close + 1
      if hasISOTime, line.byte(end) == UInt8(ascii: " "), close > name.upperBound + 1,
        ((name.upperBound + 1)..<close).allSatisfy({ line.byte($0).isDigit })
      {
        return end + 1
      }
    }
    guard line.byte(end) == UInt8(ascii: ":"), end > name.upperBound || hasPriority else {
      return nil
    }
    return min(line.count, end + 2)
  }

  /// Parses the tag of an RFC 5424 line.
  ///
  /// The engine's driver writes it as both APP-NAME and MSGID, as in `vm web 812 web - words` (moby
  /// `daemon/logger/syslog`, `rfc5424formatterWithAppNameAsTag`).
  private static func rfc5424Tag(_ line: ByteText, at start: Int, _ priority: Int?) -> Tag? {
    let time = InstantParser.dateTime(line, at: start)?.nanoseconds
    guard time != nil || line.hasPrefix("- ", at: start),
      let parts = rfc5424Parts(line, at: start), !line[parts.name].equals("-")
    else { return nil }
    let hasEnginePrefix = line.hasPrefix("docker/", at: parts.name.lowerBound)
    let name = nameRange(line, at: parts.name.lowerBound + (hasEnginePrefix ? 7 : 0))
    guard !name.isEmpty else { return nil }
    return Tag(
      name: name, text: parts.text, time: time, priority: priority,
      isFromEngine: hasEnginePrefix || isContainerID(line[name])
        || line[parts.kind].equals(line[parts.name]))
  }

  /// Finds APP-NAME, MSGID and the text in an RFC 5424 line, from its time on.
  private static func rfc5424Parts(
    _ line: ByteText, at start: Int
  ) -> (name: Range<Int>, kind: Range<Int>, text: Int)? {
    var at = start
    var (name, kind) = (0..<0, 0..<0)
    for index in 0..<5 {
      guard let end = line.firstIndex(of: UInt8(ascii: " "), from: at) else { return nil }
      if index == 2 { name = at..<end }
      if index == 4 { kind = at..<end }
      at = end + 1
    }
    var text = afterStructuredData(line, at: at)
    if line.hasPrefix("\u{FEFF}", at: text) { text += 3 }
    return (name, kind, min(line.count, text))
  }

  private static func afterStructuredData(_ line: ByteText, at start: Int) -> Int {
    var at = start
    if line.byte(at) == UInt8(ascii: "-") { return at + 2 }
    while line.byte(at) == UInt8(ascii: "[") {
      var quoted = false
      while at < line.count, quoted || line.byte(at) != UInt8(ascii: "]") {
        if line.byte(at) == UInt8(ascii: "\"") { quoted.toggle() }
        if line.byte(at) == UInt8(ascii: "\\") { at += 1 }
        at += 1
      }
      at += 1
    }
    return at + 1
  }

  private static func isTagByte(_ byte: UInt8) -> Bool {
    byte.isAlphanumeric || byte == UInt8(ascii: "-") || byte == UInt8(ascii: "_")
      || byte == UInt8(ascii: ".") || byte == UInt8(ascii: "/")
  }

  /// Whether a tag is a container id such as `0123456789ab`, the engine's default (Docker's
  /// documentation, "Customize log driver output").
  static func isContainerID(_ name: ByteText) -> Bool {
    guard name.count == 12 || name.count == 64 else { return false }
    return (0..<name.count).allSatisfy {
      name.byte($0).isDigit || (0x61...0x66).contains(name.byte($0))
    }
  }

  /// The level of a priority that a program chose for its text.
  ///
  /// Err and info of the facilities daemon and local give no level: the engine's driver uses them
  /// for all of stderr and stdout.
  private static func level(priority: Int) -> Level? {
    let facility = priority >> 3
    let mayBeStream = facility == 3 || facility >= 16
    guard !mayBeStream || SyslogSeverity.stream(priority & 7) == nil else { return nil }
    return SyslogSeverity.level(priority & 7)
  }
}

/// The severities of RFC 5424, table 2, which journald and GELF have, too.
enum SyslogSeverity {
  static func level(_ number: Int) -> Level? {
    switch number {
    case 0: .fatal
    case 1...3: .error
    case 4: .warning
    case 5, 6: .info
    case 7: .debug
    default: nil
    }
  }

  /// The severity that a field's value names: one digit.
  static func number(_ value: ByteText) -> Int? {
    guard value.count == 1, (0x30...0x37).contains(value.byte(0)) else { return nil }
    return Int(value.byte(0) - 0x30)
  }

  /// The stream that an engine's log driver encodes as a severity.
  static func stream(_ number: Int) -> Record.Stream? {
    number == 3 ? .standardError : number == 6 ? .standardOutput : nil
  }
}
