import Basics
package import Findings
import Health
package import Interpretation
import LogStream
import Rules

/// What of a container's log may tell why it is broken: kept while the log is read, in bounded
/// memory, and judged when all of it is there.
package struct FailureTally: Codable, Sendable {
  /// How a container ended, as compose told it between the lines.
  package struct End: Codable, Equatable, Sendable {
    package var status: Int
    package var time: Timestamp?
    /// The number of the container's last record before it.
    package var record: Int
    /// The line that tells it, and where it stands.
    package var text = ""
    package var source = ""
    package var line = 0
    /// Whether the other logs show that a stop killed it; nil until they are compared.
    var isStopTimeout: Bool?

    package init(status: Int, time: Timestamp? = nil) {
      (self.status, self.time, record) = (status, time, 0)
    }
  }

  /// One suspicious record.
  private struct Occurrence: Codable, Equatable {
    var shape: UInt64
    var record: Int
    var time: Timestamp?
  }

  /// The number of records of the container.
  package private(set) var records = 0
  private var failures = KeptLines()
  /// `failures` is full after a few days of everyday errors, and the reason of an end comes later.
  private var latest = LastLines()
  private var ready = LastLines()
  /// Lines that may tell of a start, apart from `ready`, from which they would soon push the real one.
  private var starts = LastLines()
  /// The counts over the whole log.
  package var activity: Activity = Activity()
  private var tail = LastLines()
  package internal(set) var ends: [End] = []
  /// The last suspicious records of any kind: they tell how each kind has repeated lately.
  private var occurrences = RecentItems<Occurrence>()
  /// Whether it is one of very many, of which each may keep only little.
  private var isOneOfMany = false

  /// How many kinds of lines are kept.
  private static let maxLines = 32
  private static let maxReady = 16
  private static let maxLast = 4
  private static let maxEnds = 32

  package init(isOneOfMany: Bool = false) { self.isOneOfMany = isOneOfMany }

  private var maxKinds: Int { isOneOfMany ? 4 : Self.maxLines }
  private var maxLast: Int { isOneOfMany ? 1 : Self.maxLast }

  /// The kinds of lines that may say what went wrong, in the order of the log.
  package var suspects: [CandidateLine] {
    let recent = Dictionary(grouping: occurrences.items, by: \.shape)
    let lines = failures.lines.merging(latest.kinds(maxCount: maxKinds)) { $0.updated(by: $1) }.map
    {
      shape, line in
      var line = line
      line.recent = (recent[shape] ?? []).map { Moment(record: $0.record, time: $0.time) }
      // A kind that came too late to be counted is known by its last occurrences only.
      if let first = line.recent.first, line.recent.count > line.count {
        (line.count, line.first, line.firstTime) = (line.recent.count, first.record, first.time)
      }
      return line
    }
    let others = tail.lines(maxCount: maxLast).filter { line in
      !lines.contains { $0.line == line.line && $0.source == line.source }
    }
    return (lines + others).sorted { ($0.first, $0.line) < ($1.first, $1.line) }
  }

  /// The kinds of lines that may say that the program serves.
  package var readyLines: [CandidateLine] {
    (ready.lines(maxCount: Self.maxReady) + starts.lines(maxCount: Self.maxReady))
      .sorted { $0.first < $1.first }
  }

  // MARK: Reading

  /// Counts a record that a filter left out.
  package mutating func skipRecord() {
    records += 1
    activity.lastRequests.skipLines()
  }

  /// Notes how the container ended.
  package mutating func end(_ end: End) {
    var end = end
    end.record = records
    ends.append(end)
    if ends.count > Self.maxEnds { ends.removeFirst() }
  }

  /// Takes an event, and the ids of the signatures that match it.
  package mutating func take(_ event: LogEvent, signatures: @autoclosure () -> [String] = []) {
    records += 1
    // A record waits for further lines, so the last one of a run arrives after the exit.
    if let end = ends.last, event.line < end.line, [event.source, "-"].contains(end.source) {
      ends[ends.count - 1].record = records
    }
    activity.take(event, work: isOneOfMany ? nil : event.work, number: records)
    if let key = event.errorKey, !isOneOfMany {
      activity.addError(key, at: event.place(records)) { event.errorGroup(key) }
    }
    if Self.isAddition(ByteText(event.message)),
      failures.add(to: records - 1, { event.message.bounded(500) })
    {
      return
    }
    if event.isAccessLine, event.mark == nil, !event.message.isEmpty {
      return tail.add(event, number: records, maxCount: maxLast)
    }
    let kind = event.kind
    if !isOneOfMany, !event.isAccessLine { activity.addLine(event, kind: kind, number: records) }
    switch event.mark {
    case .failure: return keepFailure(event, kind: kind, signatures())
    case .ready: ready.add(event, number: records, kind: kind, maxCount: Self.maxReady)
    case .activity: starts.add(event, number: records, kind: kind, maxCount: Self.maxReady)
    case nil: break
    }
    if !event.message.isEmpty { tail.add(event, number: records, maxCount: maxLast) }
  }

  private mutating func keepFailure(_ event: LogEvent, kind: UInt64, _ signatures: [String]) {
    if isOneOfMany {
      tail.add(event, number: records, maxCount: maxLast)
    } else {
      latest.add(
        failure: event, number: records, kind: kind, signatures: signatures, maxCount: maxKinds)
      occurrences.append(Occurrence(shape: kind, record: records, time: event.time))
    }
    guard !failures.repeats(kind, at: event.time, record: records, line: event.line),
      failures.takes(event.level)
    else { return }
    var line = CandidateLine(event, number: records).worded(
      event.text, message: event.message, reasons: event.reasons,
      lineOffsets: event.lineOffsets,
      maxLength: isOneOfMany ? LastLines.maxLength : CandidateLine.maxMessageLength)
    line.signatures = signatures
    line.innermostFrame = StackFrame.innermost(ofLong: event.message)
    failures.keep(kind, line, maxCount: maxKinds)
  }

  /// PostgreSQL and others write the details of an error as records of their own.
  private static func isAddition(_ message: ByteText) -> Bool {
    message.hasPrefix("DETAIL:") && message.count > 7
      || message.hasPrefix("HINT:") && message.count > 5
  }

  // MARK: Merging

  /// Appends what the later part of the same log, or another log of the service, says.
  package mutating func append(_ next: FailureTally, lines: Int = 0) {
    func moved(_ line: CandidateLine) -> CandidateLine {
      var line = line
      line.shift(lines: lines, records: records)
      return line
    }
    for (kind, line) in next.failures.lines {
      failures.merge(kind, moved(line), maxCount: maxKinds)
    }
    let later = next.latest.kinds(maxCount: maxKinds).mapValues(moved)
    latest = LastLines(latest.kinds(maxCount: maxKinds).merging(later) { _, later in later })
    func joined(_ earlier: LastLines, _ later: LastLines) -> [CandidateLine] {
      earlier.lines(maxCount: Self.maxReady) + later.lines(maxCount: Self.maxReady).map(moved)
    }
    ready = LastLines(joined(ready, next.ready), joinsKinds: true)
    starts = LastLines(joined(starts, next.starts), joinsKinds: true)
    tail = LastLines(joined(tail, next.tail))
    ends += next.ends.map { end in
      var end = end
      end.record += records
      end.line += lines
      return end
    }
    ends = Array(ends.suffix(Self.maxEnds))
    for var occurrence in next.occurrences.items {
      occurrence.record += records
      occurrences.append(occurrence)
    }
    activity.append(next.activity, records: records, lines: lines)
    records += next.records
  }
}

extension FailureTally {
  /// Kinds of lines are written in the order of their numbers, so that equal tallies are equal bytes.
  private enum CodingKeys: String, CodingKey {
    case records, failures, latest, ready, tail, ends, occurrences, isOneOfMany
    case starts = "activity"
    case activity = "counts"
    /// Parts of earlier releases have these, and no activity.
    case lastRequests = "requests"
  }

  private struct KindOfLine: Codable {
    var shape: UInt64
    var line: CandidateLine
  }

  package init(from decoder: any Decoder) throws {
    let values = try decoder.container(keyedBy: CodingKeys.self)
    func kinds(_ key: CodingKeys) throws -> [UInt64: CandidateLine] {
      let kinds = try values.decode([KindOfLine].self, forKey: key).map { ($0.shape, $0.line) }
      return Dictionary(kinds) { first, _ in first }
    }
    self.init()
    isOneOfMany = try values.decode(Bool.self, forKey: .isOneOfMany)
    records = try values.decode(Int.self, forKey: .records)
    failures = KeptLines(try kinds(.failures))
    if values.contains(.latest) { latest = LastLines(try kinds(.latest)) }
    ready = LastLines(try values.decode([CandidateLine].self, forKey: .ready))
    starts = LastLines(try values.decodeIfPresent([CandidateLine].self, forKey: .starts) ?? [])
    activity = try values.decodeIfPresent(Activity.self, forKey: .activity) ?? Activity()
    if let old = try values.decodeIfPresent(Activity.LastRequests.self, forKey: .lastRequests) {
      activity.lastRequests = old
    }
    guard activity.isPlausible, (0..<1 << 40).contains(records) else {
      throw DecodingError.dataCorruptedError(
        forKey: .activity, in: values, debugDescription: "counts that no log has")
    }
    activity.lastRequests.numberOldRequests(before: records)
    tail = LastLines(try values.decode([CandidateLine].self, forKey: .tail))
    ends = try values.decode([End].self, forKey: .ends)
    occurrences =
      try values.decodeIfPresent(RecentItems.self, forKey: .occurrences) ?? RecentItems()
  }

  package func encode(to encoder: any Encoder) throws {
    var values = encoder.container(keyedBy: CodingKeys.self)
    func kinds(_ lines: [UInt64: CandidateLine]) -> [KindOfLine] {
      lines.sorted { $0.key < $1.key }.map(KindOfLine.init)
    }
    try values.encode(isOneOfMany, forKey: .isOneOfMany)
    try values.encode(records, forKey: .records)
    try values.encode(kinds(failures.lines), forKey: .failures)
    try values.encode(kinds(latest.kinds(maxCount: maxKinds)), forKey: .latest)
    try values.encode(ready.lines(maxCount: Self.maxReady), forKey: .ready)
    try values.encode(starts.lines(maxCount: Self.maxReady), forKey: .starts)
    try values.encode(activity, forKey: .activity)
    try values.encode(tail.lines(maxCount: maxLast), forKey: .tail)
    try values.encode(ends, forKey: .ends)
    if !occurrences.items.isEmpty { try values.encode(occurrences, forKey: .occurrences) }
  }
}
