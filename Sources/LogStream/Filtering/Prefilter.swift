/// Tells whether a line may matter, before it is made a record.
///
/// A value: each log has one of its own.
package protocol Prefilter: Sendable {
  /// Shows it a block of the log's lines, once, before the first question.
  mutating func prepare(for block: ByteText)

  /// Whether something that may matter stands in a line as the input has it, escapes and all.
  mutating func mayMatter(_ line: ByteText) -> Bool
}

/// Finds nothing: for whoever asks only how many lines there are.
package struct EmptyPrefilter: Prefilter {
  package init() {}

  package func prepare(for block: ByteText) {}

  package func mayMatter(_ line: ByteText) -> Bool { false }
}
