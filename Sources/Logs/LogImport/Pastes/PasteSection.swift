/// The expected content of a paste up to its next command or fence.
struct PasteSection: Equatable, Sendable {
  /// The default for lines that match no specific format.
  enum Content: Equatable, Sendable {
    case log
    /// Messages of compose or the engine.
    case messages
    /// An engine response or a file; no log.
    case document
    /// Fenced source code, unless a line shows that it is a mislabelled log.
    case code
    /// Prose, which may contain paragraphs of a log.
    case prose
    /// The output of a CI step that is no command of the engine.
    case step
  }

  var content: Content
  /// The container whose log this is, where the command names it.
  var container: String?
  /// Whether every line is one container's own, whatever it looks like.
  var isVerbatim = false
  /// Whether compose's prefixes are expected, so that any name before a bar is one.
  var expectsPrefixes = false
  /// Whether progress, pull and build lines are expected.
  var expectsStatus = false
  /// Whether it is the log of an earlier run: `kubectl logs --previous`.
  var isPrevious = false
}
