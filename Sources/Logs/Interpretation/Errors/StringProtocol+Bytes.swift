import Basics
import LogStream

/// Searches by bytes; `contains` and `firstRange` compare characters, which is a hundred times slower.
extension StringProtocol where SubSequence == Substring {
  package func holds(_ word: StaticString) -> Bool { withBytes { $0.contains(word) } }

  func withBytes<Result>(_ body: (ByteText) -> Result) -> Result {
    var text = self[...]
    return text.withUTF8 { body(ByteText(UnsafeRawBufferPointer($0))) }
  }

  /// The same as `trimmingPrefix`, which is slow even where the prefix is absent.
  func dropping(_ lead: StaticString) -> Substring {
    withBytes { $0.hasPrefix(lead) } ? dropFirst(lead.utf8CodeUnitCount) : self[...]
  }

  /// The text without white space at both ends.
  var trimmed: Substring {
    let isTrimmed = withBytes { bytes in
      (0x21..<0x7F).contains(bytes.byte(0)) && (0x21..<0x7F).contains(bytes.byte(bytes.count - 1))
    }
    return isTrimmed ? self[...] : trimming(while: \.isWhitespace)
  }

  /// The letters, numbers and ASCII `marks` with which the text begins.
  func firstWord(with marks: String) -> Substring {
    let length = withBytes { bytes -> Int? in
      let end = bytes.end(from: 0) { $0.isAlphanumeric || marks.utf8.contains($0) }
      return bytes.byte(end) < 0x80 ? end : nil
    }
    return length.map { Substring(self[...].utf8.prefix($0)) }
      ?? prefix { $0.isLetter || $0.isNumber || marks.contains($0) }
  }

  /// The first range of an ASCII word within the first `length` characters.
  func range(ofBytes word: StaticString, within length: Int) -> Range<String.Index>? {
    holds(word) ? bounded(to: length).range(ofBytes: word) : nil
  }

  /// The first range of an ASCII word.
  package func range(ofBytes word: StaticString) -> Range<String.Index>? {
    guard let offset = withBytes({ $0.firstIndex(of: word) }) else { return nil }
    let bytes = self[...].utf8
    let start = bytes.index(bytes.startIndex, offsetBy: offset)
    return start..<bytes.index(start, offsetBy: word.utf8CodeUnitCount)
  }

  /// The same as `prefix`, which counts the characters of a short text too.
  func bounded(to length: Int) -> Substring {
    utf8.count <= length ? self[...] : prefix(length)
  }
}
