package import Findings
package import LogStream

/// The shapes of a run that is compared with a baseline, each with its earliest record.
package struct SampledShapes: Sendable {
  /// The highest severity and the earliest record of one shape.
  struct Note: Sendable {
    var severity: Severity
    var sample: Evidence

    func merged(with other: Note) -> Note {
      Note(severity: max(severity, other.severity), sample: min(sample, other.sample))
    }
  }

  package private(set) var miner = TemplateMiner()
  private(set) var notes: [ShapeID: Note] = [:]

  /// The number of notes above which those of dropped shapes are pruned.
  private static let maxNotes = 2 * ShapeSketch.maxSlots

  /// Counts a record under the shape of its message, or under a given shape; returns the shape's id.
  @discardableResult
  package mutating func add(_ record: Record, source: String, shape: [UInt8]? = nil) -> ShapeID {
    let time = record.time.map(Timestamp.init(nanoseconds:))
    let id = shape.map { miner.add(shape: $0, at: time) } ?? miner.add(record.message, at: time)
    let level = record.level ?? .info
    let severity: Severity = level >= .error ? .error : level == .warning ? .warning : .info
    if let known = notes[id] {
      if known.severity < severity { notes[id]?.severity = severity }
      guard Self.isEarlier(time, source, record.line, than: known.sample) else { return id }
    }
    let sample = Evidence(record, source: source)
    notes[id] = Note(severity: notes[id]?.severity ?? severity, sample: sample)
    prune()
    return id
  }

  /// The order of `Evidence`, without making one.
  private static func isEarlier(
    _ time: Timestamp?, _ source: String, _ line: Int, than known: Evidence
  ) -> Bool {
    if time != known.time { return MessageShape.isEarlier(time, known.time) }
    if source != known.source { return source < known.source }
    return line < known.line ?? .max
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

  /// Whether a record of one of some shapes was counted.
  package func contains(anyOf shapes: [ShapeID]) -> Bool {
    shapes.contains { notes[$0] != nil }
  }

  /// The highest severity and the earliest record of some shapes.
  package func summary(of shapes: [ShapeID]) -> (severity: Severity, sample: Evidence)? {
    let found = shapes.compactMap { notes[$0] }
    guard let severity = found.map(\.severity).max(), let sample = found.map(\.sample).min() else {
      return nil
    }
    return (severity, sample)
  }
}
