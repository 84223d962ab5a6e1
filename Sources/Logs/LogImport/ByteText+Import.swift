import LogStream

extension ByteText {
  /// The length of the UTF-8 byte order mark at the start; 0 without one.
  var byteOrderMarkLength: Int { hasPrefix("\u{FEFF}") ? 3 : 0 }

  /// How many characters a terminal shows, as far as each is one code point.
  var characters: Int { withBytes { $0.count { $0 & 0xC0 != 0x80 } } }

  /// Whether it has only blanks and tabs.
  var isBlank: Bool { skippingBlanks(from: 0) >= count }

  /// The text without a carriage return at its end.
  var withoutReturn: ByteText { hasSuffix("\r") ? self[0..<(count - 1)] : self }

  /// The offset of the first blank, or the length without one.
  var firstWordEnd: Int { firstIndex(of: UInt8(ascii: " ")) ?? count }

  /// The offset of the next line feed, or the length without one.
  func lineEnd(from start: Int) -> Int { firstIndex(of: UInt8(ascii: "\n"), from: start) ?? count }

  /// The lines without their line feeds; nothing follows a last line feed.
  var lines: some Sequence<ByteText> {
    sequence(state: 0) { start in
      guard start < count else { return nil }
      let line = self[start..<lineEnd(from: start)]
      start += line.count + 1
      return line
    }
  }
}
