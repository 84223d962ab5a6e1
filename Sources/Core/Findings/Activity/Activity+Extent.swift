extension Activity {
  /// How a container ended, as compose told it between the lines.
  package struct Exit: Codable, Equatable, Sendable {
    package var status: Int
    package var time: Timestamp?
    /// The number of the container's last record before it.
    package var record: Int = 0
    /// The line that tells it, and where it stands.
    package var text: String = ""
    package var source: String = ""
    package var line: Int = 0
    /// Whether the logs show that a stop ended it; nil until they are compared.
    package var isStopTimeout: Bool?

    package init(status: Int, time: Timestamp? = nil) { (self.status, self.time) = (status, time) }
  }

  /// How much of a log was read, and where its runs ended.
  struct Extent: Codable, Equatable, Sendable {
    /// It also counts records whose lines are forgotten, and lacks the counts of `levels`.
    var log = ServiceLog(service: "")
    /// The records by the index of their level in `levelNames`.
    var levels = SIMD8<Int>()
    var records = 0
    /// The latest time of a numbered record; nil if unknown.
    var lastActive: Timestamp?
    var exits: [Exit] = []

    var isPlausible: Bool {
      let counts = [records, log.records] + levels.indices.map { levels[$0] } + log.levels.values
      return (counts + exits.flatMap { [$0.record, $0.line] }).allSatisfy(\.isPlausibleCount)
    }
  }

  private static let levelNames = ["trace", "debug", "info", "warning", "error", "fatal"]
  private static let maxExits = 32

  /// The number of its last record; answered probes and debug lines have no numbers.
  package var records: Int { extent.records }
  package var lastActive: Timestamp? { extent.lastActive }
  /// The count of all records that were read, with or without a number.
  package var recordsRead: Int { extent.log.records }
  package var hasRecords: Bool { records > 0 || requests > 0 || !lines.kinds(of: [.other]).isEmpty }

  package var ends: [Exit] {
    get { extent.exits }
    set { extent.exits = newValue.suffix(Self.maxExits) }
  }

  /// Its files, time span and counts by level; nil if it has no record.
  package func log(of service: String) -> ServiceLog? {
    var log = extent.log
    log.service = service
    for (rank, name) in Self.levelNames.enumerated() where extent.levels[rank] > 0 {
      log.levels[name, default: 0] += extent.levels[rank]
    }
    return log.sources.isEmpty ? nil : log
  }

  /// Counts the next record, whose level has a rank from 0 for `trace` to 5 for `fatal`.
  @discardableResult
  package mutating func addRecord(source: String, line: Int, time: Timestamp?, level: Int?)
    -> Occurrence
  {
    extent.records += 1
    if let time { extent.lastActive = max(time, extent.lastActive ?? time) }
    extent.log.addRecord(source: source, time: time)
    if let level { extent.levels[level] += 1 }
    // A record waits for further lines, so the last one of a run arrives after the exit.
    if let last = ends.indices.last, line < ends[last].line,
      [source, "-"].contains(ends[last].source)
    {
      extent.exits[last].record = records
    }
    return Occurrence(record: extent.records, line: line, time: time)
  }

  /// Counts an answered probe or a debug line, which shares the number of the next record.
  ///
  /// Distances between records therefore do not depend on how many such lines a log has.
  package mutating func addUnnumberedRecord(
    source: String, line: Int, time: Timestamp?, level: Int?
  ) -> Occurrence {
    extent.log.addRecord(source: source, time: time)
    if let level { extent.levels[level] += 1 }
    return Occurrence(record: extent.records + 1, line: line, time: time)
  }

  /// Counts a record that a filter left out, so that distances between records stay right.
  package mutating func skipRecord(source: String) {
    addRecord(source: source, line: .max, time: nil, level: nil)
    lastRequests.skipLines()
  }

  /// Notes how the container ended.
  package mutating func end(_ exit: Exit) {
    var exit = exit
    exit.record = records
    ends.append(exit)
  }

  /// Forgets all but how much was read, and which lines no signature explained.
  package mutating func forgetSymptoms() {
    var rest = Activity()
    rest.extent = Extent(log: extent.log, levels: extent.levels)
    for unexplained in lines.unexplained { rest.lines.sumUp(unexplained) }
    if let first = extent.log.first, let last = extent.log.last {
      rest.lostPeriods = [first...max(first, last)]
    }
    self = rest
  }

  mutating func append(_ later: Extent, lines: Int) {
    for var exit in later.exits {
      exit.record += records
      exit.line += lines
      ends.append(exit)
    }
    extent.records += later.records
    if let time = later.lastActive { extent.lastActive = max(time, extent.lastActive ?? time) }
    extent.levels &+= later.levels
    extent.log.append(later.log)
  }
}
