/// Lines of one container that the prefilter skipped and only counted.
package struct SkippedLines: Sendable {
  /// As the input names the container; nil if unknown.
  package var container: String?
  /// The index of their file in a rotated set, in reading order.
  package var file: Int
  package var count: Int
}
