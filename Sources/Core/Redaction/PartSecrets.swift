import Basics

/// The secrets that one scan has found, as hashes by which a merge hides them in other parts.
///
/// A hash has far fewer bits than its secret, so a great many texts of that length fit it. Half of
/// the bits are the same in every scan and serve as an index; the others depend on the scan's key.
package struct PartSecrets: Codable, Sendable {
  struct Entry: Codable, Sendable {
    let kind: SecretKind
    let length: Int
    let index: UInt32
    let check: UInt32
  }

  package let key: [UInt8]
  let entries: [Entry]

  /// Of a longer secret only so many bytes make the index.
  static let maxIndexedLength = 48

  /// Nil without secrets.
  init?(_ secrets: [LoggedSecrets.Secret]) {
    guard !secrets.isEmpty else { return nil }
    let key = HashKey()
    self.key = key.bytes
    entries = secrets.map { secret in
      let head = secret.bytes.prefix(Self.maxIndexedLength)
      return Entry(
        kind: secret.kind, length: secret.bytes.count,
        index: Self.shortened(head.reduce(FNV.offsetBasis, Self.extended), length: head.count),
        check: Self.shortened(key.hash(secret.bytes[...]), length: head.count))
    }
    .sorted { one, other in one.check < other.check }
  }

  /// The unkeyed hash of a text with one more byte.
  static func extended(_ hash: UInt64, by byte: UInt8) -> UInt64 {
    (hash ^ UInt64(byte)) &* 0x9E37_79B9_7F4A_7C15
  }

  /// The first 13 bits for a secret of 6 bytes, and up to 24 for a longer one.
  static func shortened(_ hash: UInt64, length: Int) -> UInt32 {
    UInt32(truncatingIfNeeded: hash >> (64 - min(24, 10 + length / 2)))
  }
}

/// Finds the secrets of many parts in a text, in a time that does not grow with their number.
package struct PartSecretIndex: Sendable {
  private typealias Candidate = (entry: PartSecrets.Entry, key: HashKey)

  private var candidates: [UInt64: [Candidate]] = [:]
  private var hasLength = [Bool](repeating: false, count: PartSecrets.maxIndexedLength + 1)

  /// Nil if the parts have no secrets; entries that no scan writes are left out.
  package init?(_ parts: [PartSecrets]) {
    for part in parts {
      guard let key = HashKey(part.key) else { continue }
      for entry in part.entries where entry.length > 0 {
        let length = min(entry.length, PartSecrets.maxIndexedLength)
        hasLength[length] = true
        candidates[Self.slot(entry.index, length: length), default: []].append((entry, key))
      }
    }
    if candidates.isEmpty { return nil }
  }

  private static func slot(_ index: UInt32, length: Int) -> UInt64 {
    UInt64(length) << 32 | UInt64(index)
  }

  /// The secrets of a text, also behind escapes and in base64; they may overlap.
  func matches(in bytes: [UInt8]) -> [Redactor.Match] {
    var found = plainMatches(in: bytes)
    let views = [DecodedView(unambiguousEscapesOf: bytes), DecodedView(ambiguousEscapesOf: bytes)]
    for case let view? in views {
      found += plainMatches(in: view.bytes).map { match in
        (view.written(match.range), match.secret, match.kind)
      }
    }
    for word in bytes.split(whereSeparator: { byte in !byte.isBase64Byte })
    where word.count >= 8 && Base64.beginsWithASCII(word) {
      guard let match = Base64.decode(word).flatMap({ text in plainMatches(in: text).first }) else {
        continue
      }
      found.append((word.indices, match.secret, match.kind))
    }
    return found
  }

  /// The secrets that begin or end where a word does.
  private func plainMatches(in bytes: [UInt8]) -> [Redactor.Match] {
    func isBorder(_ index: Int) -> Bool {
      !bytes.at(index - 1).isAlphanumeric || !bytes.at(index).isAlphanumeric
    }
    var found: [Redactor.Match] = []
    let longest = hasLength.lastIndex(of: true) ?? 0
    for start in bytes.indices where !bytes[start].isSpace {
      let beginsWord = isBorder(start)
      var (hash, end) = (FNV.offsetBasis, start)
      while end < bytes.count, end - start < longest {
        hash = PartSecrets.extended(hash, by: bytes[end])
        end += 1
        let length = end - start
        guard hasLength[length],
          beginsWord || isBorder(end) || length == PartSecrets.maxIndexedLength,
          let listed = candidates[
            Self.slot(PartSecrets.shortened(hash, length: length), length: length)]
        else { continue }
        for (entry, key) in listed where entry.length <= bytes.count - start {
          let text = bytes[start..<(start + entry.length)]
          guard entry.check == PartSecrets.shortened(key.hash(text), length: length) else {
            continue
          }
          found.append((text.indices, text, entry.kind))
        }
      }
    }
    return found
  }
}
