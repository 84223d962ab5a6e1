import LogStream

extension StringProtocol {
  /// Whether the text has the bytes of a word.
  ///
  /// `contains` compares characters, which is slow enough to show in each run.
  package func holds(_ word: StaticString) -> Bool {
    var text = Substring(self)
    return text.withUTF8 { ByteText(UnsafeRawBufferPointer($0)).contains(word) }
  }
}
