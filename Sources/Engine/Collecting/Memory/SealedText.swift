import Basics
import Redaction

/// A file's text with a seal in place of each secret: a word with its length and its keyed hash.
///
/// A seal is made of letters and digits, so the file keeps its syntax and its lines.
struct SealedText {
  private struct Seal {
    let range: Range<Int>
    let length: Int
    let hash: UInt64
  }

  /// The bytes on both sides of a secret, and its length.
  private struct Setting: Hashable {
    let before: UInt8
    let length: Int
    let after: UInt8
  }

  let text: String
  private let seals: [Seal]

  private static let prefix = Array("Sealed".utf8)
  private static let lengthDigits = 6
  private static let hashDigits = 16
  private static let lineFeed = UInt8(ascii: "\n")

  /// Finds the seals of a stored text.
  init(_ text: String) {
    self.text = text
    let bytes = Array(text.utf8)
    seals = bytes.ranges(of: Self.prefix).compactMap { start in
      let digits = bytes[start.upperBound...].prefix(Self.lengthDigits + Self.hashDigits)
      guard digits.count == Self.lengthDigits + Self.hashDigits,
        let length = Self.number(digits.prefix(Self.lengthDigits)).flatMap(Int.init(exactly:)),
        let hash = Self.number(digits.suffix(Self.hashDigits))
      else { return nil }
      return Seal(range: start.lowerBound..<digits.endIndex, length: length, hash: hash)
    }
  }

  /// Seals some ranges of a text, which may overlap; earlier seals and blanks at the ends stay.
  init(sealing ranges: [Range<Int>], of bytes: [UInt8], key: HashKey) {
    var open = RangeSet<Int>()
    for range in ranges { open.insert(contentsOf: range) }
    for seal in SealedText(String(decoding: bytes, as: UTF8.self)).seals {
      open.remove(contentsOf: seal.range)
    }
    let lines = open.ranges.flatMap { range in bytes[range].split(separator: Self.lineFeed) }
    let secrets = lines.map { line in line.trimming(while: \.isSpace) }
    let replacements = secrets.filter { secret in !secret.isEmpty }.map { secret in
      let digits =
        Self.digits(UInt64(secret.count), count: Self.lengthDigits)
        + Self.digits(key.hash(secret), count: Self.hashDigits)
      return (secret.indices, Self.prefix + digits.utf8)
    }
    self.init(Self.text(bytes, replacing: replacements))
  }

  var hasSeals: Bool { !seals.isEmpty }

  /// The text before the first seal; nil without one.
  var start: String? {
    seals.first.map { seal in
      String(decoding: text.utf8.prefix(seal.range.lowerBound), as: UTF8.self)
    }
  }

  /// The seals as they appear in the text.
  var words: [String] {
    let bytes = Array(text.utf8)
    return seals.map { seal in String(decoding: bytes[seal.range], as: UTF8.self) }
  }

  /// The length of each sealed secret, by its hash.
  var secrets: [UInt64: Int] {
    Dictionary(seals.map { seal in (seal.hash, seal.length) }) { first, _ in first }
  }

  /// The text with a placeholder for each seal.
  func showingSeals(as placeholder: String) -> String {
    Self.text(
      Array(text.utf8), replacing: seals.map { seal in (seal.range, Array(placeholder.utf8)) })
  }

  /// The text with the secrets that the present file still has; only the changed ones stay sealed.
  ///
  /// They are found by their hashes, since an edit may have removed what marked them as secrets.
  func opened(by present: String, key: HashKey) -> SealedText {
    guard hasSeals else { return self }
    let (bytes, file) = (Array(text.utf8), Array(present.utf8))
    let candidates =
      Self.ranges(in: file, fitting: Set(seals.map { seal in Self.setting(of: seal, in: bytes) }))
      + HashedSecrets(secrets, key: key).ranges(in: file)
    let known = Dictionary(candidates.map { range in (key.hash(file[range]), range) }) { $1 }
    let replacements = seals.compactMap { seal in
      known[seal.hash].map { range in (seal.range, Array(file[range])) }
    }
    return SealedText(Self.text(bytes, replacing: replacements))
  }

  private static func setting(of seal: Seal, in bytes: [UInt8]) -> Setting {
    Setting(
      before: bytes[..<seal.range.lowerBound].last ?? lineFeed, length: seal.length,
      after: bytes[seal.range.upperBound...].first ?? lineFeed)
  }

  /// The parts of lines that have the length and the neighbours of a secret.
  private static func ranges(in file: [UInt8], fitting settings: Set<Setting>) -> [Range<Int>] {
    let byFirst = Dictionary(grouping: settings, by: \.before)
    var found: [Range<Int>] = []
    for line in file.splitAtLineFeeds() {
      for start in line.indices {
        let before = start == line.startIndex ? lineFeed : line[start - 1]
        for setting in byFirst[before] ?? [] where setting.length <= line.endIndex - start {
          let end = start + setting.length
          if line[end...].first ?? lineFeed == setting.after { found.append(start..<end) }
        }
      }
    }
    return found
  }

  private static func text(_ bytes: [UInt8], replacing parts: [(Range<Int>, [UInt8])]) -> String {
    let texts = parts.map { range, new in (range, String(decoding: new, as: UTF8.self)) }
    return String(decoding: bytes.replacing(ranges: texts), as: UTF8.self)
  }

  private static func digits(_ number: UInt64, count: Int) -> String {
    let digits = String(number, radix: 16)
    return String(repeating: "0", count: max(0, count - digits.count)) + digits
  }

  private static func number(_ digits: ArraySlice<UInt8>) -> UInt64? {
    digits.allSatisfy(\.isAlphanumeric)
      ? UInt64(String(decoding: digits, as: UTF8.self), radix: 16) : nil
  }
}
