import LogStream

/// Searches by bytes; `contains` and `firstRange` compare characters, which is a hundred times slower.
extension StringProtocol where SubSequence == Substring {
  package func holds(_ word: StaticString) -> Bool { range(ofBytes: word) != nil }

  /// The first range of an ASCII word.
  func range(ofBytes word: StaticString) -> Range<String.Index>? {
    let bytes = self[...].utf8
    var text = self[...]
    let offset = text.withUTF8 { ByteText(UnsafeRawBufferPointer($0)).firstIndex(of: word) }
    guard let offset else { return nil }
    let start = bytes.index(bytes.startIndex, offsetBy: offset)
    return start..<bytes.index(start, offsetBy: word.utf8CodeUnitCount)
  }

  /// The same as `prefix`, which counts the characters of a short text too.
  func bounded(to length: Int) -> Substring { utf8.count <= length ? self[...] : prefix(length) }
}
