import Basics

/// The parts of known secrets that show where a program has split one at its punctuation.
///
/// Compose takes the `nut49` of `Wal7$nut49` for a variable, and a parser of URLs the end of
/// `Wal7@nut49` for a part of the host. Their messages repeat that part.
struct SecretFragments: Sendable {
  /// The words of secrets, each with the byte before it.
  private var words: [ArraySlice<UInt8>: (secret: [UInt8], mark: UInt8)] = [:]
  /// What follows the first `@` of a secret.
  private var tails: [(bytes: ArraySlice<UInt8>, secret: [UInt8])] = []
  /// A bit for the length of each word, by its first byte; it spares most words a lookup.
  private var lengths = [UInt64](repeating: 0, count: 128)
  private var maxWords = 1024
  private var maxTails = 64

  /// Raises the bounds by what a secret may take.
  mutating func makeRoom(for secret: [UInt8]) {
    maxWords += secret.count(where: Self.isSeparator) + 1
    if secret.contains(UInt8(ascii: "@")) { maxTails += 1 }
  }

  /// Remembers the parts of a secret, apart from names that must stay readable.
  mutating func add(_ secret: [UInt8], keeping names: Set<String>) {
    guard secret.contains(where: { $0.isOne(of: "$@:/?#&; ") }) else { return }
    if let sign = secret.dropLast().firstIndex(of: UInt8(ascii: "@")), tails.count < maxTails {
      tails.append((secret[(sign + 1)...], secret))
    }
    for word in secret.split(whereSeparator: Self.isSeparator) where words.count < maxWords {
      // `prefix$DB_SUFFIX` means a variable.
      let isVariable = word.count > 3 && word.allSatisfy { $0.isUpper || $0 == 0x5f }
      guard word.count >= 2, !isVariable, !names.contains(String(decoding: word, as: UTF8.self))
      else { continue }
      lengths[Int(word[word.startIndex])] |= 1 &<< UInt64(word.count)
      words[word] = (secret, secret.at(word.startIndex - 1))
    }
  }

  /// The ranges of fragments that occur as whole words, with their secrets.
  func occurrences(in bytes: [UInt8]) -> [(Range<Int>, [UInt8])] {
    guard !words.isEmpty else { return [] }
    var found: [(Range<Int>, [UInt8])] = []
    var start = 0
    while start < bytes.count {
      let end = bytes.endOfWord(from: start, with: "_")
      defer { start = end + 1 }
      guard end > start, lengths[Int(bytes[start])] &>> UInt64(end - start) & 1 == 1 else {
        continue
      }
      let word = bytes[start..<end]
      guard let (secret, mark) = words[word], Self.isPart(word, after: mark, in: bytes) else {
        continue
      }
      found.append((word.indices, secret))
    }
    for sign in bytes.next(oneOf: "@", from: 0)..<bytes.count where bytes[sign] == UInt8(ascii: "@")
    {
      for (tail, secret) in tails {
        // Names of hosts are often printed in lower case.
        let before = bytes[..<sign].suffix(tail.count)
        guard before.elementsEqual(tail, by: { $0 | 0x20 == $1 | 0x20 }),
          Self.isSeparator(bytes.at(before.startIndex - 1))
        else { continue }
        found.append((before.indices, secret))
      }
    }
    return found
  }

  /// Whether a word of a secret means that secret here.
  ///
  /// The more ordinary it looks, the more the text around it has to say: `invalid port ":maple7"`,
  /// `The "word" variable is not set`.
  private static func isPart(_ word: ArraySlice<UInt8>, after mark: UInt8, in bytes: [UInt8])
    -> Bool
  {
    let isMixed = word.contains(where: \.isUpper) && word.contains(where: \.isLower)
    if isMixed, word.count >= 4, word.contains(where: \.isDigit) { return true }
    let isVariable = mark == UInt8(ascii: "$") && word.first?.isDigit == false
    if SecretValues.looksRandom(word) {
      let isQuoted =
        bytes.at(word.startIndex - 1).isOne(of: "\"':")
        && bytes.at(word.endIndex).isOne(of: "\"'\\")
      return isVariable || isQuoted || word.count >= 12 || word.count == bytes.count
    }
    let after = bytes[word.endIndex...].prefix(40).drop { $0.isOne(of: "\\\"") }
    let phrases = [" is not set", " variable is not", " are not set", " is replaced"]
    return isVariable
      && (word.count == bytes.count || phrases.contains { after.starts(with: $0.utf8) })
  }

  private static func isSeparator(_ byte: UInt8) -> Bool {
    !byte.isAlphanumeric && byte != UInt8(ascii: "_")
  }
}
