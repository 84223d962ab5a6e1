import Basics
import Findings
import Redaction
import Rules

/// Counts the records of a log as `FailureTally` takes them.
extension Activity {
  /// The bytes of an ordinary line's sample; a report has one row for it.
  private static let maxOrdinaryLength = 240

  /// Counts a record in its interval, and its request under its route.
  mutating func take(_ record: FailureTally.Input, _ request: LoggedRequest?, number: Int) {
    if let time = record.time { count(at: time, status: request?.status, trouble: record.trouble) }
    guard let request else { return }
    let segments = request.segments(in: record.firstLine)
    addRequest(
      status: request.status, hash: request.kind, segments: segments, at: record.place(number),
      route: { request.route(in: record.firstLine) }, sample: { record.evidence })
  }

  /// Counts a record that is no access line under its kind.
  mutating func addLine(
    _ record: FailureTally.Input, _ mark: Keywords.Mark?, kind: UInt64, number: Int
  ) {
    let role: LineRole =
      switch mark {
      case .failure:
        record.level >= .error ? .error : record.level == .warning ? .warning : .suspicious
      case .ready, .activity: .ready
      case nil: .ordinary
      }
    addLine(role, hash: kind, at: record.place(number)) {
      let text =
        role.isTrouble
        ? CandidateLine(record, number: number).worded(
          record.text, message: record.message, reasons: record.reasons,
          lineOffsets: record.lineOffsets
        ).messageText
        : SecretCut.text(
          record.message, keeping: 0..<min(record.message.firstLine.count, Self.maxOrdinaryLength))
      return Kind(role, text: text, source: record.source, isHarmless: record.isHarmless)
    }
  }
}

extension FailureTally.Input {
  fileprivate func place(_ number: Int) -> Occurrence {
    Occurrence(record: number, line: line, time: time)
  }

  /// The first line of the record, as a report quotes it.
  var evidence: Evidence {
    let text = firstLine.bounded(CandidateLine.maxWrittenLength, joint: " … ")
    return Evidence(source: source, line: line, time: time, text: text)
  }
}
