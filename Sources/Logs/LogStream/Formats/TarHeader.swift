/// The first block of a member of a tar archive.
package enum TarHeader {
  /// The size of a block in bytes.
  package static let size = 512

  /// Whether a block is a tar header with a correct checksum.
  package static func isOne(_ block: ByteText) -> Bool {
    guard block.count >= size, let wanted = number(block, 148, 8) else { return false }
    var sum = 0
    for at in 0..<size { sum += (148..<156).contains(at) ? 32 : Int(block.byte(at)) }
    return sum == wanted && block.byte(0) != 0
  }

  /// An octal number that blanks or NULs end, or GNU's base 256.
  package static func number(_ block: ByteText, _ start: Int, _ length: Int) -> Int? {
    if block.byte(start) & 0x80 != 0 {
      guard block.byte(start) == 0x80 else { return nil }
      var value = 0
      for at in (start + 1)..<(start + length) {
        guard value < Int.max >> 8 else { return nil }
        value = value << 8 | Int(block.byte(at))
      }
      return value
    }
    var at = start
    while at < start + length, block.byte(at) == UInt8(ascii: " ") { at += 1 }
    var value = 0
    var digits = 0
    while at < start + length, (48..<56).contains(block.byte(at)) {
      value = value << 3 | Int(block.byte(at) - 48)
      digits += 1
      at += 1
    }
    return digits > 0 && digits <= 12 ? value : nil
  }
}
