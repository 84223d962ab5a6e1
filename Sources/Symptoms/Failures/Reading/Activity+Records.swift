import Basics
import Findings
import Interpretation
import LogStream
import Redaction
import Rules

/// Counts the records of a log as `FailureTally` takes them.
extension Activity {
  /// The bytes of an ordinary line's sample; a report has one row for it.
  private static let maxOrdinaryLength = 240

  /// Counts an event in its interval, and its work under its route or job.
  mutating func take(_ event: LogEvent, work: Work?, number: Int) {
    let (status, seconds) = (work?.countedStatus, work?.countedSeconds)
    if let time = event.time {
      count(at: time, status: status, seconds: seconds, trouble: event.severity)
    }
    guard let work, let status else { return }
    if work.status == nil { jobs = (jobs ?? 0) + 1 }
    addRequest(
      status: status, seconds: seconds, hash: work.routeKind,
      segments: work.path?.count(of: "/") ?? 0,
      at: event.place(number), route: { work.map(\.string).name }, sample: { event.evidence })
  }

  /// Counts an event that is no access line under its kind.
  mutating func addLine(_ event: LogEvent, kind: UInt64, number: Int) {
    let role: LineRole =
      switch event.role {
      case .error: .error
      // Without the level of a warning, the classifier may still find the line to be an error.
      case .warning, .suspicious: event.level == .warning ? .warning : .suspicious
      case .ready, .start: .ready
      case .ordinary: .ordinary
      }
    addLine(role, hash: kind, at: event.place(number)) {
      let text =
        role.isTrouble
        ? CandidateLine(event, number: number).worded(
          event.text, message: event.message, reasons: event.reasons,
          lineOffsets: event.lineOffsets
        ).messageText
        : SecretCut.text(
          event.message, keeping: 0..<min(event.message.firstLine.count, Self.maxOrdinaryLength))
      return Kind(role, text: text, source: event.source, isHarmless: event.isHarmless)
    }
  }
}

/// The parts of an event in the types that a tally keeps.
extension LogEvent {
  var text: UnsafeRawBufferPointer { record.text.withBytes { $0 } }
  var firstLine: UnsafeRawBufferPointer { text.firstLine }
  var message: UnsafeRawBufferPointer { record.message.withBytes { $0 } }
  var line: Int { record.line }
  var lineOffsets: [Int] { record.lineOffsets }
  var time: Timestamp? { record.time.map(Timestamp.init(nanoseconds:)) }

  var level: LineLevel {
    switch record.level {
    case .fatal: .fatal
    case .error: .error
    case .warning: .warning
    // Some servers write the reason of their end at the level of a note.
    default: isNote ? .quiet : .unknown
    }
  }

  func place(_ number: Int) -> Occurrence {
    Occurrence(record: number, line: line, time: time)
  }

  /// The first line of the record, as a report quotes it.
  var evidence: Evidence {
    let text = firstLine.bounded(CandidateLine.maxWrittenLength, joint: " … ")
    return Evidence(source: source, line: line, time: time, text: text)
  }
}
