import Findings
package import LogStream
import Matching
package import Rules

/// Interprets texts that were kept from a log, as the analysis interprets its records.
package final class TextInterpreter {
  /// Whether summaries have their error, which is slow to read.
  package var readsErrors: Bool = false
  private let parser = RecordParser()
  private var matcher: SignatureMatcher
  private var readers: [String: EventReader] = [:]

  /// A followed host makes containers with new names without end.
  private static let maxContainers = 4096

  package init(_ index: RuleIndex? = nil) { matcher = SignatureMatcher(index ?? .builtInFormats) }

  /// The event of a container's next text, valid until the next call.
  ///
  /// `complete` adds what the text does not say, such as the engine's time.
  package func event(
    of text: ByteText, source: String = "", container: String = "",
    complete: (inout Record) -> Void = { _ in }
  ) -> LogEvent {
    var record = parser.record(of: text)
    complete(&record)
    if readers.count > Self.maxContainers { readers = [:] }
    return readers[container, default: EventReader()]
      .event(of: record, source: source, container: "", matcher: &matcher)
  }

  /// The cues in the text of the last event.
  package var secretCues: SecretCues { matcher.secretCues }

  /// Whether a container has logged the start of a request on a line of its own.
  package func hasSeenStart(in container: String) -> Bool {
    readers[container]?.hasSeenStart == true
  }

  /// Whether a later event of a container may have a wanted text that is not in its own record.
  package func carriesText(in container: String, where isWanted: (ByteText) -> Bool) -> Bool {
    readers[container]?.carriesText(where: isWanted) == true
  }

  /// The summary of a line that has no container and no time.
  package func summary(of line: String) -> EventSummary {
    line.withByteText { summary(of: event(of: $0)) }
  }

  package func summary(of event: LogEvent) -> EventSummary {
    var summary = EventSummary(event, isError: isError(event))
    if readsErrors { summary.error = event.error }
    return summary
  }

  /// Whether a report may count or quote the event as an error, or as a part of one.
  package func isError(_ event: LogEvent) -> Bool {
    let record = event.record
    if event.level >= .error { return true }
    if event.continuesError || event.work?.outcome == .failed { return true }
    if TraceRules.hasTrace(record.text) || TraceRules.isRestOfTrace(record.text) { return true }
    // The frames after a line in the middle of a traceback belong to the record of that line.
    if record.text.contains("\n  File \"") { return true }
    return event.errorKey != nil && TraceRules.opening(record.message.firstLine) != .none
  }
}
