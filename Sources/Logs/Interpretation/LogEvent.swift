package import Findings
package import LogStream
package import Rules

/// What one record means; it is borrowed, like the record.
///
/// Stored properties are read for every record. Computed ones cost more, and are read on demand.
package struct LogEvent {
  package enum Role: String, Sendable {
    case error, warning
    /// The record has a word of failure, but is no error or warning of its own.
    case suspicious
    case ready, start, ordinary

    package var isTrouble: Bool { self == .error || self == .warning || self == .suspicious }
  }

  /// The record, with the level that a format gives it.
  package var record: Record
  /// The path of the input.
  package let source: String
  package let explanation: RecordExplanation
  /// Whether a rule knows the record, and not as trouble.
  package let isHarmless: Bool
  /// What the error fields of a structured record say.
  package var reasons: [String] = []
  /// The strongest keyword; a record with the level of a warning or above counts as a failure.
  package var mark: Keywords.Mark?
  /// Whether the message itself has a keyword of failure, and not only the header or a field.
  package var isFailureInMessage: Bool = false
  package var role: Role = .ordinary
  /// How severe the record is, by `LevelTable`.
  package var level: LineLevel = .unknown
  /// The level that the matching signatures give it.
  var levelOfSignatures: LineLevel = .unknown
  /// The request or job whose end the record reports.
  package var work: Work?
  /// Whether the record looks like the end of a request, but has no status that can be read.
  package var isUnreadRequest: Bool = false
  /// Whether the record belongs to the error before it, as PostgreSQL's `STATEMENT:` does.
  package var continuesError: Bool = false
  /// Whether it has no header, and may be a text that a debug line or a note quotes.
  var mayBeQuoted: Bool = false
  /// The group of the error or warning that the record reports.
  package var errorKey: ErrorGroup.Key?
  /// Nil for an ordinary access line, which is counted by its route.
  var knownKind: UInt64?

  /// That error or warning; reading it is slow.
  package var error: LoggedError? { errorKey == nil ? nil : ErrorReading(self).error }

  /// An empty group with this record as its sample.
  package func errorGroup(_ key: ErrorGroup.Key) -> ErrorGroup {
    let reading = ErrorReading(self)
    let offset = record.lineOffsets.prefix(reading.line.index + 1).last ?? 0
    let sample = Evidence(
      source: source, line: record.line + offset,
      time: record.time.map(Timestamp.init(nanoseconds:)),
      text: String(reading.line.text))
    return ErrorGroup(key, reading.error, sample: sample, isHarmless: isHarmless)
  }

  /// The level that the words of a troubled record name where its header has none; reading it is slow.
  package var namedLevel: Level? {
    guard role.isTrouble, !isNote, record.level ?? .info < .warning else { return nil }
    let message = (record.message.isEmpty ? record.text : record.message).string(limit: 1 << 14)
    return Complaints.namedLevel(in: ([message] + reasons).joined(separator: ": "))
  }

  /// Whether it is an error or a warning, or complains in plain words; reading it is slow.
  package var complains: Bool {
    errorKey != nil && !isHarmless || Complaints.level(of: record.text.string(limit: 2000)) != nil
  }

  /// What the record counts as in a chart.
  package var severity: Severity? {
    role == .error ? .error : role == .warning && !isHarmless ? .warning : nil
  }

  /// Whether the record has a level below `warning` and no reason of a failure.
  package var isNote: Bool { record.level ?? .warning < .warning && reasons.isEmpty }

  /// The level of its header; some servers write the reason of their end at that of a note.
  @inline(__always)
  package var recordLevel: LineLevel { LineLevel(record.level) ?? (isNote ? .quiet : .unknown) }

  /// A comparison of marks would cost two calls, since their type is of another module.
  package var hasFailureMark: Bool { if case .failure = mark { true } else { false } }

  /// Whether the record only reports a request, whatever words its path has.
  @inline(__always)
  package var isAccessLine: Bool {
    // Calls to other servers fail and recover like any task, by their lines.
    if case .outgoing = work?.category, work?.outcome != .refused { return false }
    return work?.status != nil && record.level ?? .info < .warning && reasons.isEmpty
  }

  /// Whether the record only reports a health check or a scrape that has succeeded.
  package var isAnsweredProbe: Bool { isAccessLine && work?.isAnsweredProbe == true }

  /// Whether the record has the level `debug` or `trace`, and reports no work, fault or readiness.
  @inline(__always)
  package var isDebugLine: Bool {
    guard record.level ?? .info < .info, case nil = work else { return false }
    return role != .ready && level == .quiet
  }

  /// The same for records that differ only in their values.
  package var kind: UInt64 { knownKind ?? LineKind.of(record.message) }
}
