package import Failures
package import Findings
import Interpretation
package import LogStream
package import Rules
package import Templates
import YAML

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

  /// Errors matched only by signatures that are restricted to certain services.
  struct Restricted {
    var container: String
    var signatures: [Int]
    var lines = UnmatchedLines()
  }

  /// The time span and counts of one container's log, with a counter for each `Level`.
  private struct Coverage {
    var log: ServiceLog
    var levels = SIMD8<Int>()
  }

  package var name: LogName
  /// The 0-based offset of its first byte in its (only) file; 0 for a whole log.
  package let offset: Int
  package var files: [File]
  package var matcher: SignatureMatcher
  var readers = ByContainer<EventReader>()
  private var coverage = ByContainer<Coverage>()
  private var unmatchedLines = ByContainer<UnmatchedLines>()
  var restricted: [Restricted] = []
  /// Records that a selection chose and left out, by container; empty without one.
  var chosen: [String: Int] = [:]
  var leftOut: [String: Int] = [:]
  var failureTallies = ByContainer<FailureTally>()
  /// The templates of all records, by container; nil unless the log is mined.
  package private(set) var mined: [String: MinedLines]?

  /// More combinations of restricted signatures in one log count as no match.
  private static let maxRestricted = 256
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
    coverage.values.map { coverage in
      var log = coverage.log
      for level in Level.allCases where coverage.levels[level.rank] > 0 {
        log.levels[level.rawValue, default: 0] += coverage.levels[level.rank]
      }
      return log
    }
  }

  /// Warnings and errors that no signature matched, by container.
  package var unmatched: [String: UnmatchedLines] {
    get { unmatchedLines.dictionary }
    set { unmatchedLines.dictionary = newValue }
  }

  /// The candidate failure lines, by container.
  package var failures: [String: FailureTally] {
    get { failureTallies.dictionary }
    set { failureTallies.dictionary = newValue }
  }

  /// Drops all that is known of a container.
  package mutating func forget(_ container: String) {
    matcher.forget(container)
    readers.remove(container)
    coverage.remove(container)
    unmatchedLines.remove(container)
    failureTallies.remove(container)
    restricted.removeAll { $0.container == container }
  }

  // MARK: Records

  /// Adds a record; returns whether it matches a signature or is an unmatched error.
  @discardableResult
  package mutating func take(_ record: Record, path: String, container: String) -> Bool {
    let event = readers.update(container, default: EventReader()) { reader in
      reader.event(of: record, source: path, container: container, matcher: &matcher)
    }
    count(event.record, path, container)
    mined?[container, default: MinedLines()].add(
      event.record, source: path, signatures: matcher.matched)
    let isOneOfMany = failureTallies.count >= Self.manyContainers
    failureTallies.update(container, default: FailureTally(isOneOfMany: isOneOfMany)) { tally in
      tally.take(event, signatures: matcher.matchedIDs())
    }
    if record.level ?? .info >= .warning { keepUnexplained(event, of: container) }
    return event.explanation != .none || event.role == .error
  }

  /// Keeps a warning or error that matches no signature, or only restricted ones.
  private mutating func keepUnexplained(_ event: LogEvent, of container: String) {
    if case .ifAdmitted(let signatures) = event.explanation,
      let index = indexOfRestricted(container, signatures)
    {
      restricted[index].lines.add(event.record, source: event.source)
    } else if event.explanation != .explained {
      unmatchedLines.update(container, default: UnmatchedLines()) { lines in
        _ = lines.add(event.record, source: event.source)
      }
    }
  }

  private mutating func indexOfRestricted(_ container: String, _ signatures: [Int]) -> Int? {
    if let index = restricted.firstIndex(where: {
      $0.container == container && $0.signatures == signatures
    }) {
      return index
    }
    guard restricted.count < Self.maxRestricted else { return nil }
    restricted.append(Restricted(container: container, signatures: signatures))
    return restricted.count - 1
  }

  private mutating func count(_ record: Record, _ path: String, _ container: String) {
    withCoverage(container, path) { coverage in
      coverage.log.records += 1
      if let level = record.level { coverage.levels[level.rank] += 1 }
      guard let time = record.time.map(Timestamp.init(nanoseconds:)) else { return }
      coverage.log.extend(from: time, to: time)
    }
  }

  /// Counts a record that `--grep` left out, so that distances between records stay right.
  mutating func skipRecord(_ path: String, container: String) {
    withCoverage(container, path) { $0.log.records += 1 }
    failureTallies.update(container, default: FailureTally()) { $0.skipRecord() }
  }

  private mutating func withCoverage(
    _ container: String, _ path: String, _ body: (inout Coverage) -> Void
  ) {
    coverage.update(container, default: Coverage(log: ServiceLog(service: container))) {
      if $0.log.sources.last != path, !$0.log.sources.contains(path) { $0.log.sources.append(path) }
      body(&$0)
    }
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
    for (key, var later) in next.unmatched {
      later.shift(lines: lines)
      unmatchedLines.update(key, default: UnmatchedLines()) { $0.merge(later) }
    }
    for (key, later) in next.failures {
      failureTallies.update(key, default: FailureTally()) { $0.append(later, lines: lines) }
    }
    for var later in next.restricted {
      guard let index = indexOfRestricted(later.container, later.signatures) else { continue }
      later.lines.shift(lines: lines)
      restricted[index].lines.merge(later.lines)
    }
    add(next.spans)
    for (index, file) in next.files.enumerated() where files.indices.contains(index) {
      files[index].statistics.append(file.statistics)
      files[index].failure = files[index].failure ?? file.failure
    }
  }

  /// Adds the time spans of the containers' logs.
  package mutating func add(_ spans: [ServiceLog]) {
    for span in spans {
      guard let path = span.sources.first else { continue }
      withCoverage(span.service, path) { $0.log.append(span) }
    }
  }
}

extension ServiceLog {
  /// Extends the time span.
  mutating func extend(from start: Timestamp, to end: Timestamp) {
    first = min(first ?? start, start)
    last = max(last ?? end, end)
  }

  /// Adds a later part of the same log, or another log of the service.
  package mutating func append(_ next: ServiceLog) {
    for source in next.sources where !sources.contains(source) { sources.append(source) }
    records += next.records
    levels.merge(next.levels, uniquingKeysWith: +)
    first = [first, next.first].compactMap { $0 }.min()
    last = [last, next.last].compactMap { $0 }.max()
  }
}
