/// A comment of a YAML text, from `#` to the end of its line.
package struct YAMLComment: Sendable, Equatable {
  /// The bytes in the source from `#` on, 0-based, without the line break.
  package var range: Range<Int>
  /// Whether only blanks precede it on its line.
  package var isWholeLine: Bool
}
