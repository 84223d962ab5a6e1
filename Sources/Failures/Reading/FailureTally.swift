import Basics
package import Findings
import Health
import Matching

/// What of a container's log may tell why it is broken: kept while the log is read, in bounded
/// memory, and judged when all of it is there.
package struct FailureTally: Codable, Sendable {
  /// One record, lent for a call.
  package struct Spoken {
    package var text: UnsafeRawBufferPointer
    /// What follows time and level; of a structured record its message.
    package var message: UnsafeRawBufferPointer
    package var loudness: LineLevel
    /// Whether the line is known to be no trouble, however loud it is.
    package var isHarmless: Bool
    package var source: String
    package var line: Int
    /// For each line of `text`, its distance from `line`; by default they follow each other.
    package var lineOffsets: [Int]
    package var time: Timestamp?

    package init(
      text: UnsafeRawBufferPointer, message: UnsafeRawBufferPointer,
      loudness: LineLevel, isHarmless: Bool = false, source: String, line: Int,
      lineOffsets: [Int]? = nil, time: Timestamp? = nil
    ) {
      self.lineOffsets = lineOffsets ?? Array(0...text.count { $0 == 0x0A })
      self.isHarmless = isHarmless
      self.text = text
      self.message = message
      self.loudness = loudness
      self.source = source
      self.line = line
      self.time = time
    }
  }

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

  /// Records of the container, those that were only counted, too.
  package private(set) var records = 0
  private var failures = KeptLines()
  private var latest = LatestFailures()
  private var ready = LastLines()
  /// Apart from `ready`, from which they would soon push the line of the start.
  private var activity = LastLines()
  private var tail = LastLines()
  package private(set) var ends: [End] = []
  private(set) var requests = RequestTally()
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

  private var most: Int { isOneOfMany ? 4 : Self.maxLines }
  private var maxLast: Int { isOneOfMany ? 1 : Self.maxLast }

  /// The kinds of lines that may say what went wrong, in the order of the log.
  package var suspects: [CandidateLine] {
    let recent = Dictionary(grouping: occurrences.items, by: \.shape)
    let lines = failures.lines.merging(latest.lines(most: most)) { first, _ in first }.map {
      shape, line in
      var line = line
      line.recent = (recent[shape] ?? []).map { Moment(record: $0.record, time: $0.time) }
      // A kind that came too late to be counted is known by its last occurrences only.
      if let first = line.recent.first, line.recent.count > line.count {
        (line.count, line.first, line.firstTime) = (line.recent.count, first.record, first.time)
      }
      return line
    }
    let others = tail.lines(most: maxLast).filter { line in
      !lines.contains { $0.line == line.line && $0.source == line.source }
    }
    return (lines + others).sorted { ($0.first, $0.line) < ($1.first, $1.line) }
  }

  /// The kinds of lines that may say that the program serves.
  package var readyLines: [CandidateLine] {
    (ready.lines(most: Self.maxReady) + activity.lines(most: Self.maxReady))
      .sorted { $0.first < $1.first }
  }

  // MARK: Reading

  /// Counts records that were not handed out.
  package mutating func pass(_ count: Int) {
    records += count
    if count > 0 { requests.skipLines() }
  }

  /// Notes how the container ended.
  package mutating func end(_ end: End) {
    var end = end
    end.record = records
    ends.append(end)
    if ends.count > Self.maxEnds { ends.removeFirst() }
  }

  /// Takes a record; `reasons` are what the error fields of a structured one say.
  package mutating func take(
    _ record: Spoken, reasons: [String] = [], known: KnownPhrases = .none,
    signatures: @autoclosure () -> [String] = []
  ) {
    records += 1
    if !isOneOfMany { requests.take(record, number: records) }
    // Some servers write the reason of their end at the level of a note.
    let loudness = record.loudness == .quiet && !reasons.isEmpty ? .unknown : record.loudness
    if Self.isAddition(record.message),
      failures.add(to: records - 1, { record.message.bounded(500) })
    {
      return
    }
    let frame = frame(record, loudness)
    // Of a note only the message counts: names of fields and loggers hold words like `error` too.
    let words = loudness == .quiet && !record.message.isEmpty ? record.message : record.text
    let mark = loudness >= .warning ? .failure : known.mark(in: words)
    guard mark != .failure else { return keepFailure(record, reasons, frame, signatures) }
    func keep(in lines: inout LastLines) {
      lines.hear(
        record.text.firstLine, record.message, frame, kind: Self.shape(of: record.message),
        most: Self.maxReady)
    }
    if mark == .ready { keep(in: &ready) }
    if mark == .activity { keep(in: &activity) }
    if !record.message.isEmpty {
      tail.hear(record.text.firstLine, record.message, frame, most: maxLast)
    }
  }

  private mutating func keepFailure(
    _ record: Spoken, _ reasons: [String], _ frame: CandidateLine, _ signatures: () -> [String]
  ) {
    let kind = Self.kind(ofFailure: record.message)
    if isOneOfMany {
      tail.hear(record.text.firstLine, record.message, frame, most: maxLast)
    } else {
      latest.hear(kind, record, reasons: reasons, frame, signatures: signatures, most: most)
      occurrences.append(Occurrence(shape: kind, record: records, time: record.time))
    }
    guard !failures.repeats(kind, at: record.time, record: records, line: record.line),
      failures.takes(frame.loudness)
    else { return }
    var line = frame.worded(
      record.text, message: record.message, reasons: reasons, lineOffsets: record.lineOffsets,
      longest: isOneOfMany ? LastLines.longest : CandidateLine.maxMessageLength)
    line.signatures = signatures()
    failures.keep(kind, line, most: most)
  }

  /// The line without its words.
  private func frame(_ record: Spoken, _ loudness: LineLevel) -> CandidateLine {
    CandidateLine(
      source: record.source, line: record.line, lastLine: record.line, time: record.time,
      loudness: loudness,
      isHarmless: record.isHarmless, written: "", said: "", first: records, last: records,
      lastTime: record.time)
  }

  /// PostgreSQL and others write the details of an error as records of their own.
  private static func isAddition(_ message: UnsafeRawBufferPointer) -> Bool {
    ["DETAIL:", "HINT:"].contains { (mark: StaticString) in
      message.count > mark.utf8CodeUnitCount
        && (0..<mark.utf8CodeUnitCount).allSatisfy { message[$0] == mark.utf8Start[$0] }
    }
  }

  /// All of Python's traces begin alike; the last line without an indent tells them apart.
  private static func kind(ofFailure message: UnsafeRawBufferPointer) -> UInt64 {
    let first = shape(of: message)
    let last = (message.firstLine.count..<message.count).dropLast().last {
      message[$0] == 0x0A && message[$0 + 1] > 0x20
    }
    guard let last else { return first }
    return first &* 31 &+ shape(of: UnsafeRawBufferPointer(rebasing: message[(last + 1)...]))
  }

  /// The same for lines that differ in numbers and ids only: words with a digit do not count.
  static func shape(of message: UnsafeRawBufferPointer) -> UInt64 {
    var hash = FNV.offsetBasis
    var word: UInt64 = 0
    var hasDigit = false
    for byte in message.prefix(240) {
      if byte.isLetter || byte.isDigit {
        hasDigit = hasDigit || byte.isDigit
        word = FNV.combine(word, UInt64(byte))
      } else {
        if byte == 0x0A { break }
        if !hasDigit { hash = FNV.combine(hash, word) }
        (word, hasDigit) = (0, false)
      }
    }
    return hasDigit ? hash : FNV.combine(hash, word)
  }

  // MARK: Merging

  /// Appends what the later part of the same log, or another log of the service, says.
  package mutating func append(_ next: FailureTally, lines: Int = 0) {
    func moved(_ line: CandidateLine) -> CandidateLine {
      var line = line
      line.shift(lines: lines, records: records)
      return line
    }
    for (kind, line) in next.failures.lines { failures.merge(kind, moved(line), most: most) }
    latest.append(next.latest.lines(most: most).mapValues(moved), most: most)
    func joined(_ earlier: LastLines, _ later: LastLines) -> LastLines {
      LastLines.joined(
        earlier.lines(most: Self.maxReady), later.lines(most: Self.maxReady).map(moved),
        kind: { Array($0.said.utf8).withUnsafeBytes(Self.shape) }, most: Self.maxReady)
    }
    ready = joined(ready, next.ready)
    activity = joined(activity, next.activity)
    tail = LastLines.joined(
      tail.lines(most: maxLast), next.tail.lines(most: maxLast).map(moved), most: maxLast)
    ends += next.ends.map { end in
      var end = end
      end.record += records
      end.line += lines
      return end
    }
    ends = Array(ends.suffix(Self.maxEnds))
    requests.append(next.requests, records: records, lines: lines)
    for var occurrence in next.occurrences.items {
      occurrence.record += records
      occurrences.append(occurrence)
    }
    records += next.records
  }
}

extension FailureTally {
  /// Kinds of lines are written in the order of their numbers, so that equal tallies are equal bytes.
  private enum CodingKeys: String, CodingKey {
    case records, failures, latest, ready, activity, tail, ends, requests, occurrences, isOneOfMany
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
    if values.contains(.latest) { latest = LatestFailures(try kinds(.latest)) }
    ready = LastLines(try values.decode([CandidateLine].self, forKey: .ready))
    activity = LastLines(try values.decodeIfPresent([CandidateLine].self, forKey: .activity) ?? [])
    tail = LastLines(try values.decode([CandidateLine].self, forKey: .tail))
    ends = try values.decode([End].self, forKey: .ends)
    requests = try values.decodeIfPresent(RequestTally.self, forKey: .requests) ?? RequestTally()
    occurrences =
      try values.decodeIfPresent(RecentItems.self, forKey: .occurrences) ?? RecentItems()
    requests.placeUnnumbered(before: records)
  }

  package func encode(to encoder: any Encoder) throws {
    var values = encoder.container(keyedBy: CodingKeys.self)
    func kinds(_ lines: [UInt64: CandidateLine]) -> [KindOfLine] {
      lines.sorted { $0.key < $1.key }.map(KindOfLine.init)
    }
    try values.encode(isOneOfMany, forKey: .isOneOfMany)
    try values.encode(records, forKey: .records)
    try values.encode(kinds(failures.lines), forKey: .failures)
    try values.encode(kinds(latest.lines(most: most)), forKey: .latest)
    try values.encode(ready.lines(most: Self.maxReady), forKey: .ready)
    try values.encode(activity.lines(most: Self.maxReady), forKey: .activity)
    try values.encode(tail.lines(most: maxLast), forKey: .tail)
    try values.encode(ends, forKey: .ends)
    if requests != RequestTally() { try values.encode(requests, forKey: .requests) }
    if !occurrences.items.isEmpty { try values.encode(occurrences, forKey: .occurrences) }
  }
}
