import Basics
import BuiltInPatterns
import Findings
import LogStream
import Redaction

/// Finds the innermost error of one record: in its trace, in its fields, or in its message.
struct ErrorReading {
  private(set) var error: LoggedError
  /// The line that states the error, and its 0-based number in the record.
  private(set) var line: (text: Substring, index: Int)
  /// Whether the message ends with a reason from a field of its own.
  private(set) var hasCauseInField: Bool = false

  /// The fields in which loggers put a trace or an exception, the fullest first.
  private static let traceFields = [
    "err.stack", "error.stack", "error.stack_trace", "exception.stacktrace", "stack", "stack_trace",
    "exc_info", "traceback", "exception", "Exception", "@x", "err.message", "error.message",
  ]
  /// The fields in which they put the reason behind that exception.
  private static let causeFields = [
    "err.cause.message", "error.cause.message", "cause.message", "err.cause", "error.cause",
    "cause",
  ]
  /// The starts of lines that only go on with the error before them.
  private static let trailers = [
    "During handling of the above", "The above exception was", "(Background on this error",
    "[SQL: ", "[parameters: ", "<html",
  ]
  private static let separators: [String] = BuiltInPatterns.words("errors/separators")
  private static let usageHeadings: [String] = BuiltInPatterns.words("errors/usage-headings")
  private static let maxBytes = 1 << 17
  private static let maxCauseBytes = 600

  init(_ event: LogEvent) {
    let record = event.record
    // structlog has its message in `event`, which other loggers use for a name.
    let hasMessage = !record.message.isEmpty && record.message.count < record.text.count
    let message = (hasMessage ? record.message : record.fields["event"] ?? record.text)
      .string(limit: Self.maxBytes)
    let fields =
      record.fields.isEmpty
      ? [] : Self.traceFields.compactMap { record.fields.string(atPath: $0, limit: Self.maxBytes) }
    let field = fields.first { $0.utf8.count > 4 && !$0.hasPrefix("{") }
      .map { text in Self.withHeading(text, from: record.fields) }
    let reason = (field ?? event.reasons.first).flatMap { message.contains($0) ? nil : $0 }
    var text = message
    if let reason {
      let forms = reason.utf8.split(separator: 0x0A).lazy.map { LineForm(Substring($0)) }
      let isTrace = forms.count > 1 && forms.contains { $0.isFrame || $0.isException }
      text += (isTrace || reason.beforeInlineStack != nil ? "\n" : ": ") + reason
    }
    if text.holds(#"\n"#), text.beforeInlineStack != nil {
      text = text.replacing(#"\n"#, with: "\n").replacing(#"\t"#, with: "\t").replacing(
        #"\""#, with: "\"")
    }
    self.init(
      lines: text.utf8.split(separator: 0x0A, omittingEmptySubsequences: false).map(Substring.init))
    if let cause = Self.cause(among: record.fields), !text.contains(cause) {
      error.message = Self.bounded(error.message.isEmpty ? cause : "\(error.message): \(cause)")
      hasCauseInField = true
    }
  }

  /// The first line of the reason that a structured record gives beside its exception.
  private static func cause(among fields: RecordFields) -> String? {
    guard !fields.isEmpty else { return nil }
    let values = causeFields.compactMap { path in fields.string(atPath: path, limit: maxCauseBytes)
    }
    let stated = values.first { value in
      value.first?.isLetter == true && !["null", "undefined"].contains(value)
    }
    return stated.map { value in String(value.prefix { character in character != "\n" }) }
  }

  /// A Node.js stack whose first line has the type and the whole message of the error.
  ///
  /// Database drivers begin theirs with a plain `error:`, and only the message field has the causes.
  private static func withHeading(_ stack: String, from fields: RecordFields) -> String {
    guard let frames = stack.range(ofBytes: "\n    at ")?.lowerBound else { return stack }
    func field(_ name: String) -> String? {
      ["err.", "error."].firstResult { object in fields.string(atPath: object + name, limit: 2000) }
    }
    let heading = stack[..<frames]
    let stated = parts(of: heading)
    let plain = heading.hasPrefix("error: ") ? String(heading.trimmingPrefix("error: ")) : nil
    guard !heading.holds("\n"), let message = field("message") ?? plain,
      stated.type == nil || message.hasPrefix(stated.message)
    else { return stack }
    let type =
      stated.type ?? (field("type") ?? field("name")).flatMap { name in parts(of: name[...]).type }
    return "\(type ?? "Error"): \(message)\(stack[frames...])"
  }

  /// Reads at least one line.
  private init(lines: [Substring]) {
    let pythonChain = lines.count == 1 ? nil : ExceptionChain.ofPython(lines)
    let chain = lines.count == 1 ? [] : pythonChain ?? ExceptionChain.ofOtherRuntime(lines)
    let telling =
      MarkedMessage.begins(with: lines[0]) ? MarkedMessage.tellingLine(among: lines) : nil
    let index =
      chain.first { ExceptionChain.hasMessage(lines[$0]) } ?? chain.first ?? telling ?? 0
    let trace = (chain.isEmpty ? [0] : chain).firstResult { index in
      StackTrace(lines[index], above: Array(lines[..<index]), below: Array(lines[(index + 1)...]))
    }
    var (type, message) = Self.parts(
      of: chain.isEmpty ? trace?.error[...] ?? lines[index] : lines[index])
    let countsErrors = type != nil && message.first?.isNumber == true && message.holds(" error")
    if let status = Self.grpcStatus(announcedBy: message, in: lines[(index + 1)...]) {
      message = status
    } else if let problem = Self.problem(whileReading: message, in: lines[(index + 1)...]) {
      message += ": " + problem
    } else if countsErrors || (pythonChain != nil && message.last == ":") {
      message = Self.joining(message, withFirstItemOf: lines[(index + 1)...])
    } else if message.isEmpty || message.last == ":" || type == nil && !message.holds(" ") {
      // The line only announces the reason, which may follow an excerpt of the source.
      let rest = lines[(index + 1)...].lazy.map(\.trimmingBlanks).filter { !$0.isEmpty }
      let told = Array(
        rest.prefix { line in
          !line.hasPrefix("at ") && !line.hasPrefix("File \"")
            && !(line.holds(".rb:") && line.holds(":in "))
        })
      let shown = told.count > 3 ? [told[0], "…", told[told.count - 1]] : told
      message = ([message] + shown).joined(separator: " ").trimmingBlanks
    }
    let isHeader =
      index == 0 || telling != nil || lines[0].holds("Traceback (most")
      || LineForm.isFrame(line: lines[0])
    let outer = (chain + (isHeader ? [] : [0])).distinct().filter { $0 != index }
    error = LoggedError(
      type: type, message: Self.bounded(message),
      outer: outer.suffix(ExceptionChain.maxOuter).map {
        Self.bounded(StackTrace.bare(Self.withoutHeader(lines[$0])))
      },
      frame: trace?.frames.first)
    line = (lines[index], index)
  }

  /// Replaces Python's `<AioRpcError of RPC that terminated with:` by the status and details below it.
  private static func grpcStatus(announcedBy message: String, in lines: ArraySlice<Substring>)
    -> String?
  {
    guard message.hasSuffix(" of RPC that terminated with:"), let start = message.lastIndex(of: "<")
    else { return nil }
    let fields = lines.prefix(2).map(\.trimmingBlanks)
    let values = zip(fields, ["status = StatusCode.", "details = \""]).compactMap { field, label in
      field.hasPrefix(label)
        ? field.dropFirst(label.count).dropLast(field.last == "\"" ? 1 : 0) : nil
    }
    return values.isEmpty ? nil : message[..<start] + values.joined(separator: ": ")
  }

  /// YAML's parsers say first what they were doing, and name the problem below an excerpt of the file.
  private static func problem(whileReading message: String, in lines: ArraySlice<Substring>)
    -> Substring?
  {
    guard message.hasPrefix("while "), lines.first?.trimmed.hasPrefix("in ") == true else {
      return nil
    }
    return lines.prefix(8).first { line in line.first?.isLetter == true }
  }

  /// A message that announces a list, with the first item: a name, and what is wrong with it.
  private static func joining(_ message: String, withFirstItemOf lines: ArraySlice<Substring>)
    -> String
  {
    let item = lines.lazy.map(\.trimmingBlanks).filter { line in !line.isEmpty }.prefix { line in
      !line.hasPrefix("at ") && !trailers.contains(where: line.hasPrefix)
    }
    return item.prefix(2).reduce(message) { joined, line in
      // Pydantic adds the value that it was given, which may be a secret.
      let type = line.firstRange(of: " [type=") ?? line.firstRange(of: " (type=")
      let words = line[..<(type?.lowerBound ?? line.endIndex)]
      return joined.last == ":" ? "\(joined) \(words)" : "\(joined): \(words)"
    }
  }

  /// Splits `KeyError: 'x'`; a line that does not begin with the name of an exception has no type.
  static func parts(of line: Substring) -> (type: String?, message: String) {
    let text = StackTrace.bare(withoutHeader(line))
    let name = text.firstWord(with: "._$\\").bounded(to: 120)
    var rest = text[name.endIndex...]
    // Node writes a code after the type: `Error [ERR_REQUIRE_ESM]: …`.
    if rest.hasPrefix(" ["), let end = rest.prefix(60).range(ofBytes: "]:") {
      rest = rest[end.lowerBound...].dropFirst()
    }
    // .NET writes one too: `SqlException (0x80131904): …`.
    if rest.hasPrefix(" (0x"), let end = rest.prefix(16).range(ofBytes: "):") {
      rest = rest[end.lowerBound...].dropFirst()
    }
    guard rest.isEmpty || rest.first == ":" else { return (nil, text) }
    let type = name.split(separator: ".").last ?? ""
    let isQualified =
      name.first?.isLowercase == true && type.first?.isUppercase == true
      && type.last?.isLowercase == true
    let isType =
      type.hasSuffix("Error") || type.hasSuffix("Exception") || type == "panic" || isQualified
    guard isType else { return (nil, text) }
    let message = rest.dropFirst().trimmingBlanks
    return (String(type), message == "null" ? "" : message)
  }

  /// Drops what a logger wrote around a message, where the record's reader has left it.
  private static func withoutHeader(_ line: Substring) -> Substring {
    var text = line.bounded(to: 4000)
    // Each of these headers has a bracket, and counting characters is slow.
    let front = text.holds(" [") || text.holds("{") ? text.bounded(to: 200) : ""
    if front.holds(" --- ["), let end = front.range(ofBytes: " : ") {
      // Spring names the process, the thread and the logger.
      text = text[end.upperBound...]
    } else if let level = front.range(ofBytes: " ERROR ["),
      let end = front[level.upperBound...].range(ofBytes: "] ")
    {
      text = text[end.upperBound...]
    }
    if text.holds(#""stack":"#), let fields = text.range(ofBytes: #" {""#) {
      text = text[..<fields.lowerBound]
    }
    // Rust's tracing writes the open spans first: `render{zoom=3}: …`.
    let span = front.prefix { character in character.isLetter || character == "_" }
    if !span.isEmpty, front[span.endIndex...].hasPrefix("{"), let end = text.range(ofBytes: "}: ") {
      text = text[end.upperBound...]
    }
    // nginx ends each error with the values of its request.
    if text.holds(", server: "), let values = text.range(ofBytes: ", client: ") {
      text = text[..<values.lowerBound]
    }
    return text.drop { $0 == " " || $0 == "|" }
  }

  /// Whether the record only goes on with an error that another record states.
  func isFragment(of record: Record) -> Bool {
    guard error.type == nil else { return false }
    if Self.separators.contains(where: error.message.hasPrefix) { return true }
    // Some programs log each frame of a trace as an error of its own.
    guard record.level == nil else {
      return error.message.hasPrefix("File \"") && error.frame != nil
        || error.message.hasPrefix("at ") && StackFrame(line.text) != nil
        || error.message.hasPrefix("Traceback (most recent call last): ")
    }
    if Self.trailers.contains(where: error.message.hasPrefix) { return true }
    if Self.isUsage(record.message) { return true }
    let hasFrames = TraceRules.hasTrace(record.text) || record.text.contains("  File \"")
    return StackFrame(line.text) != nil && LineForm(line.text).isFrame
      || TraceRules.isRestOfTrace(record.text)
      || hasFrames && Complaints.level(of: error.message) == nil
  }

  /// Whether a text is a section of a program's help, whose options may speak of errors.
  private static func isUsage(_ text: ByteText) -> Bool {
    let start = text.firstLine.string(limit: 40).lowercased()
    return usageHeadings.contains(where: start.hasPrefix) || start.hasPrefix("  --")
  }

  private static func bounded(_ text: String) -> String { Evidence(source: "", text: text).text }
}
