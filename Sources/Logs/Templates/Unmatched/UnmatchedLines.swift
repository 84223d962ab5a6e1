package import Findings
package import LogStream
import Redaction

/// Records mined into templates, each with its highest severity and earliest record.
///
/// Memory is bounded. The result of merging does not depend on the order of the records or on how
/// they were split.
package struct UnmatchedLines: Sendable {
  /// One template of such records.
  package struct Group: Equatable, Sendable {
    package var template: String
    package var count: Int
    /// The highest severity of its records.
    package var severity: Severity
    /// The earliest of them.
    package var sample: Evidence
  }

  /// The highest severity and the earliest record of one shape.
  struct Note: Codable, Sendable {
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

  package init() {}

  /// Whether nothing was counted.
  package var isEmpty: Bool { miner.messages == 0 }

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
    let text = record.text.withBytes { SecretCut.text($0, keeping: 0..<Evidence.maxTextLength) }
    let sample = Evidence(source: source, line: record.line, time: time, text: text)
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

  package mutating func merge(_ other: UnmatchedLines) {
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

  /// The templates, sorted by severity and then frequency, highest first.
  package var groups: [Group] {
    guard !isEmpty else { return [] }
    let mined = miner.templates()
    var groups: [String: Group] = [:]
    for (id, note) in notes {
      guard let template = mined.template(of: id) else { continue }
      let one = Group(
        template: template.text, count: template.count, severity: note.severity,
        sample: note.sample)
      groups[template.text] = groups[template.text].map { Self.joined($0, one) } ?? one
    }
    return groups.values.sorted { left, right in
      if left.severity != right.severity { return left.severity > right.severity }
      if left.count != right.count { return left.count > right.count }
      return left.template < right.template
    }
  }

  private static func joined(_ left: Group, _ right: Group) -> Group {
    Group(
      template: left.template, count: left.count, severity: max(left.severity, right.severity),
      sample: min(left.sample, right.sample))
  }
}

extension UnmatchedLines {
  init(miner: TemplateMiner, notes: [ShapeID: Note]) {
    self.miner = miner
    self.notes = notes
  }
}
