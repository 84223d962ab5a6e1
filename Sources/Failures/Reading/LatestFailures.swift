import Redaction

/// The kinds of suspicious records that a container wrote last, each by its last record.
///
/// `KeptLines` is full after a few days of a program's everyday errors. Why it ended is said later.
struct LatestFailures: Sendable {
  /// Nearly all are forgotten again, so they stay bytes until somebody asks for them.
  private struct Heard {
    var text: [UInt8] = []
    var message: [UInt8] = []
    var reasons: [String] = []
    var lineOffsets: [Int] = []
    var frame: CandidateLine
  }

  /// Those of earlier parts of the log.
  private var told: [UInt64: CandidateLine]
  private var heard: [Heard] = []
  /// The kind of each in `heard`, and the number of its record.
  private var slots: [(kind: UInt64, record: Int)] = []

  init(_ told: [UInt64: CandidateLine] = [:]) { self.told = told }

  /// Notes a record in place of the last one of its kind, else of the oldest.
  mutating func hear(
    _ kind: UInt64, _ record: FailureTally.Spoken, reasons: [String], _ frame: CandidateLine,
    signatures: () -> [String], most: Int
  ) {
    var place = slots.firstIndex { $0.kind == kind } ?? slots.count
    if place >= most {
      place = slots.indices.min { slots[$0].record < slots[$1].record } ?? 0
    } else if place == slots.count {
      slots.append((kind, frame.last))
      heard.append(Heard(frame: frame))
    }
    slots[place] = (kind, frame.last)
    heard[place].frame = frame
    heard[place].frame.signatures = signatures()
    heard[place].reasons = reasons
    heard[place].lineOffsets = record.lineOffsets
    Self.copyEnds(of: record.text, to: &heard[place].text)
    Self.copyEnds(of: record.message, to: &heard[place].message)
  }

  /// Copies a little more of the front and the end than a line keeps.
  private static func copyEnds(of text: UnsafeRawBufferPointer, to bytes: inout [UInt8]) {
    let half = CandidateLine.maxMessageLength / 2 + SecretCut.reach
    bytes.removeAll(keepingCapacity: true)
    guard text.count > 2 * half else { return bytes.append(contentsOf: text) }
    bytes.append(contentsOf: text.prefix(half))
    bytes.append(contentsOf: text.suffix(half))
  }

  /// The last ones by their kinds.
  func lines(most: Int) -> [UInt64: CandidateLine] {
    var lines = told
    for (slot, one) in zip(slots, heard) {
      lines[slot.kind] = one.text.withUnsafeBytes { text in
        one.message.withUnsafeBytes {
          one.frame.worded(text, message: $0, reasons: one.reasons, lineOffsets: one.lineOffsets)
        }
      }
    }
    return Self.last(lines, most)
  }

  /// Adds those of a later part of the log.
  mutating func append(_ later: [UInt64: CandidateLine], most: Int) {
    self = LatestFailures(Self.last(lines(most: most).merging(later) { $1 }, most))
  }

  private static func last(_ lines: [UInt64: CandidateLine], _ most: Int) -> [UInt64: CandidateLine]
  {
    guard let first = lines.values.map(\.last).sorted().suffix(most).first else { return [:] }
    return lines.filter { $0.value.last >= first }
  }
}
