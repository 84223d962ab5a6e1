import Basics

/// The numbers of payment cards, whole or in groups: `4111 1111 1111 1111`.
///
/// One number in ten has a right check digit by chance, so the issuer's prefix and length count too.
enum CardNumbers {
  /// The first two digits and the lengths of Visa, Mastercard, Amex, JCB, Discover and UnionPay.
  private static let issuers: [(prefixes: ClosedRange<Int>, length: Int)] = [
    (40...49, 16), (51...55, 16), (22...27, 16), (34...34, 15), (37...37, 15), (35...35, 16),
    (60...65, 16),
  ]
  private static let maxWrittenLength = 19

  /// The number that begins at `start`, where a word must begin.
  static func span(in bytes: [UInt8], at start: Int) -> SecretSpan? {
    let firstGroup = bytes.run(from: start, limit: maxWrittenLength, while: \.isDigit)
    let separator = bytes.at(firstGroup)
    let isGrouped = firstGroup - start == 4 && separator.isOne(of: " -")
    guard isGrouped || firstGroup - start >= 15 else { return nil }
    var end = firstGroup
    while isGrouped, end - start < 17, bytes.at(end) == separator, bytes.at(end + 1).isDigit {
      end = bytes.run(from: end + 1, limit: 6, while: \.isDigit)
    }
    let digits = bytes[start..<end].filter(\.isDigit).map { Int($0 - UInt8(ascii: "0")) }
    // A part of a fraction, a name or an id is something else.
    let isPart =
      bytes.at(start - 1).isOne(of: ".-") || bytes.at(end).isTokenByte
      || bytes.has(".", at: end) && bytes.at(end + 1).isDigit
    guard !isPart, hasIssuer(digits), hasCheckDigit(digits), !PublicLabels.precede(start, in: bytes)
    else { return nil }
    return SecretSpan(range: start..<end, kind: .card)
  }

  private static func hasIssuer(_ digits: [Int]) -> Bool {
    issuers.contains {
      $0.length == digits.count && $0.prefixes.contains(digits[0] * 10 + digits[1])
    }
  }

  /// Luhn's formula: every second digit from the right counts with the digit sum of its double.
  private static func hasCheckDigit(_ digits: [Int]) -> Bool {
    let terms = digits.reversed().enumerated().map { position, digit in
      position.isMultiple(of: 2) ? digit : digit * 2 % 10 + digit / 5
    }
    return terms.reduce(0, +).isMultiple(of: 10)
  }
}
