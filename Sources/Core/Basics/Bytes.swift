// Loops over bytes for the modules that a release compiles without optimisation. There the generic
// algorithms of the standard library are many times slower.

extension [UInt8] {
  /// The parts between line feeds, including empty ones and the part after the last line feed.
  package func splitAtLineFeeds() -> [ArraySlice<UInt8>] {
    split(separator: 0x0a, omittingEmptySubsequences: false)
  }

  /// Whether the bytes are valid UTF-8 without a zero byte.
  package var isUTF8Text: Bool { !contains(0) && String(validating: self, as: UTF8.self) != nil }
}

extension String {
  /// The two sides of `NAME=value`; nil without an equals sign.
  package var assignment: (name: String, value: String)? {
    utf8.firstIndex(of: UInt8(ascii: "=")).map { sign in
      (String(self[..<sign]), String(self[utf8.index(after: sign)...]))
    }
  }

  /// Whether the bytes of `part` occur in the text; unlike `contains`, it normalises no characters.
  package func containsBytes(of part: String) -> Bool {
    let (text, wanted) = (Array(utf8), Array(part.utf8))
    return wanted.isEmpty
      || text.indices.contains { text[$0] == wanted[0] && text[$0...].starts(with: wanted) }
  }

  /// The text with each scalar for which `escape` gives a text replaced by that.
  package func escaping(_ escape: (Unicode.Scalar) -> String?) -> String {
    unicodeScalars.reduce(into: "") { result, scalar in result += escape(scalar) ?? String(scalar) }
  }
}
