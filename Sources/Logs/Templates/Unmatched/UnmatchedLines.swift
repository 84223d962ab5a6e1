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

  /// Counts a record.
  ///
  /// Its message is mined, its whole text is for the sample; both are lent. The line is the 1-based
  /// one of the source.
  ///
  /// - Returns: The id of the message's shape.
  @discardableResult
  package mutating func add(
    _ message: ByteText, text: ByteText, severity: Severity, source: String, line: Int,
    time: Timestamp?
  ) -> ShapeID {
    let id = miner.add(message, at: time)
    note(id, text, severity, source, line, time)
    return id
  }

  /// Counts a record under a given shape text.
  mutating func add(
    shape: [UInt8], text: ByteText, severity: Severity, source: String, line: Int,
    time: Timestamp?
  ) {
    note(miner.add(shape: shape, at: time), text, severity, source, line, time)
  }

  private mutating func note(
    _ id: ShapeID, _ text: ByteText, _ severity: Severity, _ source: String, _ line: Int,
    _ time: Timestamp?
  ) {
    if let known = notes[id] {
      if known.severity < severity { notes[id]?.severity = severity }
      guard Self.isEarlier(time, source, line, than: known.sample) else { return }
      notes[id]?.sample = Self.sample(text, source, line, time)
    } else {
      notes[id] = Note(severity: severity, sample: Self.sample(text, source, line, time))
      prune()
    }
  }

  private static func sample(
    _ text: ByteText, _ source: String, _ line: Int, _ time: Timestamp?
  ) -> Evidence {
    Evidence(
      source: source, line: line, time: time,
      text: text.withBytes { SecretCut.text($0, keeping: 0..<Evidence.maxTextLength) })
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
