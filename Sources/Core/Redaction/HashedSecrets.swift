import Basics

/// Recognises secrets of which only a keyed hash and the length are known.
package struct HashedSecrets: Sendable {
  private let key: HashKey
  private let hashes: Set<UInt64>
  /// In ascending order.
  private let lengths: [Int]

  /// Each word of a text is hashed once for each length.
  private static let maxLength = 256

  /// Takes the length of each secret by its hash.
  package init(_ secrets: [UInt64: Int], key: HashKey) {
    self.key = key
    hashes = Set(secrets.keys)
    lengths = Set(secrets.values).filter((1...Self.maxLength).contains).sorted()
  }

  /// The ranges of the secrets that have no blank and end where a word ends; they may overlap.
  package func ranges(in bytes: [UInt8]) -> [Range<Int>] {
    guard let shortest = lengths.first else { return [] }
    var found: [Range<Int>] = []
    for word in bytes.split(whereSeparator: \.isSpace) where word.count >= shortest {
      for end in (word.startIndex + shortest)...word.endIndex
      where end == word.endIndex || !bytes[end].isAlphanumeric {
        for length in lengths.prefix(while: { length in end - length >= word.startIndex })
        where hashes.contains(key.hash(bytes[(end - length)..<end])) {
          found.append((end - length)..<end)
        }
      }
    }
    return found
  }
}
