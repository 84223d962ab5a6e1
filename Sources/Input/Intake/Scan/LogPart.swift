import Failures
package import Findings
package import Interpretation
package import LogStream
package import Redaction
package import Rules
package import Templates

/// The mergeable summary of one log, or of one byte range of it.
///
/// Containers keep their names from the input; they are mapped to services after merging.
package struct LogPart {
  /// One file, and what was read of it.
  package struct File: Codable {
    package var path: String
    var statistics = SourceStatistics()
    /// Why reading ended early.
    package var failure: String?
    /// The size of the whole file, if it is read without decoding.
    package var size: Int?
  }

  package var name: LogName
  /// The 0-based offset of its first byte in its (only) file; 0 for a whole log.
  package let offset: Int
  package var files: [File]
  package var matcher: SignatureMatcher
  package internal(set) var secrets: LoggedSecrets = LoggedSecrets()
  var readers = ByContainer<EventReader>()
  private var byContainer = ByContainer<Activity>()
  /// Records that a selection chose and left out, by container; empty without one.
  var chosen: [String: Int] = [:]
  var leftOut: [String: Int] = [:]
  /// The templates of all records, by container; nil unless the log is mined.
  package private(set) var mined: [String: MinedLines]?

  /// The number of containers beyond which each further one keeps only a few lines.
  private static let manyContainers = 64

  /// Creates an empty part.
  ///
  /// Mining keeps the templates of all records for a baseline.
  package init(_ name: LogName, offset: Int = 0, _ index: RuleIndex, isMining: Bool = false) {
    if isMining { mined = [:] }
    self.name = name
    self.offset = offset
    files = name.paths.map { File(path: $0) }
    matcher = SignatureMatcher(index)
  }

  /// The container that lines without a name of their own belong to.
  package static let unnamed = ""

  /// The time span and counts of each container's log; `service` is the container's name.
  package var spans: [ServiceLog] {
    zip(byContainer.names, byContainer.values).compactMap { name, activity in activity.log(of: name)
    }
  }

  package var activities: [String: Activity] {
    get { byContainer.dictionary }
    set { byContainer.dictionary = newValue }
  }

  /// Drops all that is known of a container.
  package mutating func forget(_ container: String) {
    matcher.forget(container)
    readers.remove(container)
    byContainer.remove(container)
  }

  // MARK: Records

  /// Adds a record; returns whether it matches a signature or is an unmatched error.
  @discardableResult
  package mutating func take(
    _ record: Record, path: String, container: String, observe: (LogEvent) -> Void = { _ in }
  ) -> Bool {
    let event = readers.update(container, default: EventReader()) { reader in
      reader.event(of: record, source: path, container: container, matcher: &matcher)
    }
    secrets.take(record.text, cues: matcher.secretCues)
    observe(event)
    mined?[container, default: MinedLines()].add(
      event.record, source: path, signatures: matcher.matched)
    let isSmall = byContainer.count >= Self.manyContainers
    byContainer.update(container, default: Activity(isSmall: isSmall)) { activity in
      activity.take(event, signatures: matcher.matchedIDs())
      if case .explained = event.explanation { return }
      guard event.record.level ?? .info >= .warning else { return }
      let conditions = matcher.conditions(of: event.explanation)
      activity.lines.markUnexplained(signatures: conditions) {
        UnexplainedLines(event.record, source: path, signatures: conditions)
      }
    }
    guard case .none = event.explanation else { return true }
    return if case .error = event.role { true } else { false }
  }

  /// Counts a record that `--grep` left out.
  mutating func skipRecord(_ path: String, container: String) {
    byContainer.update(container, default: Activity()) { $0.skipRecord(source: path) }
  }

  /// Notes the exit of a container, which compose told in a record of its own.
  package mutating func take(
    _ exit: ComposeExit, in record: Record, path: String, container: String
  ) {
    var end = Activity.Exit(
      status: exit.status, time: record.time.map(Timestamp.init(nanoseconds:)))
    end.text = String(record.text.string(limit: 300).drop(while: \.isWhitespace))
    (end.source, end.line) = (path, record.line)
    byContainer.update(container, default: Activity()) { $0.end(end) }
  }

  // MARK: Merging

  /// Appends the next range of the same log.
  package mutating func append(_ next: LogPart) {
    var next = next
    let lines = files.first?.statistics.lines ?? 0
    next.matcher.shift(lines: lines)
    for (key, var mined) in next.mined ?? [:] {
      mined.shift(lines: lines)
      self.mined?[key, default: MinedLines()].merge(mined)
    }
    matcher.merge(next.matcher)
    secrets.append(next.secrets)
    for (container, later) in zip(next.byContainer.names, next.byContainer.values) {
      byContainer.update(container, default: Activity()) { $0.append(later, lines: lines) }
    }
    for (index, file) in next.files.enumerated() where files.indices.contains(index) {
      files[index].statistics.append(file.statistics)
      files[index].failure = files[index].failure ?? file.failure
    }
  }
}
