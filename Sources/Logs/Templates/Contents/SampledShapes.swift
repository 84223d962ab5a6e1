package import Findings
import LogStream

/// The shapes of a run that is compared with a baseline, each with its earliest record.
package struct SampledShapes: Sendable {
  /// What the records of one or more shapes say.
  package struct Note: Sendable {
    /// The highest severity and the earliest record.
    package var severity: Severity
    package var sample: Evidence
    /// The numbers of the signatures that match them.
    package var signatures: Set<Int> = []
    /// Whether one is a warning or an error that matches none.
    package var hasUnmatchedError: Bool = false

    func merged(with other: Note) -> Note {
      Note(
        severity: max(severity, other.severity), sample: min(sample, other.sample),
        signatures: signatures.union(other.signatures),
        hasUnmatchedError: hasUnmatchedError || other.hasUnmatchedError)
    }
  }

  package private(set) var miner = TemplateMiner()
  private(set) var notes: [ShapeID: Note] = [:]

  /// The number of notes above which those of dropped shapes are pruned.
  private static let maxNotes = 2 * ShapeSketch.maxSlots

  /// Counts a record under the shape of its message, or under a given shape.
  mutating func add(_ record: Record, source: String, signatures: [Int] = [], shape: [UInt8]? = nil)
  {
    let time = record.time.map(Timestamp.init(nanoseconds:))
    let id = shape.map { miner.add(shape: $0, at: time) } ?? miner.add(record.message, at: time)
    let level = record.level ?? .info
    let severity: Severity = level >= .error ? .error : level == .warning ? .warning : .info
    var note = notes[id] ?? Note(severity: severity, sample: Evidence(record, source: source))
    if MessageShape.isEarlier(time, note.sample.time) {
      note.sample = Evidence(record, source: source)
    }
    note.severity = max(note.severity, severity)
    for number in signatures where !note.signatures.contains(number) {
      note.signatures.insert(number)
    }
    if signatures.isEmpty, level >= .warning { note.hasUnmatchedError = true }
    notes[id] = note
    prune()
  }

  /// Drops the notes of shapes that the miner no longer keeps, and never will again.
  private mutating func prune() {
    guard notes.count > Self.maxNotes else { return }
    let kept = Set(miner.sketch.shapes.map(\.id))
    notes = notes.filter { kept.contains($0.key) }
  }

  package mutating func merge(_ other: SampledShapes) {
    miner.merge(other.miner)
    notes.merge(other.notes) { $0.merged(with: $1) }
    prune()
  }

  /// Adds an offset to all line numbers.
  package mutating func shift(lines: Int) {
    for id in notes.keys { notes[id]?.sample.line? += lines }
  }

  /// Nil if no record of these shapes was counted.
  package func note(of shapes: [ShapeID]) -> Note? {
    shapes.compactMap { notes[$0] }.reduce(nil) { sum, note in sum?.merged(with: note) ?? note }
  }
}
