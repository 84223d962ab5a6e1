import Basics
import Intake
import LogStream

/// Tells from the bytes of records that `--grep` cannot match them, however they are shown.
///
/// A shown record consists of parts of its text, with escapes resolved and control characters
/// escaped, and of a request's status and duration. Blanks, `=` and quotes join these parts.
struct WordSieve {
  /// The longest piece of a word that must be within one part of the text.
  private struct Needle {
    let bytes: [UInt8]
    /// The same without a start that may be the end of an escape such as `\u001b`.
    let tail: [UInt8]

    init?(_ word: [UInt8]) {
      let pieces = word.split { byte in byte <= 0x20 || "=\"\\".utf8.contains(byte) }
        .filter { piece in !Self.mayBeComputed(piece) }
      // The replacement character stands for any invalid byte.
      guard let longest = pieces.max(by: { left, right in left.count < right.count }),
        !word.contains("\u{FFFD}".utf8)
      else { return nil }
      let digits = longest.trimmingPrefix("u".utf8)
      bytes = Array(longest)
      tail = Array(digits.dropFirst(digits.prefix(4).prefix(while: \.isHexDigit).count))
    }

    /// Whether it may be a part of a status, of a duration such as `4.2ms`, or of `id`.
    private static func mayBeComputed(_ piece: ArraySlice<UInt8>) -> Bool {
      let number = piece.prefix { byte in byte.isDigit || byte == UInt8(ascii: ".") }
      let rest = String(decoding: piece.dropFirst(number.count), as: UTF8.self)
      return rest.isEmpty ? number.count <= 3 : ["m", "s", "ms", "i", "d", "id"].contains(rest)
    }

    func mayBe(in text: ByteText) -> Bool {
      RecordChoice.contains(text, tail)
        && (tail.count == bytes.count || RecordChoice.contains(text, bytes) || !text.isPrintable)
    }
  }

  private let needles: [Needle]
  private let decoded = ByteStore()

  /// Takes words in lower case; nil if there is none, or if one may match any request.
  init?(_ words: [[UInt8]]) {
    needles = words.compactMap(Needle.init)
    guard !words.isEmpty, needles.count == words.count else { return nil }
  }

  /// False only if no word can match a record of this text, which may hold many.
  func mayMatch(_ text: ByteText) -> Bool {
    if hasNeedle(text) { return true }
    guard text.firstIndex(of: UInt8(ascii: "\\")) != nil else { return false }
    decoded.removeAll()
    Unescaping.append(text, to: decoded)
    return hasNeedle(decoded.text)
  }

  private func hasNeedle(_ text: ByteText) -> Bool {
    needles.contains { needle in needle.mayBe(in: text) }
  }
}
