/// A bundle has names such as `<address-7>` in place of public IP addresses.
///
/// Whatever reads an address reads such a name too, so that a bundle says what its stack said.
extension ByteText {
  /// The offset after the name of an address that begins at `start`.
  package func endOfAddressName(at start: Int) -> Int? {
    guard byte(start) == UInt8(ascii: "<"), hasPrefix("<address-", at: start) else { return nil }
    let digits = start + "<address-".utf8.count
    let close = self[0..<(digits + 10)].end(from: digits) { byte in (0x30...0x39).contains(byte) }
    return close > digits && byte(close) == UInt8(ascii: ">") ? close + 1 : nil
  }

  /// Whether the byte at an offset is one of the two brackets of such a name.
  package func isBracketOfAddressName(at offset: Int) -> Bool {
    guard byte(offset) == UInt8(ascii: ">") else { return endOfAddressName(at: offset) != nil }
    return (max(0, offset - 20)..<offset).contains { start in
      endOfAddressName(at: start) == offset + 1
    }
  }
}
