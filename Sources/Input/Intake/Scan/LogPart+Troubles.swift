import Findings
import LogStream
import Rules

extension LogPart {
  /// The severity of a warning or error, by its level, its signatures or its shape; nil for other
  /// records.
  func troubleSeverity(of record: Record) -> Severity? {
    // A report counts errors as the log names them, even those that a rule calls harmless.
    if let level = record.level, level >= .error { return .error }
    if matcher.isKnownHarmless { return nil }
    if record.level == .warning { return .warning }
    if let known = matcher.severity, known >= .warning { return known }
    return record.level == nil && Self.isTrace(record.text) ? .error : nil
  }

  /// Whether a record without a level is a stack trace: `Traceback (most recent call last)`.
  private static func isTrace(_ text: ByteText) -> Bool {
    guard text.firstIndex(of: UInt8(ascii: "\n")) != nil else { return false }
    return text.hasPrefix("Traceback (most recent call last)")
      || text.contains("\n    at ") || text.contains("\n\tat ")
  }
}
