import Basics

/// A range of IP addresses, such as `172.40.0.0/16`; an address alone is a range of one.
struct IPNetwork: Hashable, Sendable {
  /// Four bytes for IPv4, and sixteen for IPv6.
  let octets: [UInt8]
  let prefixLength: Int

  /// Reads `ADDRESS` or `ADDRESS/BITS`.
  init?(_ text: ArraySlice<UInt8>) {
    let parts = text.split(separator: UInt8(ascii: "/"), maxSplits: 1)
    guard let address = parts.first.flatMap(IPNetwork.init(address:)),
      let length = parts.count == 1 ? address.prefixLength : Int(parts[1].lowercased),
      (0...address.prefixLength).contains(length)
    else { return nil }
    (octets, prefixLength) = (address.octets, length)
  }

  init?(address text: ArraySlice<UInt8>) {
    let hasColon = text.contains(UInt8(ascii: ":"))
    guard let octets = hasColon ? Self.version6(text) : Self.version4(text) else { return nil }
    (self.octets, prefixLength) = (octets, 8 * octets.count)
  }

  func contains(_ other: IPNetwork) -> Bool {
    guard other.octets.count == octets.count, other.prefixLength >= prefixLength else {
      return false
    }
    return octets.indices.allSatisfy { index in
      let freeBits = max(0, 8 * (index + 1) - prefixLength)
      return (octets[index] ^ other.octets[index]) >> freeBits == 0
    }
  }

  /// A number with a leading zero is a part of a date, and of no address.
  private static func version4(_ text: ArraySlice<UInt8>) -> [UInt8]? {
    var (octets, rest): ([UInt8], ArraySlice<UInt8>) = ([], text)
    octets.reserveCapacity(4)
    for _ in 0..<4 {
      guard octets.isEmpty || rest.popFirst() == UInt8(ascii: ".") else { return nil }
      let digits = rest.prefix(while: \.isDigit)
      guard digits.count == 1 || digits.first != UInt8(ascii: "0"),
        let octet = UInt8(String(decoding: digits, as: UTF8.self))
      else { return nil }
      octets.append(octet)
      rest = rest[digits.endIndex...]
    }
    return rest.isEmpty ? octets : nil
  }

  private static func version6(_ text: ArraySlice<UInt8>) -> [UInt8]? {
    let colon = UInt8(ascii: ":")
    let gap = text.indices.dropLast().first { index in
      text[index] == colon && text[index + 1] == colon
    }
    // The time in each line of an access log has hexadecimal groups too, but only four.
    guard let gap else { return text.count { byte in byte == colon } == 7 ? groups(text) : nil }
    guard let front = groups(text[..<gap]), let back = groups(text[(gap + 2)...]),
      front.count + back.count < 16
    else { return nil }
    return front + Array(repeating: 0, count: 16 - front.count - back.count) + back
  }

  /// The bytes of hexadecimal groups between colons.
  private static func groups(_ text: ArraySlice<UInt8>) -> [UInt8]? {
    guard !text.isEmpty else { return [] }
    var octets: [UInt8] = []
    for group in text.split(separator: UInt8(ascii: ":"), omittingEmptySubsequences: false) {
      guard group.count <= 4, let value = UInt16(group.lowercased, radix: 16) else { return nil }
      octets += [UInt8(value >> 8), UInt8(value & 0xff)]
    }
    return octets
  }
}
