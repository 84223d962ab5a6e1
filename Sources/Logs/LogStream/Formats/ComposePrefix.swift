import Basics

/// The container prefix that `docker-compose logs` and `docker compose logs` write.
///
/// The name is padded to the longest name plus one, then follow a blank, a bar and a blank: so two
/// blanks or more come before the bar, which keeps most lines with a bar of their own apart. Only
/// v1 with a `container_name` writes a single one.
package struct ComposePrefix {
  /// Range of the name without its padding.
  package var name: Range<Int>
  /// The offset of the application's own text.
  package var payload: Int
  var format: ContainerFormat

  /// Reads a prefix, with or without colour; nil when the line has none.
  ///
  /// At least `blanks` blanks must precede the bar.
  package static func parse(_ line: ByteText, blanks: Int) -> ComposePrefix? {
    // `2026-01-01T10:` is no name, and is the start of most lines without one.
    if line.byte(13) == UInt8(ascii: ":"), let word = line.word(0),
      DigitWord.match(word, DigitWord.date) != nil
    {
      return nil
    }
    let start = skipEscapes(line, from: 0)
    var at = start
    while isNameByte(line.byte(at)) { at += 1 }
    guard at > start, line.byte(start).isAlphanumeric, at - start <= 255 else { return nil }
    let end = at
    while line.byte(at) == UInt8(ascii: " ") { at += 1 }
    guard at - end >= blanks, line.byte(at) == UInt8(ascii: "|") else { return nil }
    // `INFO   | text` has a padded level.
    if line.byte(end - 1).isUpper, LevelWord.isCommon(line[start..<end]) { return nil }
    at += 1
    // v1 resets the colour before the blank, v2 after it.
    at = skipEscapes(line, from: at)
    if line.byte(at) == UInt8(ascii: " ") {
      at += 1
    } else if at < line.count, line.byte(at) != UInt8(ascii: "\r") {
      return nil
    }
    if start > 0 { at = skipEscapes(line, from: at, resetOnly: true) }
    return ComposePrefix(name: start..<end, payload: at, format: format(line[start..<end]))
  }

  /// Infers the writer from a name: `t2v_1` is compose v1, `t2v-1` v2, `shop_db.1.x7q1@node1`
  /// Swarm.
  private static func format(_ name: ByteText) -> ContainerFormat {
    if name.firstIndex(of: UInt8(ascii: "@")) != nil { return .serviceLogs }
    var at = name.count
    while name.byte(at - 1).isDigit { at -= 1 }
    let hasNumber = at < name.count
    return hasNumber && name.byte(at - 1) == UInt8(ascii: "_") ? .composeV1 : .composeV2
  }

  /// Whether a name is one that compose or swarm gives a container: `web-1`, `shop_web_1`.
  package static func isReplica(_ name: ByteText) -> Bool {
    var end = name.count
    while name.byte(end - 1).isDigit { end -= 1 }
    let isNumbered =
      (1...3).contains(name.count - end)
      && "-_".utf8.contains(name.byte(end - 1))
    return name.byte(0).isLetter && (isNumbered || name.contains("@"))
  }

  package static func isNameByte(_ byte: UInt8) -> Bool {
    byte.isAlphanumeric || byte == UInt8(ascii: "-") || byte == UInt8(ascii: "_")
      || byte == UInt8(ascii: ".") || byte == UInt8(ascii: "@")
  }

  /// Skips terminal codes; only `ESC[0m` and `ESC[m` when `resetOnly`.
  private static func skipEscapes(_ line: ByteText, from start: Int, resetOnly: Bool = false) -> Int
  {
    var at = start
    while line.byte(at) == 0x1B {
      if resetOnly, !line.hasPrefix("[0m", at: at + 1), !line.hasPrefix("[m", at: at + 1) { break }
      at = TerminalCodes.end(of: line, at: at)
      if resetOnly { break }
    }
    return at
  }
}
