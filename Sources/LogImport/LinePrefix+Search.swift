import LogStream

extension LinePrefix {
  /// The prefix that the first lines of a file have; nil where programs' own lines begin at once.
  ///
  /// A prefix is only one where something surely begins behind it that does not begin before it.
  static func find(in lines: [ByteText]) -> LinePrefix? {
    guard !lines.isEmpty else { return nil }
    if lines.count(where: { LinePrefix.time.end(in: $0) != nil }) * 10 >= lines.count * 8 {
      return .time
    }
    let begun = lines.count { LogStart.isOne($0) }
    guard begun * 5 <= lines.count else { return nil }
    if isNumbered(lines) { return .number }
    for prefix in [LinePrefix.number, .file] where share(prefix, lines, begun) >= 8 {
      return prefix
    }
    if let same = same(lines), share(same, lines, begun) >= 6 { return same }
    if share(.pod, lines, begun) >= 8 { return .pod }
    return share(.name, lines, begun) >= 8 ? .name : nil
  }

  /// How many tenths of the lines have the prefix; 0 where it hides nothing.
  private static func share(_ prefix: LinePrefix, _ lines: [ByteText], _ begun: Int) -> Int {
    var (having, found) = (0, 0)
    for line in lines {
      guard let end = prefix.end(in: line) else { continue }
      // `redis.ConnectionError: …` is the program's own text.
      if line[0..<end].contains("Error:") || line[0..<end].contains("Exception:") { continue }
      having += 1
      if LogStart.isOne(line, at: end) { found += 1 }
    }
    return found > begun ? having * 10 / lines.count : 0
  }

  /// Whether each line has the number that follows the last line's.
  private static func isNumbered(_ lines: [ByteText]) -> Bool {
    guard lines.count >= 3, var last = number(of: lines[0]) else { return false }
    for line in lines.dropFirst() {
      // Blank lines are not among those that are looked at.
      guard let next = number(of: line), next > last, next <= last + 3 else { return false }
      last = next
    }
    return true
  }

  /// The bytes that most often stand before the start of something.
  private static func same(_ lines: [ByteText]) -> LinePrefix? {
    var counts: [[UInt8]: Int] = [:]
    for line in lines.prefix(100) where !LogStart.isOne(line) {
      guard let end = leadEnd(line) else { continue }
      counts[line[0..<end].withBytes { Array($0) }, default: 0] += 1
    }
    let most = counts.max { ($0.value, $1.key.count) < ($1.value, $0.key.count) }
    return most.map { .same($0.key) }
  }

  private static let maxLead = 48

  /// Where something begins behind marks and blanks, or behind one word.
  private static func leadEnd(_ line: ByteText) -> Int? {
    // A list of JSON is no line.
    if line.byte(0) == UInt8(ascii: "["), line.byte(1) == UInt8(ascii: "{") { return nil }
    var words = 0
    for at in 0..<min(maxLead, line.count) {
      let isWord = isWordByte(line.byte(at))
      if at > 0, !isWordByte(line.byte(at - 1)) || line.byte(at) == UInt8(ascii: "{") {
        // Behind a word, a level may be the program's own: `initdb: error: …`.
        let isSure =
          words == 0 || LogStart.beginsObject(line.dropping(at))
          || InstantParser.dateTime(line, at: at) != nil
        if isSure, LogStart.isOne(line, at: at) { return at }
      }
      if isWord, at == 0 || !isWordByte(line.byte(at - 1)) { words += 1 }
      if words > 1 { return nil }
    }
    return nil
  }

  private static func isWordByte(_ byte: UInt8) -> Bool {
    byte.isAlphanumeric || byte == UInt8(ascii: "-") || byte == UInt8(ascii: "_")
      || byte == UInt8(ascii: ".")
  }
}
