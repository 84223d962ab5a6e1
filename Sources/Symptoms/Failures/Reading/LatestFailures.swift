import Redaction

/// The kinds of suspicious records that a container wrote last, each by its last record.
///
/// `KeptLines` is full after a few days of a program's everyday errors. The reason of its end comes later.
struct LatestFailures: Sendable {
  /// Nearly all are forgotten again, so they stay bytes until somebody asks for them.
  private struct Slot {
    var text = ByteCopy()
    var message = ByteCopy()
    var reasons: [String] = []
    var lineOffsets: [Int] = []
    var line: CandidateLine

    mutating func overwrite(with record: FailureTally.Input, number: Int, signatures: [String]) {
      line.reset(to: record, number: number)
      line.signatures = signatures
      line.innermostFrame = StackFrame.innermost(ofLong: record.message)
      (reasons, lineOffsets) = (record.reasons, record.lineOffsets)
      // A little more of the front and the end than a line keeps.
      let half = CandidateLine.maxMessageLength / 2 + SecretCut.reach
      text.overwrite(with: record.text, front: half, end: half)
      message.overwrite(with: record.message, front: half, end: half)
    }
  }

  /// Those of earlier parts of the log.
  private var earlier: [UInt64: CandidateLine]
  private var slots: [Slot] = []
  /// The kind of each slot, and the number of its record.
  private var keys: [(kind: UInt64, record: Int)] = []

  init(_ earlier: [UInt64: CandidateLine] = [:]) { self.earlier = earlier }

  /// Keeps a record in place of the last one of its kind, else of the oldest.
  mutating func add(
    _ record: FailureTally.Input, number: Int, kind: UInt64, signatures: [String], maxCount: Int
  ) {
    var index = keys.firstIndex { $0.kind == kind } ?? keys.count
    if index >= maxCount {
      index = keys.indices.min { keys[$0].record < keys[$1].record } ?? 0
    } else if index == keys.count {
      keys.append((kind, number))
      slots.append(Slot(line: CandidateLine(record, number: number)))
    }
    keys[index] = (kind, number)
    slots[index].overwrite(with: record, number: number, signatures: signatures)
  }

  /// The last ones by their kinds.
  func lines(maxCount: Int) -> [UInt64: CandidateLine] {
    var lines = earlier
    for (key, slot) in zip(keys, slots) {
      lines[key.kind] = slot.text.withBytes { text in
        slot.message.withBytes {
          slot.line.worded(text, message: $0, reasons: slot.reasons, lineOffsets: slot.lineOffsets)
        }
      }
    }
    return Self.last(lines, maxCount)
  }

  /// Adds those of a later part of the log.
  mutating func append(_ later: [UInt64: CandidateLine], maxCount: Int) {
    self = LatestFailures(Self.last(lines(maxCount: maxCount).merging(later) { $1 }, maxCount))
  }

  private static func last(_ lines: [UInt64: CandidateLine], _ maxCount: Int) -> [UInt64:
    CandidateLine]
  {
    guard let first = lines.values.map(\.last).sorted().suffix(maxCount).first else { return [:] }
    return lines.filter { $0.value.last >= first }
  }
}
