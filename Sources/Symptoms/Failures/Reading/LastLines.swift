import Findings

/// The last records of some sort that a container wrote.
///
/// Nearly all are forgotten again, so they stay bytes until somebody asks for them.
struct LastLines: Sendable {
  private struct Slot {
    /// The front of the record's first line, and of its message.
    var firstLine = ByteCopy()
    var message = ByteCopy()
    /// All else of the line.
    var line: CandidateLine
  }

  /// Those of earlier parts of the log.
  private var earlier: [CandidateLine] = []
  private var slots: [Slot] = []
  /// The kind of each slot, and the number of its last record.
  private var keys: [(kind: UInt64?, record: Int)] = []

  /// So many bytes of each are kept.
  static let maxLength = 300

  init(_ earlier: [CandidateLine] = []) { self.earlier = earlier }

  /// Keeps a record in place of the oldest; one of a kind that is there is counted.
  mutating func add(_ record: FailureTally.Input, number: Int, kind: UInt64? = nil, maxCount: Int) {
    if let kind, let index = keys.firstIndex(where: { $0.kind == kind }) {
      slots[index].line.repeats(at: record.time, record: number, line: record.line)
      keys[index].record = number
      return
    }
    if slots.count < maxCount {
      slots.append(Slot(line: CandidateLine(record, number: number)))
      keys.append((kind, 0))
    }
    guard let index = keys.indices.min(by: { keys[$0].record < keys[$1].record }) else { return }
    keys[index] = (kind, number)
    Self.overwrite(&slots[index], with: record, number: number)
  }

  private static func overwrite(_ slot: inout Slot, with record: FailureTally.Input, number: Int) {
    slot.line.reset(to: record, number: number)
    slot.firstLine.overwrite(with: record.firstLine, front: maxLength)
    slot.message.overwrite(with: record.message, front: maxLength)
  }

  /// The last ones, in the order of the log.
  func lines(maxCount: Int) -> [CandidateLine] {
    let later = slots.map { slot in
      var line = slot.line
      (line.written, line.messageText) = (
        CandidateLine.fromMessage(slot.firstLine.string), slot.message.string
      )
      return line
    }
    return Self.last(earlier + later, maxCount)
  }

  /// Those of two parts of a log, with equal kinds as one where there are kinds.
  static func joined(
    _ earlier: [CandidateLine], _ later: [CandidateLine], kind: ((CandidateLine) -> UInt64)? = nil,
    maxCount: Int
  ) -> LastLines {
    var all = earlier
    for line in later {
      if let kind, let index = all.firstIndex(where: { kind($0) == kind(line) }) {
        all[index].merge(line)
      } else {
        all.append(line)
      }
    }
    return LastLines(last(all, maxCount))
  }

  private static func last(_ lines: [CandidateLine], _ count: Int) -> [CandidateLine] {
    lines.sorted { $0.last < $1.last }.suffix(count).sorted { $0.first < $1.first }
  }
}
