import Basics

/// The lines of Python's tracebacks, and of the messages that end them.
extension TraceRules {
  /// Classifies an unindented line after the exception of a traceback.
  ///
  /// Nothing marks the further lines of a message, so they are held until a later line shows it.
  static func classifyAfterPythonError(_ line: ByteText, after record: TraceContext) -> Decision {
    if isPythonJoiner(line) { return .continues(.pythonJoined) }
    if record.heldLines == 0, isPythonDetail(line) { return .continues(.pythonEnd) }
    if isOfSQLAlchemy(line) { return .continues(.pythonEnd) }
    let mayBeRequest = !line.byte(0).isLetter || line.contains(" /")
    guard !mayBeRequest, opening(line) == .none, record.heldLines < maxHeldLines else {
      return .starts
    }
    return .held(.pythonEnd)
  }

  /// Whether an indented line explains the one before, as those of libpq, Django and Pydantic do.
  static func isExplanationInMessage(_ line: ByteText) -> Bool {
    line.hasPrefix("\t") && line.byte(1).isUpper || line.contains(" [type=")
      || line.contains(" (type=")
  }

  /// Whether a line is a frame with its function; the place of a syntax error has none.
  static func isPythonFrame(_ line: ByteText) -> Bool {
    line.hasPrefix("  File \"") && line.contains(", in ")
  }

  /// Whether a record is a traceback that has lost its first lines, and still has its exception.
  static func isHeadlessTraceback(_ text: ByteText) -> Bool {
    guard isPythonFrame(text.firstLine) else { return false }
    var start = 0
    while let end = text.firstIndex(of: 0x0A, from: start) {
      start = end + 1
      if text.byte(start).isLetter { return true }
    }
    return false
  }

  static func isTraceback(_ line: ByteText) -> Bool {
    line.byte(line.count - 1) == UInt8(ascii: ":")
      && line.hasSuffix("Traceback (most recent call last):")
  }

  /// Whether a line is part of a Python exception group:
  /// `| ExceptionGroup: many (1 sub-exception)`.
  static func isGroupBar(_ line: ByteText, _ indent: Int) -> Bool {
    let mark = line.byte(indent)
    return indent > 0 && (mark == UInt8(ascii: "|") || mark == UInt8(ascii: "+"))
  }

  /// Whether a line can end a Python traceback: `KeyError: 'x'`, or a bare name such as
  /// `SystemExit`.
  static func isExceptionLine(_ line: ByteText) -> Bool {
    var at = 0
    while isNameByte(line.byte(at)) { at += 1 }
    return at > 0 && !line.byte(0).isDigit
      && (at == line.count || line.byte(at) == UInt8(ascii: ":"))
  }

  static func isPythonJoiner(_ line: ByteText) -> Bool {
    line.hasPrefix("During handling of the above exception, another exception occurred:")
      || line.hasPrefix("The above exception was the direct cause of the following exception:")
  }

  /// Whether SQLAlchemy added a line to an error's message, which a program may print without a trace.
  static func isOfSQLAlchemy(_ line: ByteText) -> Bool {
    line.hasPrefix("[SQL:") || line.hasPrefix("[parameters: ")
      || line.hasPrefix("(Background on this error at: ")
  }

  /// Whether psycopg added a line to an exception.
  private static func isPythonDetail(_ line: ByteText) -> Bool {
    line.hasPrefix("DETAIL:")
      || line.hasPrefix("HINT:") || line.hasPrefix("LINE ") || line.hasPrefix("CONTEXT:")
  }
}
