import Findings

/// Chooses the findings that get an entry on a screen, so that one event is one entry.
///
/// The engine's data shows a crash in several ways, and two rules may match the same line. Programs
/// that read JSON get all findings.
struct FindingEntries {
  private var last: [Subject?: (line: Evidence?, time: Timestamp)] = [:]

  /// Seconds within which the lines, the event and the inspection of one crash arrive.
  private static let crashSeconds = 5.0

  /// Whether a new finding gets an entry; `hasCrashed` is about its service.
  mutating func admits(_ finding: Finding, hasCrashed: Bool, at time: Timestamp) -> Bool {
    last = last.filter { time.seconds(since: $0.value.time) <= Self.crashSeconds }
    let line = finding.kind == .log ? finding.samples.first : nil
    if let earlier = last[finding.subject] {
      if finding.kind == .container, hasCrashed { return false }
      if let line, line.text == earlier.line?.text { return false }
    }
    // A warning before a crash does not stand for the crash.
    if finding.severity == .error { last[finding.subject] = (line, time) }
    return true
  }
}
