import Basics
import Findings
import LogStream
import Rules

/// Decides which records report an error or a warning, and to which group each belongs.
///
/// Reading an error is too slow for every record, so records of the same words share one reading.
struct ErrorGrouping: Sendable {
  private var known: [UInt64: ErrorGroup.Key?] = [:]

  private static let maxKnown = 1024
  /// How the names of the fields with a reason or a trace begin.
  private static let errorFields: [StaticString] = [
    "err", "exc", "Exc", "stack", "traceback", "@x", "reason", "cause", "attr", "details",
  ]

  mutating func key(of event: LogEvent, rules: RuleIndex) -> ErrorGroup.Key? {
    let record = event.record
    let isLong = record.text.firstIndex(of: 0x0A) != nil
    guard isLong || !event.continuesError,
      isLong || event.role != .suspicious || !event.isNote
    else { return nil }
    // The line of a request has a level by its status, and is listed under its route.
    if event.work?.status != nil, !isLong, event.reasons.isEmpty, !record.fields.isEmpty,
      record.message.withBytes(Keywords.mark) != .failure
    {
      return nil
    }
    let role: UInt64 = event.role == .error ? 1 : event.role == .warning ? 2 : 3
    // The kind of a short plain message has all of its words; only a frame's line may still differ.
    let isShort =
      !isLong && record.fields.isEmpty && (1...LineKind.maxBytes).contains(record.message.count)
    let kind =
      isShort && record.level != nil && event.role != .suspicious
      ? FNV.combine(event.kind, role) : nil
    if let kind, let key = known[kind] { return key }
    var words = FNV.combine(Self.hashOfError(in: event), role)
    if let key = known[words] { return key }
    if known.count == Self.maxKnown { known.removeAll(keepingCapacity: true) }
    let key = Self.level(of: event, rules).flatMap { level -> ErrorGroup.Key? in
      let reading = ErrorReading(event)
      let error = reading.error
      guard error.text.contains(where: \.isLetter), !reading.isFragment(of: record) else {
        return nil
      }
      if let kind, error.frame == nil { words = kind }
      let place = FNV.hash((error.frame?.place ?? "").utf8)
      return ErrorGroup.Key(
        hash: FNV.combine(LineKind.of(error.text), place), isWarning: level == .warning)
    }
    known[words] = .some(key)
    return key
  }

  /// Whether a record is an error or a warning: by its role, or else by its form and its words.
  private static func level(of event: LogEvent, _ rules: RuleIndex) -> Level? {
    let record = event.record
    guard event.role == .suspicious else { return event.role == .error ? .error : .warning }
    if TraceRules.hasTrace(record.text) || record.text.contains("  File \"") {
      return event.isNote ? .warning : .error
    }
    guard !event.isHarmless, !event.isNote else { return nil }
    if TraceRules.opening(record.message.firstLine) != .none { return .error }
    if let level = event.namedLevel { return level }
    let text = record.text.string(limit: 2000)
    // Python's warnings, and Django's line for a status 404, have no level.
    if text.holds("Warning: ") && text.holds(".py:") || text.hasPrefix("Not Found: /") {
      return .warning
    }
    let level = Complaints.level(of: text)
    if level == .error { return level }
    let isKnown = rules.messageRules(matching: text).contains {
      $0.role == .failure || $0.role == .givenUp
    }
    return isKnown ? .error : level
  }

  /// Hashes what the error is read from; the name of a user in another field must not make it new.
  private static func hashOfError(in event: LogEvent) -> UInt64 {
    let record = event.record
    guard event.role != .suspicious, !record.message.isEmpty else {
      return hashOfWords(record.text)
    }
    var hash = hashOfWords(record.message)
    record.fields.forEachRaw { name, value in
      if errorFields.contains(where: { name.hasPrefix($0) }) {
        hash = FNV.combine(hash, hashOfWords(value))
      }
    }
    return hash
  }

  /// Hashes the words without digits, and the numbers that may be a frame's line or a count of none.
  private static func hashOfWords(_ text: ByteText) -> UInt64 {
    var (hash, start) = (FNV.offsetBasis, 0)
    while start < text.count {
      let letters = text.end(from: start) { $0.isLetter }
      let end = text.end(from: letters) { $0.isAlphanumeric }
      if end - start == 8, let after = text.endOfUUID(at: start) {
        start = after
        continue
      }
      let isLineNumber =
        end - start <= 4
        && (text.hasPrefix(":", at: start - 1) && text.byte(start - 2).isLetter
          || text.hasPrefix("line ", at: start - 5))
      if letters == end || isLineNumber || text[start..<end].equals("0") {
        for index in start..<end { hash = FNV.combine(hash, UInt64(text.byte(index))) }
      }
      start = end + 1
    }
    return hash
  }
}
