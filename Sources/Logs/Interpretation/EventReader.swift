import Basics
import Findings
package import LogStream
package import Rules

/// Interprets the records of one container, in their order.
package struct EventReader: Sendable {
  private var links = WorkLinks()
  private var columns = StatusColumns()
  private var grouping = ErrorGrouping()
  /// Whether the last record was an error or a part of one, and whether that had a trace.
  private var lastError: (isOpen: Bool, hasTrace: Bool) = (false, false)
  private var isInKey = false
  private var followsNote = false
  /// The level of the last line with a header, while the lines since may be a text that it quotes.
  private var quotingLevel: Level?
  private var isInQuotedText = false
  private var jobErrors = JobErrors()

  /// The fields in which structured records give the reason of a failure.
  private static let reasonFields: [StaticString] = [
    "error", "err", "exception", "reason", "cause", "errors", "attr", "details",
  ]
  private static let detailLabels: [StaticString] = [
    "DETAIL", "HINT", "STATEMENT", "CONTEXT", "QUERY",
  ]

  package init() {}

  var hasSeenStart: Bool { links.hasSeenStart }

  func carriesText(where isWanted: (ByteText) -> Bool) -> Bool {
    isInKey || links.hasOpenStart(where: isWanted)
  }

  /// The event of the next record, valid until the next call; `matcher` counts the rules that match.
  package mutating func event(
    of record: Record, source: String, container: String, matcher: inout SignatureMatcher
  ) -> LogEvent {
    var record = record
    if isInKey || record.text.contains("PRIVATE KEY-----") { hideRowOfKey(&record) }
    let explanation = matcher.match(record, source: source, service: container)
    var event = LogEvent(
      record: record, source: source, explanation: explanation, isHarmless: matcher.isKnownHarmless)
    var notes = matcher.shapeNotes
    let parts = WorkParts(record, matcher, &notes, &columns)
    if let parts {
      event.record.level = parts.level ?? record.level
      event.work = links.work(of: parts, in: record)
    }
    // The details of PostgreSQL's `LOG:` are notes too, whatever they quote.
    if followsNote, record.level == nil, !lastError.isOpen, Self.isDetail(record.message) {
      event.record.level = .info
    }
    followsNote = event.record.level == .info
    event.mayBeQuoted = followQuotation(event.record)
    event.reasons = Self.reasons(of: event.record)
    // In a note, the names of fields and loggers hold words like `error` too.
    event.mark =
      event.record.level ?? .info >= .warning
      ? .failure : matcher.mark(of: record, isMessageOnly: event.isNote && !record.message.isEmpty)
    event.isFailureInMessage = event.hasFailureMark && matcher.isFailureInMessage
    // The start of a request or a job is not that of the program.
    if case .activity = event.mark, parts?.namesWork == true { event.mark = nil }
    let hasTrace = event.record.level == nil && TraceRules.hasTrace(record.text)
    event.continuesError =
      lastError.isOpen && (hasTrace && !lastError.hasTrace || Self.isDetail(record.message))
    if let severity = matcher.severity, severity >= .warning, !event.continuesError {
      event.levelOfSignatures = severity == .warning ? .warning : .error
    }
    Self.rateOtherWork(&event)
    (event.role, event.level) = (Self.statedRole(of: event, hasTrace: hasTrace), event.recordLevel)
    if event.hasFailureMark {
      let kind = LineKind.ofMessage(in: record, notes: &notes)
      event.knownKind = LineKind.ofFailure(record.message, kind: kind, reason: event.reasons.first)
    } else if !event.isAccessLine {
      event.knownKind = LineKind.ofMessage(in: record, notes: &notes)
    }
    matcher.shapeNotes = notes
    if !record.text.isEmpty {
      lastError.isOpen = event.role == .error || event.continuesError
      lastError.hasTrace = lastError.isOpen && record.text.firstIndex(of: 0x0A) != nil
    }
    if event.role.isTrouble { readError(of: &event, rules: matcher.index) }
    if parts?.lacksStatus == true, case nil = event.work {
      event.isUnreadRequest = event.errorKey == nil && !event.isDebugLine
    }
    jobErrors.apply(to: &event, job: parts?.job)
    return event
  }

  /// Whether a record continues a debug line, or a text that a note has announced with a colon.
  @inline(__always)
  private mutating func followQuotation(_ record: Record) -> Bool {
    let isContinued =
      record.level == nil && quotingLevel != nil && record.message.count == record.text.count
    quotingLevel = isContinued ? quotingLevel : record.level
    guard let level = quotingLevel, level <= .info, record.fields.isEmpty else {
      quotingLevel = nil
      return false
    }
    let isQuoted = isContinued && isInQuotedText
    // What follows `Upload failed:` is its reason.
    isInQuotedText =
      isQuoted || level < .info
      || record.message.hasSuffix(":") && record.message.withBytes(Keywords.mark) != .failure
    return isQuoted
  }

  /// A failed call is an error, since no count of requests has it; the words of a query or a URL are none.
  private static func rateOtherWork(_ event: inout LogEvent) {
    switch event.work?.category {
    case nil, .served: return
    case .outgoing where event.work?.outcome == .failed:
      (event.mark, event.levelOfSignatures) = (.failure, .error)
    case .outgoing, .query:
      guard event.work?.outcome == .done, event.record.level ?? .info < .warning,
        event.levelOfSignatures < .warning
      else { return }
      (event.mark, event.reasons, event.isFailureInMessage) = (nil, [], false)
    }
  }

  private mutating func readError(of event: inout LogEvent, rules: RuleIndex) {
    let reading = grouping.reading(of: event, rules: rules)
    (event.level, event.errorKey) = (reading.level, reading.key)
    // The first record of a kind stands for all, so they must be of one error.
    if reading.isNested, let key = reading.key {
      event.knownKind = FNV.combine(event.kind, key.hash)
    }
    if event.errorKey != nil && !event.continuesError || event.role != .suspicious {
      event.role = event.level == .warning ? .warning : .error
    }
  }

  /// Replaces a row of a private key, which no redaction would recognise in a sample of its own.
  ///
  /// Any other line ends the key, so that an error which only quotes its header hides nothing.
  private mutating func hideRowOfKey(_ record: inout Record) {
    let word = record.message.dropping((record.message.lastIndex(of: 0x20) ?? -1) + 1)
    let isRow =
      isInKey && word.end(from: 0) { $0.isAlphanumeric(or: "+/=") } == word.count
      && (word.count >= 16 || word.contains("+") || word.hasSuffix("="))
    isInKey = isRow || record.text.contains("-----BEGIN ") && !record.text.contains("-----END ")
    guard isRow else { return }
    let hidden: StaticString = "(a key)"
    let text = ByteText(.init(start: hidden.utf8Start, count: hidden.utf8CodeUnitCount))
    (record.text, record.message, record.fields) = (text, text, RecordFields())
  }

  /// The role by what is quick to read; `LevelTable` has the last word on trouble.
  @inline(__always)
  private static func statedRole(of event: LogEvent, hasTrace: Bool) -> LogEvent.Role {
    // A report counts errors as the log names them, even those that a rule calls harmless.
    if let level = event.record.level, level >= .warning {
      return level == .warning ? .warning : .error
    }
    if hasTrace, !event.continuesError { return .error }
    if event.levelOfSignatures >= .warning {
      return event.levelOfSignatures == .warning ? .warning : .error
    }
    guard let mark = event.mark, !event.isAccessLine else { return .ordinary }
    return event.hasFailureMark ? .suspicious : mark == .ready ? .ready : .start
  }

  private static func reasons(of record: Record) -> [String] {
    guard !record.fields.isEmpty else { return [] }
    let isError = record.level ?? .info >= .warning
    let stated = reasonFields.compactMap { field -> String? in
      // Records of a low level have many attributes that are no reasons.
      guard let value = record.fields[field], value.count > 2, !value.equals("null"),
        isError || !value.hasPrefix("{")
          || record.level ?? .info == .info && value.contains("\"error\"")
      else { return nil }
      return value.string(limit: 600)
    }
    // An exception that is logged as an object has its type and its message in separate fields.
    let hasPlainReason = stated.contains { reason in !reason.hasPrefix("{") }
    guard isError, !hasPlainReason, let raised = pythonException(in: record) else { return stated }
    return [raised]
  }

  /// The exception that ends the traceback which Python's JSON loggers put into a field.
  private static func pythonException(in record: Record) -> String? {
    guard let trace = record.fields["exc_info"] ?? record.fields["traceback"] else { return nil }
    var exception: ByteText?
    var followsFrame = false
    var rest = trace
    while !rest.isEmpty {
      let line = rest.firstLine
      rest = rest.dropping(min(rest.count, line.count + 1))
      if line.hasPrefix("  File \"") {
        followsFrame = true
      } else if followsFrame, !line.isEmpty, !line.hasPrefix(" ") {
        exception = line
        followsFrame = false
      }
    }
    return exception?.string(limit: 600)
  }

  /// PostgreSQL writes the details of an error as records of their own.
  private static func isDetail(_ message: ByteText) -> Bool {
    let start = message[0..<64]
    var colon = -1
    while let next = start.firstIndex(of: UInt8(ascii: ":"), from: colon + 1) {
      colon = next
      if start.byte(colon - 1).isUpper, detailLabels.contains(where: start[0..<colon].hasSuffix) {
        return true
      }
    }
    return false
  }
}
