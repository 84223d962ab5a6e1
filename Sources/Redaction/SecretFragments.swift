import Basics

/// The parts of known secrets that compose takes for variables: the `nut49` of `Wal7$nut49`.
///
/// Warnings about unset variables, from compose and from this program, repeat such a part.
struct SecretFragments: Sendable {
  private var secrets: [[UInt8]: [UInt8]] = [:]
  private static let maxFragments = 1024

  /// Remembers what follows each `$` in a secret.
  mutating func add(_ secret: [UInt8]) {
    let parts = secret.split(separator: UInt8(ascii: "$"), omittingEmptySubsequences: false)
    for part in parts.dropFirst() where secrets.count < Self.maxFragments {
      let name = Array(part.prefix(while: Self.isNameByte))
      // `prefix$DB_SUFFIX` means a variable.
      let isVariable = name.count > 3 && name.allSatisfy { $0.isUpper || $0 == 0x5f }
      if name.count >= 2, !name[0].isDigit, !isVariable { secrets[name] = secret }
    }
  }

  /// The ranges of fragments that occur as whole words, with their secrets.
  ///
  /// A short or ordinary word counts only where it is used as the name of a variable:
  /// `The "word" variable is not set`.
  func occurrences(in bytes: [UInt8]) -> [(Range<Int>, [UInt8])] {
    guard !secrets.isEmpty else { return [] }
    return bytes.split { !Self.isNameByte($0) }.compactMap { word in
      guard let secret = secrets[Array(word)] else { return nil }
      let after = bytes[word.endIndex...].prefix(40).drop { "\\\"".utf8.contains($0) }
      let isName =
        word.count == bytes.count
        || [" is not set", " variable is not", " are not set", " is replaced"].contains {
          after.starts(with: $0.utf8)
        }
      return isName || SecretValues.looksRandom(word) ? (word.indices, secret) : nil
    }
  }

  private static func isNameByte(_ byte: UInt8) -> Bool {
    byte.isAlphanumeric || byte == UInt8(ascii: "_")
  }
}
