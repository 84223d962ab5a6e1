import Basics

/// The kind of stack trace that a record is in.
package enum TraceState: CaseIterable {
  case none
  /// Within a Python traceback; after its last line; after the sentence that joins two of them.
  case python, pythonEnd, pythonJoined
  /// An exception's own line without frames yet, and within its frames (Java, Node, .NET).
  case exception, frames
  /// After `nested exception is:`, which has that exception on the next line.
  case nested
  case go
  /// V8's source excerpt before an error, and the lines after it.
  case node
  case php, rust
}

/// The state of the record that the next line may continue.
struct TraceContext {
  var state: TraceState
  /// Leading blanks and tabs of the record's first line.
  var indent: Int
  /// Whether the record's first line has a header.
  var hasHeader: Bool
  var level: Level?
  var lineCount: Int
  /// The number of lines held until a later line decides their record.
  var heldLines: Int
  /// Whether any held line is not blank.
  var holdsText: Bool
  /// The first line, borrowed.
  var firstLine: ByteText
}

/// Decides which lines belong to one stack trace or multi-line message.
package enum TraceRules {
  enum Decision {
    case continues(TraceState)
    /// Undecided: hold the line until the next one.
    case held(TraceState)
    case starts
  }

  static let maxHeldLines: Int = 8

  /// Decides whether a line continues a record; the line is not blank and has no header.
  static func classify(_ line: ByteText, after record: TraceContext) -> Decision {
    if SlowLogEntry.begins(record.firstLine) {
      return SlowLogEntry.continues(line, after: record) ? .continues(.none) : .starts
    }
    let indent = line.skippingBlanks(from: 0)
    if indent > record.indent { return classifyIndented(line, indent, after: record) }
    if isGroupBar(line, indent), record.state == .python { return .continues(.python) }
    if record.heldLines == 0, isNativeFrame(line, indent), isNativeAbort(record) {
      return .continues(record.state)
    }
    if hasNPMPrefix(line), hasNPMPrefix(record.firstLine) { return .continues(.none) }
    if line.hasPrefix("npm notice"), record.firstLine.hasPrefix("npm notice") {
      return .continues(.none)
    }
    if isRubyFrame(line) { return .continues(.frames) }
    if record.level ?? .info >= .error, isPartOfError(line, record.firstLine) {
      return .continues(record.state)
    }
    if !record.holdsText, isOfSQLAlchemy(line) { return .continues(record.state) }
    if line.hasPrefix("[stacktrace]") { return .continues(.php) }
    switch record.state {
    case .none: return classifyAfterPlain(line, after: record)
    case .python:
      if isPythonJoiner(line) { return .continues(.pythonJoined) }
      // An exception group is indented as a whole, its last line too.
      return record.indent == 0 && isExceptionLine(line) ? .continues(.pythonEnd) : .starts
    case .pythonEnd: return classifyAfterPythonError(line, after: record)
    case .pythonJoined:
      return isTraceback(line) ? .continues(.python) : .starts
    case .exception:
      // Python prints no traceback for an exception without frames, such as one in `close()`.
      if isPythonJoiner(line) { return .continues(.pythonJoined) }
      if isCause(line) { return .continues(.exception) }
      if isClosing(line), record.lineCount > 1 { return .continues(.frames) }
      if opening(line) != .none { return .starts }
      if line.hasPrefix("Node.js v") { return .continues(.node) }
      return record.heldLines < maxHeldLines ? .held(.exception) : .starts
    case .nested: return isExceptionOpening(line) ? .continues(.exception) : .starts
    case .frames:
      if isCause(line) { return .continues(.exception) }
      if isClosing(line) || line.hasPrefix("Node.js v") { return .continues(.frames) }
      return isPHP(line) ? .continues(.php) : .starts
    case .go: return isGo(line) ? .continues(.go) : .starts
    case .node:
      if isClosing(line) || line.hasPrefix("Node.js v") { return .continues(.node) }
      if record.heldLines > 0, opening(line) == .exception { return .continues(.frames) }
      return record.lineCount <= 2 && record.heldLines == 0 ? .continues(.node) : .starts
    case .php:
      let isMonologLine = line.hasPrefix("[previous exception]") || line.hasPrefix("\"}")
      return isPHP(line) || isMonologLine ? .continues(.php) : .starts
    case .rust:
      if line.hasPrefix("stack backtrace:") || line.hasPrefix("note: ") { return .continues(.rust) }
      return record.lineCount == 1 ? .continues(.rust) : .starts
    }
  }

  /// Whether a line is no part of a trace, and cannot own the frames that may follow it.
  static func mayInterrupt(_ line: ByteText, _ record: TraceContext) -> Bool {
    guard record.indent == 0, !record.holdsText, line.byte(0) > 0x20 else { return false }
    if line.hasPrefix("{\"") { return line.hasSuffix("}") }
    let header = TextHeader.parse(line)
    guard ContainerLines.trace(of: line, message: header.message, header.isPresent) == .none else {
      return false
    }
    if !header.isPresent {
      guard case .starts = classify(line, after: record) else { return false }
    }
    // Only a Python traceback shows that it has not ended.
    if record.state == .python { return true }
    let mayBeException =
      line.contains("Error:") || line.contains("Exception") || line.hasSuffix(":")
      || !header.isPresent && (line.contains(": ") || !line.contains(" "))
    return !mayBeException && header.level ?? .info < .warning
  }

  /// Whether a line surely belongs to a trace, although other lines came between them.
  static func resumes(_ line: ByteText, _ state: TraceState) -> Bool {
    let indent = line.skippingBlanks(from: 0)
    switch state {
    case .python:
      return line.hasPrefix("  File \"") || indent >= 4 || isExceptionOpening(line)
        || isExceptionLine(line) && line.prefix(before: ":").contains(".")
    case .pythonEnd: return isPythonJoiner(line)
    case .pythonJoined: return isTraceback(line)
    case .exception, .frames, .node:
      return isCause(line) || isJavaFrame(line)
    case .go: return isGoFrame(line) || line.hasPrefix("\t/") || line.hasPrefix("created by ")
    case .php: return line.hasPrefix("#") && isPHP(line)
    case .none, .nested, .rust: return false
    }
  }

  /// Classifies a line that is indented further than the record's first:
  /// `  File "a.py", line 1, in f`.
  private static func classifyIndented(
    _ line: ByteText, _ indent: Int, after record: TraceContext
  ) -> Decision {
    let rest = line.dropping(indent)
    let isFrame = rest.hasPrefix("at ") || rest.hasPrefix("... ")
    if record.holdsText, record.state == .pythonEnd {
      return isExplanationInMessage(line) ? .continues(.pythonEnd) : .starts
    }
    if record.holdsText {
      if isFrame { return .continues(.frames) }
      // A message may quote an excerpt of a file.
      return record.state == .exception && record.heldLines < maxHeldLines
        ? .held(.exception) : .starts
    }
    if record.heldLines > 0, record.state == .none || record.state == .pythonEnd { return .starts }
    // A single blank is how pg_ctl, Flask and RabbitMQ start lines of their own.
    if record.state == .none, indent == 1, line.byte(0) == UInt8(ascii: " "), record.lineCount == 1,
      !isArrow(rest), !(isNativeFrame(line, indent) && isNativeAbort(record))
    {
      return .starts
    }
    // A note or a warning does not own a traceback that has lost its head, unless it announces it.
    if record.state == .none, record.level ?? .error < .error, isPythonFrame(line),
      !record.firstLine.hasSuffix(":")
    {
      return .starts
    }
    if isTraceback(line) {
      let isGroup = isGroupBar(line, indent) && record.state == .none
      return isGroup && !isError(record) ? .starts : .continues(.python)
    }
    switch record.state {
    case .exception where rest.hasSuffix("nested exception is:"): return .continues(.nested)
    case .exception, .nested: return .continues(isFrame ? .frames : .exception)
    case .pythonJoined: return .starts
    default: return .continues(record.state)
    }
  }

  /// Classifies a line after a record that is not a trace.
  private static func classifyAfterPlain(_ line: ByteText, after record: TraceContext) -> Decision {
    if awaitsException(record.level), !record.holdsText, isJavaException(line) {
      return .continues(.exception)
    }
    // Tomcat quotes all lines of the outer exception's message before it prints the root cause.
    if awaitsException(record.level), record.firstLine.contains(" threw exception [") {
      if line.hasSuffix(" with root cause") { return .continues(.none) }
      if record.heldLines < maxHeldLines, opening(line) == .none { return .held(.none) }
    }
    guard record.heldLines == 0 else { return .starts }
    // After frames that have lost their exception, the cause is all that tells the error.
    if isCause(line) { return isJavaFrame(record.firstLine) ? .starts : .continues(.exception) }
    if record.lineCount > 1, isClosing(line) { return .continues(.none) }
    if isPHP(line), record.lineCount > 1 || record.firstLine.contains("PHP ") {
      return .continues(.php)
    }
    // nginx copies all messages of a script into one entry, and Couchbase prints whole terms.
    if line.hasPrefix("PHP message: ") && record.firstLine.contains("FastCGI sent in stderr")
      || TextHeader.couchbase(record.firstLine) != nil
    {
      return .continues(.none)
    }
    // Django's default handler writes no header before the message of a traceback.
    if record.lineCount == 1, record.firstLine.hasPrefix("Internal Server Error: "),
      isTraceback(line)
    {
      return .continues(.python)
    }
    guard record.hasHeader, record.lineCount == 1 else { return .starts }
    // MySQL and MariaDB break their ready message in two.
    if line.hasPrefix("Version: '"), record.firstLine.hasSuffix("ready for connections.") {
      return .continues(.none)
    }
    if line.hasPrefix("goroutine "), record.firstLine.contains("panic") { return .continues(.go) }
    // A logger prints an exception below its error line; after an info line it is a separate crash.
    guard isError(record) else { return .starts }
    switch opening(line) {
    case .python: return .continues(.python)
    case .exception: return .continues(.exception)
    default: return .starts
    }
  }

  /// Whether the exception of a record with this level may still follow after a blank line.
  static func awaitsException(_ level: Level?) -> Bool { level ?? .info >= .warning }

  /// Whether a line begins with an exception and its package: `java.io.IOException: closed`.
  private static func isJavaException(_ line: ByteText) -> Bool {
    line.byte(0).isLower && line.prefix(before: ":").contains(".") && isExceptionOpening(line)
  }

  /// Whether a record is an error that an exception may follow; an access line is none.
  private static func isError(_ record: TraceContext) -> Bool {
    guard record.hasHeader else { return false }
    if let level = record.level { return level >= .warning }
    return !record.firstLine.contains(" HTTP/1.") && !record.firstLine.contains(" HTTP/2")
  }

  /// The trace that a record's first line or message opens: `fatal error: concurrent map writes`.
  package static func opening(_ line: ByteText) -> TraceState {
    if isTraceback(line) { return .python }
    if line.hasPrefix("panic: ") || line.hasPrefix("fatal error: ") || line.hasPrefix("goroutine ")
      || line.hasPrefix("unexpected fault address") || line.hasPrefix("SIGSEGV: ")
      || line.hasPrefix("SIGABRT: ") || line.hasPrefix("SIGQUIT: ")
      || line.hasPrefix("http: panic serving") || line.hasPrefix("runtime: ")
    {
      return .go
    }
    if line.hasPrefix("PHP Fatal error") || line.hasPrefix("Fatal error: Uncaught") { return .php }
    if line.hasPrefix("exception '"), line.contains("' with message '") { return .php }
    if line.hasPrefix("thread '"), line.contains("panicked at") { return .rust }
    if isNodeSource(line) { return .node }
    return isExceptionOpening(line) ? .exception : .none
  }

  /// Whether the text of a record holds a stack trace with its exception.
  package static func hasTrace(_ text: ByteText) -> Bool {
    guard text.firstIndex(of: UInt8(ascii: "\n")) != nil else { return false }
    if isRestOfTrace(text) { return isHeadlessTraceback(text) }
    return text.contains("Traceback (most recent call last)") || text.hasPrefix("panic: ")
      || text.contains("\n    at ") || text.contains("\n\tat ") || text.contains("\n   at ")
  }

  /// Whether a record is what another line has cut off from a trace.
  package static func isRestOfTrace(_ text: ByteText) -> Bool {
    let indent = text.skippingBlanks(from: 0)
    guard indent > 0 else { return false }
    let lastLine = text.dropping((text.lastIndex(of: 0x0A) ?? -1) + 1)
    return text.hasPrefix("at ", at: indent) || text.contains("  File \"")
      || isExceptionOpening(lastLine)
  }
}
