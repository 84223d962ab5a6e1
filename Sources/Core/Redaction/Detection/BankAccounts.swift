import Basics
import BuiltInPatterns

/// IBANs, whole or in groups of four: `DE89 3704 0044 0532 0130 00`.
///
/// One code in 97 has right check digits by chance, so the country and its length count too.
enum BankAccounts {
  private static let lengths: [String: Int] = Dictionary(
    BuiltInPatterns.words("iban/lengths").map { entry in
      (entry.prefix(2).lowercased(), Int(entry.dropFirst(2)) ?? 0)
    }
  ) { first, _ in first }

  /// The IBAN that begins at `start`, where a word must begin.
  static func span(in bytes: [UInt8], at start: Int) -> SecretSpan? {
    guard bytes.at(start + 2).isDigit, bytes.at(start + 3).isDigit,
      let length = lengths[bytes[start..<(start + 2)].lowercased]
    else { return nil }
    var (characters, end): ([UInt8], Int) = ([], start)
    while characters.count < length {
      if characters.count.isMultiple(of: 4), bytes.at(end).isOne(of: " -") { end += 1 }
      guard bytes.at(end).isAlphanumeric else { return nil }
      characters.append(bytes[end])
      end += 1
    }
    // A hexadecimal id may begin with `be` or `de`.
    let isID =
      characters.allSatisfy(\.isHexDigit) && characters.dropFirst(2).contains(where: \.isLower)
    guard !bytes.at(end).isAlphanumeric, !isID, hasCheckDigits(characters) else { return nil }
    return SecretSpan(range: start..<end, kind: .iban)
  }

  /// ISO 13616: with the first group moved to the end and `A` as 10, the number is 1 modulo 97.
  private static func hasCheckDigits(_ characters: [UInt8]) -> Bool {
    let rest = (characters.dropFirst(4) + characters.prefix(4)).reduce(0) { rest, byte in
      byte.isDigit
        ? (rest * 10 + Int(byte - UInt8(ascii: "0"))) % 97
        : (rest * 100 + Int((byte | 0x20) - UInt8(ascii: "a")) + 10) % 97
    }
    return rest == 1
  }
}
