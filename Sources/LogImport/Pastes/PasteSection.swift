/// What is expected of the lines of a paste up to its next command or fence.
struct PasteSection: Equatable, Sendable {
  /// What a line is that has no form of its own.
  enum Content: Equatable, Sendable {
    case log
    /// What compose or the engine say themselves.
    case messages
    /// An engine response or a file; no log.
    case document
    /// Fenced source code, unless a line shows that it is a mislabelled log.
    case code
    /// Sentences, between which paragraphs of a log may stand.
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
