import Findings

/// Kinds of lines of a log, each with how often it came: the first ones of the highest levels.
struct KeptLines: Sendable {
  /// Side by side; so few are searched faster than hashed.
  private var kinds: [UInt64]
  private var kept: [CandidateLine]
  /// The lowest level among them, once no more are taken.
  private var minLevel: LineLevel?

  init(_ lines: [UInt64: CandidateLine] = [:]) {
    let sorted = lines.sorted { $0.key < $1.key }
    (kinds, kept) = (sorted.map(\.key), sorted.map(\.value))
  }

  var lines: [UInt64: CandidateLine] { Dictionary(zip(kinds, kept)) { first, _ in first } }

  /// Counts a kind that is kept; false for any other.
  mutating func repeats(_ kind: UInt64, at time: Timestamp?, record: Int, line: Int) -> Bool {
    guard let index = kinds.firstIndex(of: kind) else { return false }
    kept[index].repeats(at: time, record: record, line: line)
    return true
  }

  /// Whether a new kind would be kept: what comes later mostly follows from what came first.
  func takes(_ level: LineLevel) -> Bool { minLevel.map { $0 < level } ?? true }

  /// Keeps a new kind, in place of the latest of the lowest level where there are many.
  mutating func keep(_ kind: UInt64, _ line: CandidateLine, maxCount: Int) {
    kinds.append(kind)
    kept.append(line)
    let lowest = kept.indices.min {
      (kept[$0].recordLevel, kept[$1].first) < (kept[$1].recordLevel, kept[$0].first)
    }
    if kept.count > maxCount, let lowest {
      kinds.remove(at: lowest)
      kept.remove(at: lowest)
    }
    minLevel = kept.count < maxCount ? nil : kept.map(\.recordLevel).min()
  }

  /// Adds a kind from a later part of the log.
  mutating func merge(_ kind: UInt64, _ line: CandidateLine, maxCount: Int) {
    if let index = kinds.firstIndex(of: kind) {
      kept[index].merge(line)
    } else if takes(line.recordLevel) {
      keep(kind, line, maxCount: maxCount)
    }
  }

  /// Adds the details that the next record gives to the one before; false when that was not kept.
  mutating func add(to record: Int, _ details: () -> String) -> Bool {
    guard let index = kept.indices.first(where: { kept[$0].last == record }) else { return false }
    kept[index].last += 1
    if kept[index].count == 1, kept[index].messageText.utf8.count < CandidateLine.maxMessageLength {
      kept[index].messageText += "\n" + details()
    }
    return true
  }
}
