import LogStream

extension LinePrefix {
  /// Detects a prefix in the first lines of a file; nil if there is none.
  ///
  /// A prefix counts only if more lines start like a log record without it than with it.
  static func find(in lines: [ByteText]) -> LinePrefix? {
    guard !lines.isEmpty else { return nil }
    if lines.count(where: { LinePrefix.time.end(in: $0) != nil }) * 10 >= lines.count * 8 {
      return .time
    }
    let logged = lines.filter { !isAnnouncement($0) }
    let isAnnounced = logged.count < lines.count
    let ofPods = logged.count { isAnnounced ? pod.end(in: $0) != nil : hasGeneratedPod($0) }
    if ofPods > 0, ofPods * 10 >= logged.count * 8 { return .pod }
    let recordStarts = lines.count { LogStart.matches($0) }
    guard recordStarts * 5 <= lines.count else { return nil }
    if isNumbered(lines) { return .number }
    for prefix in [LinePrefix.number, .file] where share(prefix, lines, recordStarts) >= 8 {
      return prefix
    }
    if let same = same(lines), share(same, lines, recordStarts) >= 6 { return same }
    if share(.pod, lines, recordStarts) >= 8 { return .pod }
    return share(.name, lines, recordStarts) >= 8 ? .name : nil
  }

  /// The tenths of the lines that have the prefix; 0 if removing it reveals no record.
  private static func share(_ prefix: LinePrefix, _ lines: [ByteText], _ recordStarts: Int) -> Int {
    var (having, found) = (0, 0)
    for line in lines {
      guard let end = prefix.end(in: line) else { continue }
      // `redis.exceptions.ConnectionError: Error 111 …` is the program's own text.
      if line[0..<end].contains("Error:") || line[0..<end].contains("Exception:") { continue }
      having += 1
      if LogStart.matches(line, at: end) { found += 1 }
    }
    return found > recordStarts ? having * 10 / lines.count : 0
  }

  /// Whether the lines begin with ascending line numbers.
  private static func isNumbered(_ lines: [ByteText]) -> Bool {
    guard lines.count >= 3, var last = number(of: lines[0]) else { return false }
    for line in lines.dropFirst() {
      // Blank lines were filtered out, so numbers may be skipped.
      guard let next = number(of: line), next > last, next <= last + 3 else { return false }
      last = next
    }
    return true
  }

  /// The most frequent literal prefix before the start of a record: `> `, `web: `, `[db] `.
  private static func same(_ lines: [ByteText]) -> LinePrefix? {
    var counts: [[UInt8]: Int] = [:]
    for line in lines.prefix(100) where !LogStart.matches(line) {
      guard let end = leadEnd(line) else { continue }
      counts[line[0..<end].array, default: 0] += 1
    }
    let commonest = counts.max { ($0.value, $1.key.count) < ($1.value, $0.key.count) }
    return commonest.map { .same($0.key) }
  }

  private static let maxLead = 48

  /// The offset of a record that follows punctuation, blanks or one word.
  private static func leadEnd(_ line: ByteText) -> Int? {
    // A JSON array is no prefixed line.
    if line.byte(0) == UInt8(ascii: "["), line.byte(1) == UInt8(ascii: "{") { return nil }
    var words = 0
    for at in 0..<min(maxLead, line.count) {
      let isWord = isNameByte(line.byte(at))
      if at > 0, !isNameByte(line.byte(at - 1)) || line.byte(at) == UInt8(ascii: "{") {
        // Behind a word, a level may be the program's own: `initdb: error: …`.
        let isSure =
          words == 0 || LogStart.beginsObject(line.dropping(at))
          || InstantParser.dateTime(line, at: at) != nil
        if isSure, LogStart.matches(line, at: at) { return at }
      }
      if isWord, at == 0 || !isNameByte(line.byte(at - 1)) { words += 1 }
      if words > 1 { return nil }
    }
    return nil
  }
}
