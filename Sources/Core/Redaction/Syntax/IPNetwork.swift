import Basics

/// A range of IP addresses, such as `172.40.0.0/16`; an address alone is a range of one.
struct IPNetwork: Hashable, Sendable {
  /// Four bytes for IPv4, and sixteen for IPv6.
  let octets: [UInt8]
  let prefixLength: Int

  /// Reads `ADDRESS` or `ADDRESS/BITS`.
  init?(_ text: ArraySlice<UInt8>) {
    let parts = text.split(separator: UInt8(ascii: "/"), maxSplits: 1)
    guard let address = parts.first, let octets = Self.version4(address) ?? Self.version6(address),
      let length = parts.count == 1 ? 8 * octets.count : Int(parts[1].lowercased),
      (0...8 * octets.count).contains(length)
    else { return nil }
    (self.octets, prefixLength) = (octets, length)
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
    let parts = text.split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
    let numbers = parts.compactMap { part in
      part.count > 1 && part.first == UInt8(ascii: "0") ? nil : UInt8(part.lowercased)
    }
    return parts.count == 4 && numbers.count == 4 ? numbers : nil
  }

  private static func version6(_ text: ArraySlice<UInt8>) -> [UInt8]? {
    guard let gap = text.firstRange(of: "::".utf8) else {
      return groups(text).flatMap { octets in octets.count == 16 ? octets : nil }
    }
    guard let front = groups(text[..<gap.lowerBound]), let back = groups(text[gap.upperBound...]),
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
