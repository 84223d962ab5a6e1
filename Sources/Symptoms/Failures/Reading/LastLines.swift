import Findings
import Interpretation
import Redaction

/// The last records, or kinds of records, of some sort that a container wrote.
///
/// Nearly all are forgotten again, so they stay bytes until somebody asks for them.
struct LastLines: Sendable {
  private struct Slot {
    var text = ByteCopy()
    var message = ByteCopy()
    /// Nil unless the record is kept as a failure, with all of its lines.
    var details: (reasons: [String], lineOffsets: [Int])?
    /// All else of the line.
    var line: CandidateLine

    /// Keeps the front of the first line and of the message.
    mutating func overwrite(with event: LogEvent, number: Int) {
      line.reset(to: event, number: number)
      text.overwrite(with: event.firstLine, front: LastLines.maxLength)
      message.overwrite(with: event.message, front: LastLines.maxLength)
    }

    /// Keeps a little more of the front and the end than a line does.
    mutating func overwrite(withFailure event: LogEvent, number: Int, signatures: [String]) {
      line.reset(to: event, number: number)
      line.signatures = signatures
      line.innermostFrame = StackFrame.innermost(ofLong: event.message)
      details = (event.reasons, event.lineOffsets)
      let half = CandidateLine.maxMessageLength / 2 + SecretCut.reach
      text.overwrite(with: event.text, front: half, end: half)
      message.overwrite(with: event.message, front: half, end: half)
    }

    var worded: CandidateLine {
      guard let (reasons, offsets) = details else {
        var line = line
        (line.written, line.messageText) = (CandidateLine.fromMessage(text.string), message.string)
        return line
      }
      return text.withBytes { text in
        message.withBytes { line.worded(text, message: $0, reasons: reasons, lineOffsets: offsets) }
      }
    }
  }

  /// Those of earlier parts of the log, by their keys.
  private var earlier: [UInt64: CandidateLine]
  private var slots: [Slot] = []
  /// The key of each slot, and the number of its last record.
  private var keys: [(key: UInt64, record: Int)] = []

  /// So many bytes are kept of a record that is no failure.
  static let maxLength = 300

  init(_ earlier: [UInt64: CandidateLine] = [:]) { self.earlier = earlier }

  /// Takes lines in the order of the log; those of one kind count as one if `joinsKinds`.
  init(_ lines: [CandidateLine], joinsKinds: Bool = false) {
    earlier = [:]
    for line in lines {
      let key = joinsKinds ? LineKind.of(line.messageText) : UInt64(clamping: line.first)
      if earlier[key] == nil { earlier[key] = line } else { earlier[key]?.merge(line) }
    }
  }

  /// Keeps a record in place of the oldest; one of a kind that is there is counted.
  mutating func add(_ event: LogEvent, number: Int, kind: UInt64? = nil, maxCount: Int) {
    let (index, isKnown) = slot(for: kind ?? UInt64(number), event, number, maxCount)
    guard isKnown else { return slots[index].overwrite(with: event, number: number) }
    slots[index].line.repeats(at: event.time, record: number, line: event.line)
  }

  /// Keeps a failure in place of the last one of its kind, else of the oldest.
  mutating func add(
    failure event: LogEvent, number: Int, kind: UInt64, signatures: [String], maxCount: Int
  ) {
    let index = slot(for: kind, event, number, maxCount).index
    slots[index].overwrite(withFailure: event, number: number, signatures: signatures)
  }

  private mutating func slot(for key: UInt64, _ event: LogEvent, _ number: Int, _ maxCount: Int)
    -> (index: Int, isKnown: Bool)
  {
    let known = keys.firstIndex { $0.key == key }
    if known == nil, slots.count < maxCount {
      slots.append(Slot(line: CandidateLine(event, number: number)))
      keys.append((key, 0))
    }
    let index = known ?? keys.indices.min { keys[$0].record < keys[$1].record } ?? 0
    keys[index] = (key, number)
    return (index, known != nil)
  }

  /// The last ones by their keys.
  func kinds(maxCount: Int) -> [UInt64: CandidateLine] {
    var lines = earlier
    for (entry, slot) in zip(keys, slots) { lines[entry.key] = slot.worded }
    let first = lines.values.map(\.last).sorted().suffix(maxCount).first ?? 0
    return lines.filter { $0.value.last >= first }
  }

  /// The last ones, in the order of the log.
  func lines(maxCount: Int) -> [CandidateLine] {
    kinds(maxCount: maxCount).values.sorted { $0.first < $1.first }
  }
}
