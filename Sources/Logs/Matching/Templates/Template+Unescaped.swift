extension Template {
  /// The longest part of a literal that JSON does not escape; empty where that is too short.
  package static func longestUnescapedPart(of literals: [[UInt8]], minLength: Int) -> [UInt8] {
    var longest: [UInt8] = []
    for literal in literals where literal.count > longest.count {
      var best = 0..<0
      var start = 0
      for end in 0...literal.count where end == literal.count || Self.isEscapedInJSON(literal[end])
      {
        if end - start > best.count { best = start..<end }
        start = end + 1
      }
      guard best.count > longest.count, best.count >= minLength else { continue }
      longest = best.count == literal.count ? literal : Array(literal[best])
    }
    return longest
  }

  /// Go's encoder and the engine's also escape the signs of HTML tags.
  private static func isEscapedInJSON(_ byte: UInt8) -> Bool {
    switch Unicode.Scalar(byte) {
    case "\"", "\\", "<", ">", "&": true
    default: false
    }
  }
}
