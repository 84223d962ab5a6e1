import LogStream

extension Template {
  /// What the placeholders take in the first match within a text; nil where there is none.
  package func captures(in text: String) -> [String]? {
    Array(text.utf8).withUnsafeBytes { bytes in
      firstMatch(in: ByteText(bytes))?.captures.map { String(decoding: bytes[$0], as: UTF8.self) }
    }
  }
}
