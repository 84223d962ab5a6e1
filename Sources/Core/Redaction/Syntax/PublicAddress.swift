import Basics

/// Finds public IP addresses, which identify a client or reveal where a stack runs.
///
/// Private, loopback, link-local, shared and multicast ranges stay: they are what a diagnosis of
/// containers needs (RFC 6890 and the IANA special-purpose registries).
enum PublicAddress {
  private static let local: [IPNetwork] = [
    "0.0.0.0/8", "10.0.0.0/8", "100.64.0.0/10", "127.0.0.0/8", "169.254.0.0/16", "172.16.0.0/12",
    "192.0.0.0/24", "192.168.0.0/16", "198.18.0.0/15", "224.0.0.0/3",
    // Of IPv6, only 2000::/3 is global.
    "::/3", "4000::/2", "8000::/1",
  ].compactMap { text in IPNetwork(ArraySlice(text.utf8)) }

  /// The public addresses of a text outside some networks, in order, also behind colours and escapes.
  static func spans(in bytes: [UInt8], outside kept: [IPNetwork] = []) -> [SecretSpan] {
    let plain = DecodedView(unambiguousEscapesOf: bytes)
    let decoded = DecodedView(ambiguousEscapesOf: plain?.bytes ?? bytes)
    let text = decoded?.bytes ?? plain?.bytes ?? bytes
    return addresses(in: text).compactMap { range, address in
      guard isPublic(address, outside: kept),
        !FourPartVersion.stands(at: range, in: text, numbers: address.octets)
      else { return nil }
      let inPlain = decoded?.written(range) ?? range
      return SecretSpan(range: plain?.written(inPlain) ?? inPlain, kind: .address)
    }
  }

  static func isPublic(_ address: IPNetwork, outside kept: [IPNetwork]) -> Bool {
    let holdsAddress = { (network: IPNetwork) in network.contains(address) }
    return !local.contains(where: holdsAddress) && !kept.contains(where: holdsAddress)
  }

  private static func addresses(in bytes: [UInt8]) -> [(Range<Int>, IPNetwork)] {
    var found: [(Range<Int>, IPNetwork)] = []
    var index = 0
    while index < bytes.count {
      let wordEnd = bytes.endOfWord(from: index, with: "")
      let mayBegin = wordEnd - index <= 4 && bytes[index].isHexDigit
      if mayBegin, bytes.at(wordEnd).isOne(of: ".:"),
        let (end, address) = version4(in: bytes, at: index) ?? version6(in: bytes, at: index)
      {
        found.append((index..<end, address))
        index = end
      } else {
        index = wordEnd + 1
      }
    }
    return found
  }

  /// Four numbers that are no part of a longer row; a port behind them does not belong to them.
  private static func version4(in bytes: [UInt8], at start: Int) -> (Int, IPNetwork)? {
    guard !bytes.has(".", at: start - 1) || !bytes.at(start - 2).isDigit else { return nil }
    var end = start
    for part in 0..<4 {
      guard part == 0 || bytes.has(".", at: end) else { return nil }
      end = bytes.run(from: part == 0 ? end : end + 1, limit: 3, while: \.isDigit)
    }
    guard !bytes.at(end).isAlphanumeric, !bytes.has(".", at: end) || !bytes.at(end + 1).isDigit
    else { return nil }
    return IPNetwork(address: bytes[start..<end]).map { address in (end, address) }
  }

  /// Java and others write a port behind an IPv6 address without brackets.
  private static func version6(in bytes: [UInt8], at start: Int) -> (Int, IPNetwork)? {
    guard bytes.has(":", at: start + 4) || bytes.has("::", at: start + 2) else { return nil }
    let run = bytes.run(from: start, limit: 46) { byte in
      byte.isHexDigit || byte == UInt8(ascii: ":")
    }
    // `ffff` begins no address in `::ffff:93.184.216.34`, and `2a00` none in `::2a00:0:0:1`.
    guard !bytes.has("::", at: start - 2) else { return nil }
    let lastColon = bytes[start..<run].lastIndex(of: UInt8(ascii: ":")) ?? run
    for end in [run, lastColon] where !bytes.at(end).isAlphanumeric {
      if let address = IPNetwork(address: bytes[start..<end]) { return (end, address) }
    }
    return nil
  }
}
