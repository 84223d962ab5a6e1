package import Failures
package import Findings
package import LogStream
package import Signatures
import Templates
import YAML

/// All that the diagnosis needs of one log, or of one stretch of it: a value that merges.
///
/// Containers go by the names that the input gives them; which services they are is decided when
/// all parts are there.
package struct LogPart {
  /// One file, and what was read of it.
  package struct File: Codable {
    package var path: String
    var statistics = SourceStatistics()
    /// Why reading ended early.
    package var failure: String?
    /// The bytes of the whole file, where it is read as it lies there.
    var size: Int?
  }

  /// Errors that only signatures matched which may speak of some services only.
  struct Restricted {
    var container: String
    var signatures: [Int]
    var lines = UnmatchedLines(keepsMessages: false)
  }

  let name: LogName
  /// The 0-based offset of its first byte in its (only) file; 0 for a whole log.
  let offset: Int
  package var files: [File]
  var matcher: SignatureMatcher
  let phrases: KnownPhrases
  /// What the containers' logs cover, the container's name for the service's.
  package var spans: [ServiceLog] = []
  private var placeOfSpan: [String: Int] = [:]
  /// The place of the span of the record that was counted last.
  var lastSpan = 0
  /// Loud records that no signature matched, by container.
  var unmatched: [String: UnmatchedLines] = [:]
  var restricted: [Restricted] = []
  /// Records that a selection chose and left out, by container; empty without one.
  var chosen: [String: Int] = [:]
  var leftOut: [String: Int] = [:]
  /// What may tell why a container is broken, by container.
  package var failures: [String: FailureTally] = [:]
  /// All records, by container; nil unless it was asked for.
  private(set) var mined: [String: MinedLines]?

  /// More combinations of restricted signatures in one log count as no match.
  private static let maxRestricted = 256

  /// An empty part.
  ///
  /// Mining is for a comparison with a baseline: the templates of all records are
  /// kept, so that quiet ones must be handed out, too.
  package init(_ name: LogName, offset: Int = 0, _ index: SignatureIndex, isMining: Bool = false) {
    if isMining { mined = [:] }
    self.name = name
    self.offset = offset
    files = name.paths.map { File(path: $0) }
    matcher = SignatureMatcher(index)
    phrases = index.phrases.value
  }

  /// The container that lines without a name of their own belong to.
  static let unnamed = ""

  // MARK: Records

  /// Takes a record; whether a signature matches, or it is an error that none matches.
  @discardableResult
  package mutating func take(_ record: Record, path: String, container: String) -> Bool {
    let explanation = matcher.match(record, source: path, service: container)
    count(record.level, record.time.map(Timestamp.init(nanoseconds:)), path, container)
    countTrouble(record)
    if mined != nil { mine(record, path, container) }
    keepFailure(record, path: path, container: container)
    let isError = record.level.map { $0 >= .warning } ?? false
    guard isError else { return explanation != .none }
    return keep(record, explanation, path, container)
  }

  /// Keeps a loud record that no signature explains, or only some that may speak of some services;
  /// false for a warning that none matches.
  private mutating func keep(
    _ record: Record, _ explanation: RecordExplanation, _ path: String, _ container: String
  ) -> Bool {
    guard explanation != .explained, let level = record.level else { return true }
    let severity = level >= .error ? Severity.error : .warning
    let time = record.time.map(Timestamp.init(nanoseconds:))
    if case .ifAdmitted(let signatures) = explanation,
      let place = placeOfRestricted(container, signatures)
    {
      restricted[place].lines.add(
        record.message, text: record.text, severity: severity, source: path, line: record.line,
        time: time)
      return true
    }
    unmatched[container, default: UnmatchedLines(keepsMessages: false)].add(
      record.message, text: record.text, severity: severity, source: path, line: record.line,
      time: time)
    return level >= .error
  }

  private mutating func mine(_ record: Record, _ path: String, _ container: String) {
    let severity: Severity =
      switch record.level {
      case .some(let level) where level >= .error: .error
      case .some(.warning): .warning
      default: .info
      }
    let time = record.time.map(Timestamp.init(nanoseconds:))
    mined?[container, default: MinedLines()].add(
      record, severity: severity, at: .init(source: path, line: record.line, time: time),
      signatures: matcher.matched)
  }

  private mutating func placeOfRestricted(_ container: String, _ signatures: [Int]) -> Int? {
    if let place = restricted.firstIndex(where: {
      $0.container == container && $0.signatures == signatures
    }) {
      return place
    }
    guard restricted.count < Self.maxRestricted else { return nil }
    restricted.append(Restricted(container: container, signatures: signatures))
    return restricted.count - 1
  }

  /// Counts a record of a container.
  mutating func count(_ level: Level?, _ time: Timestamp?, _ path: String, _ container: String) {
    withSpan(container, path) { span in
      span.records += 1
      if let level { span.levels[level.rawValue, default: 0] += 1 }
      if let time { span.extend(from: time, to: time) }
    }
  }

  /// Counts lines in which nothing may matter, one record each.
  mutating func count(_ quietLines: Int, _ path: String, container: String) {
    withSpan(container, path) { $0.records += quietLines }
    failures[container, default: FailureTally()].pass(quietLines)
  }

  private mutating func withSpan(
    _ container: String, _ path: String, _ body: (inout ServiceLog) -> Void
  ) {
    if !spans.indices.contains(lastSpan) || spans[lastSpan].service != container {
      lastSpan = placeOfSpan[container] ?? spans.count
      if lastSpan == spans.count {
        placeOfSpan[container] = lastSpan
        spans.append(ServiceLog(service: container))
      }
    }
    if spans[lastSpan].sources.last != path, !spans[lastSpan].sources.contains(path) {
      spans[lastSpan].sources.append(path)
    }
    body(&spans[lastSpan])
  }

  // MARK: Merging

  /// Appends the stretch of the same log that follows.
  mutating func append(_ next: LogPart) {
    var next = next
    let lines = files.first?.statistics.lines ?? 0
    next.matcher.shift(lines: lines)
    for key in next.unmatched.keys { next.unmatched[key]?.shift(lines: lines) }
    for (key, var mined) in next.mined ?? [:] {
      mined.shift(lines: lines)
      self.mined?[key, default: MinedLines()].merge(mined)
    }
    matcher.merge(next.matcher)
    unmatched.merge(next.unmatched) { earlier, later in
      var both = earlier
      both.merge(later)
      return both
    }
    for (key, later) in next.failures {
      failures[key, default: FailureTally()].append(later, lines: lines)
    }
    for one in next.restricted {
      guard let place = placeOfRestricted(one.container, one.signatures) else { continue }
      var later = one
      later.lines.shift(lines: lines)
      restricted[place].lines.merge(later.lines)
    }
    for span in next.spans { append(span) }
    for (place, file) in next.files.enumerated() where files.indices.contains(place) {
      files[place].statistics.append(file.statistics)
      files[place].failure = files[place].failure ?? file.failure
    }
  }

  /// Takes over what the containers' logs cover.
  mutating func add(_ spans: [ServiceLog]) {
    for span in spans { append(span) }
  }

  private mutating func append(_ span: ServiceLog) {
    guard let path = span.sources.first else { return }
    withSpan(span.service, path) { $0.append(span) }
  }
}

extension ServiceLog {
  /// Covers a stretch of time, too.
  mutating func extend(from start: Timestamp, to end: Timestamp) {
    first = min(first ?? start, start)
    last = max(last ?? end, end)
  }

  /// Adds what the later part of the same log, or another log of the service, covers.
  mutating func append(_ next: ServiceLog) {
    for source in next.sources where !sources.contains(source) { sources.append(source) }
    records += next.records
    levels.merge(next.levels, uniquingKeysWith: +)
    first = [first, next.first].compactMap { $0 }.min()
    last = [last, next.last].compactMap { $0 }.max()
    if let more = next.troubles { troubles = troubles?.merged(with: more) ?? more }
  }
}
