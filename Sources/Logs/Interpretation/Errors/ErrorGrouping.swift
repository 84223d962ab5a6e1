import Basics
import Findings
import LogStream
import Rules

/// Reads the level of a record that may report trouble, and the group to which it belongs.
///
/// Reading an error is too slow for every record, so records of the same words share one reading.
struct ErrorGrouping: Sendable {
  struct Reading {
    var level: LineLevel
    /// Nil for a record that is no error or warning of its own.
    var key: ErrorGroup.Key?
    /// Whether its innermost message is where no kind reaches: indented, in a field, or after a URL.
    var isNested: Bool = false
  }

  private var known: [UInt64: Reading] = [:]

  private static let maxKnown = 8192
  /// A URL of this length leaves half of a kind to the rest of its message.
  private static let maxURLBytes = LineKind.maxBytes / 2
  /// How the names of the fields with a reason or a trace begin.
  private static let errorFields: [StaticString] = [
    "err", "exc", "Exc", "stack", "traceback", "@x", "reason", "cause", "attr", "details",
  ]

  mutating func reading(of event: LogEvent, rules: RuleIndex) -> Reading {
    let record = event.record
    let isLong = record.text.firstIndex(of: 0x0A) != nil
    // The line of a request has a level by its status, and is listed under its route.
    let isOnlyRequest =
      event.work?.status != nil && !isLong && event.reasons.isEmpty && !record.fields.isEmpty
      && record.message.withBytes(Keywords.mark) != .failure
    let hasGroup = !isOnlyRequest && (isLong || !event.continuesError)
    let context = Self.hashOfContext(of: event, hasGroup: hasGroup)
    // The kind of a short plain message has all of its words; only a frame's line may still differ.
    let isShort =
      !isLong && (record.fields.isEmpty || event.isNote && event.role == .suspicious)
      && (1...LineKind.maxBytes).contains(record.message.count)
    let kind = isShort && record.level != nil ? FNV.combine(event.kind, context) : nil
    if let kind, let reading = known[kind] { return reading }
    var words = FNV.combine(Self.hashOfError(in: event), context)
    if let reading = known[words] { return reading }
    if known.count == Self.maxKnown { known.removeAll(keepingCapacity: true) }
    var reading = Reading(level: LevelTable.level(of: event, rules: rules))
    let found = hasGroup && reading.level >= .warning ? ErrorReading(event) : nil
    if let found, found.error.text.contains(where: \.isLetter), !found.isFragment(of: record) {
      let place = FNV.hash((found.error.frame?.place ?? "").utf8)
      let shortened = Self.withoutQueries(found.error.text)
      reading.key = ErrorGroup.Key(
        hash: FNV.combine(LineKind.of(shortened ?? found.error.text), place),
        isWarning: reading.level == .warning,
        family: Self.family(of: found.error, place: place, isHarmless: event.isHarmless))
      reading.isNested =
        found.hasCauseInField || shortened != nil
        || found.line.index > 0 && (found.line.text.first == " " || !record.fields.isEmpty)
    }
    if let kind, found?.error.frame == nil { words = kind }
    known[words] = reading
    return reading
  }

  /// A message that is too long for its kind, without the queries of its URLs; nil if it has none.
  ///
  /// A token in a URL may take all of that room, and the reason stands behind it.
  private static func withoutQueries(_ text: String) -> String? {
    guard text.utf8.count > LineKind.maxBytes else { return nil }
    let words = text.utf8.split(separator: 0x20, omittingEmptySubsequences: false).map { word in
      let path = word.prefix { byte in byte != UInt8(ascii: "?") }
      return path.contains(UInt8(ascii: "/")) && word.count > maxURLBytes ? path : word
    }
    let shortened = String(decoding: Array(words.joined(separator: [0x20])), as: UTF8.self)
    return shortened.utf8.count < text.utf8.count ? shortened : nil
  }

  private static func family(of error: LoggedError, place: UInt64, isHarmless: Bool) -> UInt64? {
    guard let pattern = error.pattern else { return nil }
    let kind = FNV.combine(LineKind.of(pattern), FNV.hash((error.type ?? "").utf8))
    return FNV.combine(FNV.combine(kind, place), isHarmless ? 1 : 2)
  }

  /// Hashes what a reading depends on beside the words.
  private static func hashOfContext(of event: LogEvent, hasGroup: Bool) -> UInt64 {
    var hash = UInt64(event.recordLevel.rawValue * 8 + event.levelOfSignatures.rawValue)
    for flag in [event.role == .error, event.isHarmless, hasGroup, event.mayBeQuoted] {
      hash = hash * 2 + (flag ? 1 : 0)
    }
    return hash
  }

  /// Hashes what the error is read from; the name of a user in another field must not make it new.
  private static func hashOfError(in event: LogEvent) -> UInt64 {
    let record = event.record
    guard event.role != .suspicious || event.isNote, !record.message.isEmpty else {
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
