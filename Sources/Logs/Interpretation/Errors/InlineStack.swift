extension String {
  /// How the frames of PHP, Java, Node, .NET and Go begin where a logger has escaped the line breaks.
  private static let inlineStackStarts: [StaticString] = [
    #"\nStack trace:"#, " Stack trace: #0", #"\n#0 "#, #"\n\tat "#, #"\n    at "#, #"\n   at "#,
    #"\ngoroutine "#,
  ]

  /// The message of a line that holds its stack trace too; nil for any other line.
  ///
  /// A trace that goes on to a cause ends with more than frames, so it has no such part.
  package var beforeInlineStack: Substring? {
    guard let start = Self.inlineStackStarts.compactMap({ range(ofBytes: $0)?.lowerBound }).min(),
      !self[start...].holds("Caused by")
    else { return nil }
    return self[..<start]
  }
}
