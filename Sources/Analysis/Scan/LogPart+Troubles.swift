import Findings
import LogStream
import Signatures

extension LogPart {
  /// Counts the record that was counted last among the warnings and errors of its container, where it
  /// is one and has a time.
  mutating func countTrouble(_ record: Record) {
    guard let time = record.time, let severity = severity(of: record) else { return }
    if spans[lastSpan].troubles == nil { spans[lastSpan].troubles = TroubleHistogram() }
    spans[lastSpan].troubles?.add(severity, at: Timestamp(nanoseconds: time))
  }

  /// Warning or error by what the record says of itself and what is known of it; nil for all others.
  private func severity(of record: Record) -> Severity? {
    if matcher.isKnownHarmless { return nil }
    if let level = record.level, level >= .warning { return level >= .error ? .error : .warning }
    if let known = matcher.severity, known >= .warning { return known }
    return record.level == nil && Self.isTrace(record.text) ? .error : nil
  }

  /// Whether a record without a level is what a program prints of an exception that nobody caught.
  private static func isTrace(_ text: ByteText) -> Bool {
    guard text.firstIndex(of: UInt8(ascii: "\n")) != nil else { return false }
    return text.hasPrefix("Traceback (most recent call last)")
      || text.contains("\n    at ") || text.contains("\n\tat ")
  }
}
