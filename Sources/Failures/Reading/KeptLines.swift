import Findings

/// Kinds of lines of a log, each with how often it came: the first of the loudest, so many at most.
struct KeptLines: Equatable, Sendable {
  private(set) var lines: [UInt64: CandidateLine] = [:]
  /// How loud the quietest is, once no more are taken.
  private var floor: LineLevel?

  init(_ lines: [UInt64: CandidateLine] = [:]) { self.lines = lines }

  /// Counts a kind that is kept; false for any other.
  mutating func repeats(_ kind: UInt64, at time: Timestamp?, record: Int, line: Int) -> Bool {
    guard let place = lines.index(forKey: kind) else { return false }
    lines.values[place].repeats(at: time, record: record, line: line)
    return true
  }

  /// Whether a new kind would be kept: what comes later mostly follows from what came first.
  func takes(_ loudness: LineLevel) -> Bool { floor.map { $0 < loudness } ?? true }

  /// Keeps a new kind, in place of the quietest where there are many.
  mutating func keep(_ kind: UInt64, _ line: CandidateLine, most: Int) {
    lines[kind] = line
    if lines.count > most, let least = quietest { lines[least] = nil }
    floor = lines.count < most ? nil : quietest.flatMap { lines[$0]?.loudness }
  }

  /// Adds a kind from a later part of the log.
  mutating func merge(_ kind: UInt64, _ line: CandidateLine, most: Int) {
    if let place = lines.index(forKey: kind) {
      lines.values[place].merge(line)
    } else if takes(line.loudness) {
      keep(kind, line, most: most)
    }
  }

  /// Adds the details that the next record gives to the one before; false when that was not kept.
  mutating func add(to record: Int, _ details: () -> String) -> Bool {
    guard let place = lines.values.firstIndex(where: { $0.last == record }) else { return false }
    lines.values[place].last += 1
    if lines.values[place].count == 1,
      lines.values[place].said.utf8.count < CandidateLine.maxMessageLength
    {
      lines.values[place].said += "\n" + details()
    }
    return true
  }

  private var quietest: UInt64? {
    lines.min { left, right in
      (left.value.loudness.rawValue, right.value.first)
        < (right.value.loudness.rawValue, left.value.first)
    }?.key
  }
}
