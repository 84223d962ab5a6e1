import Basics
import Findings
import Redaction

/// An error of a program with the places in its own code that led to it.
package struct StackTrace: Equatable, Sendable {
  /// The type and message of the error, without what the runtime writes around them.
  package var error: String
  /// The frames outside of libraries, the innermost first; never empty.
  package var frames: [StackFrame]

  private static let maxFrames = 8
  /// A syntax error has no header that would join its lines, and its place is this far above it.
  private static let maxLinesAbove = 5
  private static let maxLinesBelow = 12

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

  /// `/app/shop.py:9`: the innermost frame.
  package var place: String { frames.first.map { "\($0.path):\($0.line)" } ?? "" }
}

extension StackTrace {
  /// Finds the trace of a line among the records of its log; nil without a frame of its own code.
  init?(of line: ClassifiedLine, among records: [CandidateLine]) {
    guard let number = line.evidence.line, !line.isHarmless else { return nil }
    var (above, below) = Self.lines(around: number, of: line.candidate, records)
    var message = line.messageText[...]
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
      frames = [line.candidate.innermostFrame].compactMap { $0 } + Self.quoted(above).reversed()
    } else {
      // The header of a record may hold the place: `psql:/init.sql:1: ERROR: …`.
      let own = StackFrame(message) ?? StackFrame(line.evidence.text[...])
      guard own != nil || isPanic || Self.isError(message) else { return nil }
      // Node and Rust write the place of the error above it.
      let header = above.suffix(Self.maxLinesAbove).drop { $0.first == " " || $0.first == "\t" }
      let thrown = Self.quoted(Array(header)).filter { $0.text != nil || isPanic }.suffix(1)
      frames = [own].compactMap { $0 } + thrown + below.compactMap(StackFrame.init)
    }
    self.frames = Array(frames.filter { !$0.isOfLibrary }.distinct().prefix(Self.maxFrames))
    guard !self.frames.isEmpty else { return nil }
    // The header of a Rust panic has its message in the next line.
    let reason = message.holds(" panicked at ") && message.last == ":" ? below.first : nil
    let text = (isPanic || reason != nil ? "panic: " : "") + Self.bare(reason ?? message)
    error = SecretCut.text(text.prefix(Evidence.maxTextLength))
  }

  /// The index of the last `Caused by` that the program's own code led to.
  private static func innermostCause(in lines: [Substring]) -> Int? {
    let lead = "Caused by: "
    return lines.indices.last { index in
      lines[index].hasPrefix(lead)
        && lines[(index + 1)...].prefix { !$0.hasPrefix(lead) }.contains {
          StackFrame($0)?.isOfLibrary == false
        }
    }
  }

  /// The other lines of a line's record, and those of other records close to it.
  private static func lines(around number: Int, of own: CandidateLine, _ records: [CandidateLine])
    -> (above: [Substring], below: [Substring])
  {
    let near = records.filter { record in
      record.source == own.source && record.line != own.line
        && (-maxLinesAbove...maxLinesBelow).contains(record.line &- number)
    }
    let lines = (near + [own]).sorted { $0.line < $1.line }.flatMap { record in
      record.messageText.split(separator: "\n", omittingEmptySubsequences: false).enumerated()
        .map { (number: record.lineNumber(at: $0), text: $1, isOwn: record.line == own.line) }
    }
    let below = lines.filter { $0.number > number }.prefix { line in
      line.isOwn || !isError(line.text)
    }
    return (lines.filter { $0.number < number }.map(\.text), below.map(\.text))
  }

  /// The frames among some lines, each with the source line that Python or Node quotes below it.
  private static func quoted(_ lines: [Substring]) -> [StackFrame] {
    lines.indices.compactMap { index in
      guard var frame = StackFrame(lines[index]) else { return nil }
      let next = lines.dropFirst(index + 1).prefix(2)
      let isQuoted =
        frame.path.hasSuffix(".py") || next.dropFirst().first?.trimmingBlanks.first == "^"
      if isQuoted, let text = next.first, !text.contains("File \""), !text.hasPrefix("Traceback") {
        frame.text = text.trimmingBlanks.isEmpty ? nil : text.trimmingBlanks
      }
      return frame
    }
  }

  /// Whether a line has the form of the last line of a Python traceback: `shop.NoTill: closed`.
  private static func endsTraceback(_ message: Substring) -> Bool {
    let name = message.prefix { $0.isLetter || $0.isNumber || "._".contains($0) }
    return (name.split(separator: ".").last?.first?.isUppercase == true || name.contains("."))
      && name.contains(where: \.isLowercase) && message[name.endIndex...].first ?? ":" == ":"
  }

  private static func isError(_ message: Substring) -> Bool {
    let name = bare(message).prefix { $0 != ":" && $0 != " " }
    return name.hasSuffix("Error") || name.hasSuffix("Exception") || name == "panic"
      || message.hasPrefix("fatal error: ") || LineForm(message).isException
  }

  /// The error without the runtime's introduction, its place, and the package of its type.
  private static func bare(_ message: Substring) -> String {
    var text = message.trimming(while: \.isWhitespace)
    for lead: StaticString in [
      "Uncaught ", "Unhandled exception. ", "Caused by: ", "---> ", "PHP ",
    ] where text.holds(lead) {
      text =
        text.prefix(100).firstRange(of: lead.description).map { text[$0.upperBound...] } ?? text
    }
    if text.hasPrefix("Exception in thread \""), let end = text.firstRange(of: "\" ") {
      text = text[end.upperBound...]
    }
    // Go's HTTP server outlives the panic of a handler, and names the client.
    if text.holds("panic serving "), let start = text.prefix(100).firstRange(of: "panic serving "),
      let end = text[start.upperBound...].firstRange(of: ": ")
    {
      text = "panic: " + text[end.upperBound...]
    }
    if let frame = StackFrame(text), let place = text.ranges(of: frame.path).last {
      let (before, after) = (text[..<place.lowerBound], text[place.upperBound...])
      let rest = after.dropFirst().firstRange(of: ": ").map { after[$0.upperBound...] }
      text = before.hasSuffix(" in ") ? before.dropLast(4) : rest ?? text
      // Ruby names the type last: `divided by 0 (ZeroDivisionError)`.
      if frame.path.hasSuffix(".rb"), text.last == ")", let open = text.ranges(of: " (").last {
        text = "\(text[open.upperBound...].dropLast()): \(text[..<open.lowerBound])"[...]
      }
    }
    let type = text.prefix { $0.isLetter || $0.isNumber || "._".contains($0) }
    if let dot = type.lastIndex(of: "."), type.hasSuffix("Error") || type.hasSuffix("Exception") {
      text = text[dot...].dropFirst()
    }
    return text.split(separator: " ").joined(separator: " ")
  }
}

extension StackFrame {
  /// The innermost own frame of a Python traceback that is too long to be kept whole.
  ///
  /// The frames of a framework stand before it and those of a driver after it, so it is in the part
  /// that is cut out.
  static func innermost(ofLong message: UnsafeRawBufferPointer) -> StackFrame? {
    guard message.count > CandidateLine.maxMessageLength else { return nil }
    let (start, library) = (Array("  File \"".utf8), Array("/lib/python".utf8))
    var (end, next) = (message.count, message.count..<message.count)
    var hasFrames = false
    while let lineEnd = message[..<end].lastIndex(of: 0x0A) {
      let line = message[(lineEnd + 1)..<end]
      defer { (end, next) = (lineEnd, line.indices) }
      guard line.starts(with: start) else {
        if !hasFrames, message.count - lineEnd > CandidateLine.maxMessageLength { return nil }
        continue
      }
      hasFrames = true
      guard !line.indices.contains(where: { line[$0...].starts(with: library) }),
        var frame = StackFrame(String(decoding: line, as: UTF8.self)[...]), !frame.isOfLibrary
      else { continue }
      if message[next].starts(with: "    ".utf8), next.count <= Evidence.maxTextLength {
        frame.text = String(decoding: message[next], as: UTF8.self).trimmingBlanks
      }
      return frame
    }
    return nil
  }
}
