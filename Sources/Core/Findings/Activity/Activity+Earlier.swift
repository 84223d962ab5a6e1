/// Reads what releases stored while an activity had only counts, and its lines were kept beside it.
extension Activity {
  /// An activity in today's form or in that one.
  package struct Stored: Decodable {
    private struct EarlierKind: Equatable, Codable {
      var role: LineRole
      var text: String
      var source: String
      var isHarmless: Bool
      var bursts: Bursts
    }

    private struct Tables: Decodable {
      var troubleKinds: KindTable<EarlierKind>?
      var otherKinds: KindTable<EarlierKind>?
    }

    fileprivate let counts: Activity
    fileprivate var kinds: [Kind] = []

    package init(from decoder: any Decoder) throws {
      counts = try Activity(from: decoder)
      let tables = try Tables(from: decoder)
      for case let table? in [tables.troubleKinds, tables.otherKinds] {
        for (key, old) in zip(table.keys, table.values) {
          var kind = Kind(sort: old.role.sort, role: old.role, key: key, bursts: old.bursts)
          (kind.first.source, kind.first.isHarmless) = (old.source, old.isHarmless)
          kind.first.recordLevel = [.error: .error, .warning: .warning][old.role] ?? .unknown
          kind.first.excerpt = Excerpt(written: old.text, message: old.text)
          kind.first.place = old.bursts.kept.first?.first ?? kind.first.place
          kind.end = old.bursts.kept.last?.last.record ?? 0
          kinds.append(kind)
        }
      }
    }

    package var activity: Activity { kinds.reduce(into: counts) { $0.lines.restore($1) } }
  }

  /// The lines of one container in a part of version 2.
  package struct EarlierLines: Decodable {
    fileprivate struct Line: Decodable {
      var source, written, said: String
      var line, lastLine, count, first, last: Int
      var time, lastTime: Timestamp?
      var loudness: LineLevel
      var isHarmless: Bool
      var gaps: ClosedRange<Int64>?
      var signatures: [String]?
      var lineOffsets: [Int]?
      var innermostFrame: StackFrame?

      var sample: LineSample {
        var sample = LineSample()
        (sample.source, sample.recordLevel, sample.isHarmless) = (source, loudness, isHarmless)
        (sample.signatures, sample.frame) = (signatures, innermostFrame)
        sample.place = Occurrence(record: first, line: line, time: time)
        sample.excerpt = Excerpt(written: written, message: said, lineOffsets: lineOffsets)
        return sample
      }
    }

    /// A kind with its line, or with one recent record.
    fileprivate struct Entry: Decodable {
      var shape: UInt64
      var line: Line?
      var record: Int?
      var time: Timestamp?
    }

    fileprivate var records: Int
    fileprivate var failures, latest, occurrences: [Entry]?
    /// `activity` has the lines of starts.
    fileprivate var ready, activity, tail: [Line]?
    fileprivate var ends: [Exit]
    fileprivate var counts: Stored?
    fileprivate var requests: LastRequests?
  }

  /// Joins the stores of a part of version 2; `hash` gives the kind of a message.
  package init(_ old: EarlierLines?, log: ServiceLog?, hash: (String) -> UInt64) {
    self = old?.counts?.counts ?? Activity()
    extent = Extent(log: log ?? extent.log, records: old?.records ?? 0, exits: old?.ends ?? [])
    guard let old, extent.isPlausible else { return }
    lastRequests = old.requests ?? lastRequests
    lastRequests.numberOldRequests(before: records)
    var counted = old.counts?.kinds ?? []
    func kind(_ sort: LineKinds.Sort, _ hash: UInt64, _ line: EarlierLines.Line) -> Kind {
      let known = counted.firstIndex { $0.key == LineKinds.key($0.role, hash) }
        .map { counted.remove(at: $0) }
      let role = known?.role ?? (sort.isFailure ? .suspicious : .ready)
      let last = Occurrence(record: line.last, line: line.lastLine, time: line.lastTime)
      let whole = Bursts(Burst(first: line.sample.place, last: last, count: line.count))
      return Kind(
        sort: sort, role: role, key: LineKinds.key(role, hash), first: line.sample,
        bursts: known?.bursts ?? whole, end: line.last, gaps: line.gaps)
    }
    var failures: [UInt64: Kind] = [:]
    for entry in (old.failures ?? []) + (old.latest ?? []) {
      guard let line = entry.line else { continue }
      failures[entry.shape, default: kind(.failure, entry.shape, line)].latest = line.sample
    }
    let ready = (old.ready ?? []).map { kind(.ready, hash($0.said), $0) }
    let starts = (old.activity ?? []).map { kind(.start, hash($0.said), $0) }
    for kind in counted + failures.values + ready + starts { lines.restore(kind) }
    for entry in old.occurrences ?? [] {
      guard let key = failures[entry.shape]?.key, let record = entry.record else { continue }
      let place = Occurrence(record: record, line: 0, time: entry.time)
      lines.recent.append(LineKinds.Failure(key: key, place: place))
    }
    lines.tail = (old.tail ?? []).map(\.sample)
  }

  /// Lets `complete` add to each sample of a failure what such a part did not store.
  package mutating func completeFailures(_ complete: (inout LineSample) -> Void) {
    for var kind in lines.kinds(of: [.failure]) {
      complete(&kind.first)
      kind.latest?.update(complete)
      lines.restore(kind)
    }
  }
}

/// An activity of those releases lacks these two values.
extension KeyedDecodingContainer {
  func decode(_ type: LineKinds.Type, forKey key: Key) throws -> LineKinds {
    try decodeIfPresent(type, forKey: key) ?? LineKinds()
  }

  func decode(_ type: Activity.Extent.Type, forKey key: Key) throws -> Activity.Extent {
    try decodeIfPresent(type, forKey: key) ?? Activity.Extent()
  }
}
