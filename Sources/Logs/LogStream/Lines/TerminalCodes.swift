/// Removes colours and other terminal control sequences (ECMA-48).
package enum TerminalCodes {
  /// Appends `text` to `store` without its escape sequences.
  package static func append(_ text: ByteText, to store: ByteStore) {
    var from = 0
    while let escape = text.firstIndex(of: 0x1B, from: from) {
      store.append(text[from..<escape])
      from = end(of: text, at: escape)
    }
    store.append(text.dropping(from))
  }

  /// Removes the escape sequences from an offset of a store on; the store does not move.
  static func remove(from store: ByteStore, after start: Int) {
    guard store.text.firstIndex(of: 0x1B, from: start) != nil else { return }
    let coloured = store.text.dropping(start).array
    store.truncate(to: start)
    coloured.withByteText { append($0, to: store) }
  }

  /// Whether a line has a byte that `apply` acts on, or a NUL.
  static func occur(in line: ByteText) -> Bool {
    let found = line.firstIndex {
      ($0.vector() .< ByteVector(repeating: 0x20)) .| $0.matches(0xC2)
    } passes: {
      line.byte($0) < 0x20 && line.byte($0) != 0x09 || isShortIntroducer(line, at: $0)
    }
    return found != nil
  }

  /// Appends a line without its sequences, bells and what its backspaces erase.
  ///
  /// A move to the first column becomes a carriage return.
  static func apply(in line: ByteText, to store: ByteStore) {
    var (from, at) = (0, 0)
    while at < line.count {
      let byte = line.byte(at)
      let isSequence = byte == 0x1B || isShortIntroducer(line, at: at)
      guard isSequence || byte == 0x07 || byte == 0x08 || byte == 0x0E || byte == 0x0F else {
        at += 1
        continue
      }
      store.append(line[from..<at])
      from = isSequence ? end(of: line, at: at) : at + 1
      if byte == 0x08 { eraseCharacter(in: store) }
      if isSequence, returnsToStart(line[(at + 1)..<max(at + 1, from)].dropping(1)) {
        store.append(0x0D)
      }
      at = from
    }
    store.append(line.dropping(from))
  }

  /// U+009B stands for `ESC [`.
  private static func isShortIntroducer(_ text: ByteText, at: Int) -> Bool {
    text.byte(at) == 0xC2 && text.byte(at + 1) == 0x9B
  }

  /// `G` moves to a column, and `1000D` further left than a line is long.
  private static func returnsToStart(_ command: ByteText) -> Bool {
    command.equals("G") || command.equals("0G") || command.equals("1G")
      || command.hasSuffix("D") && command.count >= 4
  }

  private static func eraseCharacter(in store: ByteStore) {
    var last = store.count - 1
    while store.text.byte(last) & 0xC0 == 0x80, store.count - last < 4 { last -= 1 }
    if store.text.byte(last) >= 0x20 { store.truncate(to: last) }
  }

  /// The offset after the sequence that starts at `start`.
  static func end(of text: ByteText, at start: Int) -> Int {
    var at = start + 1
    switch text.byte(at) {
    case UInt8(ascii: "["),
      0x9B where text.byte(start) == 0xC2:
      at += 1
      while (0x20...0x3F).contains(text.byte(at)) { at += 1 }
      return (0x40...0x7E).contains(text.byte(at)) ? at + 1 : at
    case UInt8(ascii: "]"), UInt8(ascii: "P"), UInt8(ascii: "X"), UInt8(ascii: "^"),
      UInt8(ascii: "_"), UInt8(ascii: "k"):
      // A title or a link ends with BEL or ESC backslash; without an end, it may be the message.
      let close = text.end(from: at) { $0 != 0x07 && $0 != 0x1B }
      if text.hasPrefix("\u{1B}\\", at: close) { return close + 2 }
      return text.byte(close) == 0x07 ? close + 1 : at + 1
    case 0x30...0x7E: return at + 1
    case 0x20...0x2F:
      while (0x20...0x2F).contains(text.byte(at)) { at += 1 }
      return at + 1
    default: return at
    }
  }
}
