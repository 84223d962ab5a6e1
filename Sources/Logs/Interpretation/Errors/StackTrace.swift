import Basics
package import Findings
import Redaction

/// An error of a program with the places in its own code that led to it.
package struct StackTrace: Equatable, Sendable {
  /// The type and message of the error, without what the runtime writes around them.
  package var error: String
  /// The frames outside of libraries, the innermost first; never empty.
  package var frames: [StackFrame]

  private static let maxFrames = 8
  /// A syntax error has no header that would join its lines, and its place is this far above it.
  package static let maxLinesAbove = 5

  private static let compileError = "compile error: "

  /// The types of errors that only a change of the code ends, whatever the settings are.
  private static let mistakes = [
    "SyntaxError", "IndentationError", "TabError", "NameError", "UnboundLocalError",
    "AttributeError", "TypeError", "IndexError", "ZeroDivisionError", "RecursionError",
    "ReferenceError", "NoMethodError", "NullPointerException", "ClassCastException",
    "ArithmeticException", "ArrayIndexOutOfBoundsException", "IndexOutOfBoundsException",
    "NullReferenceException", "IndexOutOfRangeException", "DivideByZeroException", "Parse error",
    "panic: runtime error", "panic: assignment to entry in nil map", "panic: index out of bounds",
    "DivisionByZeroError", "ERROR: syntax error", "Error: Call to undefined", compileError,
  ]

  /// Whether the type of the error points to a mistake in the code.
  package var isMistakeInCode: Bool { Self.mistakes.contains(where: error.hasPrefix) }
}

extension StackTrace {
  package init?(_ error: LoggedError) {
    guard let frame = error.frame else { return nil }
    self.init(error: error.text, frames: [frame])
  }

  /// Reads the trace around the line of an error; nil without a frame of the program's own code.
  ///
  /// `written` is the line with its header, and `innermost` a frame that `above` has lost.
  package init?(
    _ message: Substring, above: [Substring], below: [Substring], written: Substring = "",
    innermost: StackFrame? = nil
  ) {
    var (above, message, below) = (above, message, below)
    if let refused = CompilerError.reason(message, before: below.first) {
      guard let frame = StackFrame(refused.place), !frame.isOfLibrary else { return nil }
      self.frames = [frame]
      error = SecretCut.text((Self.compileError + refused.message).prefix(Evidence.maxTextLength))
      return
    }
    if let cause = Self.innermostCause(in: below) {
      (above, message, below) = ([], below[cause], Array(below[(cause + 1)...]))
    }
    let isPanic = above.last?.holds(" panicked at ") == true
    let frames: [StackFrame]
    if above.suffix(Self.maxLinesAbove).contains(where: { $0.holds("File \"") }) {
      guard LineForm(message).isException || Self.endsTraceback(message) else { return nil }
      frames = [innermost].compactMap { $0 } + Self.quoted(above).reversed()
    } else {
      // The header of a record may hold the place: `psql:/init.sql:1: ERROR: …`.
      let own = StackFrame(message) ?? StackFrame(written)
      let isAlone = above.isEmpty && below.isEmpty
      guard own != nil || isPanic || !isAlone && Self.isError(message) else { return nil }
      // Node and Rust write the place of the error above it.
      let header = above.suffix(Self.maxLinesAbove).drop { $0.first == " " || $0.first == "\t" }
      let thrown = Self.quoted(Array(header)).filter { $0.text != nil || isPanic }.suffix(1)
      frames =
        [own].compactMap { $0 } + thrown + Self.withoutPassages(below).compactMap(StackFrame.init)
    }
    self.frames = Array(frames.filter { !$0.isOfLibrary }.distinct().prefix(Self.maxFrames))
    guard !self.frames.isEmpty else { return nil }
    // The header of a Rust panic has its message in the next line.
    let reason = message.holds(" panicked at ") && message.last == ":" ? below.first : nil
    let text = (isPanic || reason != nil ? "panic: " : "") + Self.bare(reason ?? message)
    error = SecretCut.text(text.prefix(Evidence.maxTextLength))
  }

  /// Leaves out the frames through which every error passes.
  ///
  /// Those are the callers of a servlet filter chain, and a `main` that has only called something.
  private static func withoutPassages(_ lines: [Substring]) -> [Substring] {
    zip([""] + lines, lines).filter { callee, line in
      let isMain = line.holds(".main(") || line.holds("Program.Main(") || line.holds(".<Main>$(")
      return !callee.holds("Chain.doFilter(") && !(isMain && callee.trimmed.hasPrefix("at "))
    }.map(\.1)
  }

  /// The index of the last `Caused by` that the program's own code led to.
  private static func innermostCause(in lines: [Substring]) -> Int? {
    let lead = "Caused by: "
    return lines.indices.last { index in
      lines[index].hasPrefix(lead)
        && withoutPassages(Array(lines[(index + 1)...].prefix { !$0.hasPrefix(lead) })).contains {
          StackFrame($0)?.isOfLibrary == false
        }
    }
  }

  /// The frames among some lines, each with the source line that Python or Node quotes below it.
  private static func quoted(_ lines: [Substring]) -> [StackFrame] {
    lines.indices.compactMap { index in
      guard var frame = StackFrame(lines[index]) else { return nil }
      let next = lines.dropFirst(index + 1).prefix(2)
      let isQuoted =
        frame.path.hasSuffix(".py") || next.dropFirst().first?.trimmingBlanks.first == "^"
      if isQuoted, let text = next.first, !text.holds("File \""), !text.hasPrefix("Traceback") {
        let source = text.trimmingBlanks
        frame.text = source.isEmpty ? nil : source
      }
      return frame
    }
  }

  /// Whether a line has the form of the last line of a Python traceback: `shop.NoTill: closed`.
  static func endsTraceback(_ message: Substring) -> Bool {
    let name = message.firstWord(with: "._")
    return (name.split(separator: ".").last?.first?.isUppercase == true || name.holds("."))
      && name.contains(where: \.isLowercase) && message[name.endIndex...].first ?? ":" == ":"
  }

  package static func isError(_ message: Substring) -> Bool {
    let name = bare(message).prefix { $0 != ":" && $0 != " " }
    return name.hasSuffix("Error") || name.hasSuffix("Exception") || name == "panic"
      || message.hasPrefix("fatal error: ") || LineForm(message).isException
  }

  /// The error without the runtime's introduction, its place, and the package of its type.
  static func bare(_ message: Substring) -> String {
    var text = message.trimmed.dropping("cause: ").dropping("caused by: ")
    for lead: StaticString in [
      "Uncaught ", "Unhandled exception. ", "Caused by: ", "---> ", "[cause]: ", "PHP ",
    ] {
      if let found = text.range(ofBytes: lead, within: 100) { text = text[found.upperBound...] }
    }
    if text.hasPrefix("Exception in thread \""), let end = text.range(ofBytes: "\" ") {
      text = text[end.upperBound...]
    }
    // Go's HTTP server outlives the panic of a handler, and names the client.
    if let start = text.range(ofBytes: "panic serving ", within: 100),
      let end = text[start.upperBound...].range(ofBytes: ": ")
    {
      text = "panic: " + text[end.upperBound...]
    }
    if let frame = StackFrame(text), let place = text.ranges(of: frame.path).last {
      let (before, after) = (text[..<place.lowerBound], text[place.upperBound...])
      let rest = after.dropFirst().range(ofBytes: ": ").map { after[$0.upperBound...] }
      text = before.hasSuffix(" in ") ? before.dropLast(4) : rest ?? text
      // Ruby names the type last: `divided by 0 (ZeroDivisionError)`.
      if frame.path.hasSuffix(".rb"), text.last == ")", let open = text.ranges(of: " (").last {
        text = "\(text[open.upperBound...].dropLast()): \(text[..<open.lowerBound])"[...]
      }
    }
    let type = text.firstWord(with: "._")
    if let dot = type.utf8.lastIndex(of: UInt8(ascii: ".")),
      type.hasSuffix("Error") || type.hasSuffix("Exception")
    {
      text = text[dot...].dropFirst()
    }
    return text.holds("  ")
      ? text.split(separator: " ").joined(separator: " ") : String(text.trimmed)
  }
}
