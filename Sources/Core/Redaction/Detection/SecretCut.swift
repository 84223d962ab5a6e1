/// Takes a part of a long text without exposing a secret.
///
/// Reports are redacted after their lines were shortened. A cut can split a secret or remove what
/// marks it, such as the name before it or the `@host` after it. So the text around each cut is
/// scanned first, and a secret that could not be found afterwards is left out.
package enum SecretCut {
  /// Bytes on each side of a cut in which a marker is looked for.
  package static let reach = 192
  /// The maximum bytes by which that range grows to hold whole words; a JWT is one word.
  private static let maxWord = 2048

  /// Returns a part of the string that it was sliced from.
  package static func text(_ part: Substring) -> String {
    var whole = part.base
    let start = whole.utf8.distance(from: whole.startIndex, to: part.startIndex)
    let range = start..<(start + part.utf8.count)
    return whole.withUTF8 { text(UnsafeRawBufferPointer($0), keeping: range) }
  }

  /// Returns a range of UTF-8 bytes as text; the range is clamped to the bounds.
  package static func text(_ bytes: UnsafeRawBufferPointer, keeping range: Range<Int>) -> String {
    let range = range.clamped(to: 0..<bytes.count)
    let cuts = [range.lowerBound, range.upperBound].filter { $0 > 0 && $0 < bytes.count }
    let omitted = cuts.flatMap { exposed(by: $0, in: bytes, keeping: range) }
    var result: [UInt8] = []
    var copied = range.lowerBound
    for span in SecretSpan.merged(omitted) {
      result += UnsafeRawBufferPointer(rebasing: bytes[copied..<span.range.lowerBound])
      // At a cut the caller writes its own mark.
      if span.range.lowerBound > range.lowerBound, span.range.upperBound < range.upperBound {
        result += "…".utf8
      }
      copied = span.range.upperBound
    }
    result += UnsafeRawBufferPointer(rebasing: bytes[copied..<range.upperBound])
    return String(decoding: result, as: UTF8.self)
  }

  /// The kept parts of the secrets near a cut that the scanner would miss after it.
  private static func exposed(
    by cut: Int, in bytes: UnsafeRawBufferPointer, keeping range: Range<Int>
  ) -> [SecretSpan] {
    var (start, end) = (max(0, cut - reach), min(bytes.count, cut + reach))
    while start > 0, cut - start < maxWord, !bytes[start - 1].isSpace { start -= 1 }
    while end < bytes.count, end - cut < maxWord, !bytes[end].isSpace { end += 1 }
    let before = spans(in: bytes, start..<end).filter { $0.range.overlaps(range) }
    guard !before.isEmpty else { return [] }
    let after = spans(in: bytes, (start..<end).clamped(to: range)).map(\.range)
    return before.filter { !after.contains($0.range) }.map {
      SecretSpan(range: $0.range.clamped(to: range), kind: $0.kind)
    }
  }

  private static func spans(in bytes: UnsafeRawBufferPointer, _ range: Range<Int>) -> [SecretSpan] {
    let text = Array(UnsafeRawBufferPointer(rebasing: bytes[range]))
    return (SecretScanner.spans(in: text) + PublicAddress.spans(in: text)).map {
      $0.moved(by: range.lowerBound)
    }
  }
}
