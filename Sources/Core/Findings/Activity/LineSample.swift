/// The level of a record; `quiet` is `info` and below.
package enum LineLevel: Int, Codable, Comparable, Sendable {
  case quiet, unknown, warning, error, fatal

  package static func < (left: LineLevel, right: LineLevel) -> Bool {
    left.rawValue < right.rawValue
  }
}

/// One record that an activity keeps, with what its event said.
package struct LineSample: Equatable, Sendable, Codable {
  package var source: String = ""
  package var place: Occurrence = Occurrence(record: 0, line: 0, time: nil)
  /// The level of its event, and that of its header.
  package var level: LineLevel = .unknown
  package var recordLevel: LineLevel = .unknown
  /// The level that its words name where its header has none; only the first of a kind has it.
  package var namedLevel: LineLevel?
  /// The group of the error or warning that it reports; nil if unknown.
  package var errorKey: ErrorGroup.Key?
  /// Whether a rule knows it, and not as trouble.
  package var isHarmless: Bool = false
  /// The ids of the signatures that match it.
  package var signatures: [String]?
  /// The innermost frame of the program's own code, where the excerpt may have lost it.
  package var frame: StackFrame?
  /// The distances of its exceptions from its first line, the innermost first, where the excerpt is cut.
  package var chain: [Int]?
  package var excerpt: Excerpt = Excerpt()

  package init() {}

  /// Changes an optional sample in its place, without copying it.
  mutating func update(_ change: (inout LineSample) -> Void) { change(&self) }

  func following(_ start: Occurrence) -> LineSample {
    var moved = self
    moved.place = place.following(start)
    return moved
  }
}

/// The warnings and errors of one wording that no signature explains for sure.
package struct UnexplainedLines: Equatable, Sendable, Codable {
  /// The message with `<*>` for its values.
  package let shape: String
  /// The signatures that match, but speak only of some services or versions.
  package let signatures: [String]
  package var count: Int
  package var severity: Severity
  package var sample: Evidence

  package init(
    shape: String, signatures: [String] = [], count: Int = 1, severity: Severity, sample: Evidence
  ) {
    (self.shape, self.signatures, self.count) = (shape, signatures, count)
    (self.severity, self.sample) = (severity, sample)
  }

  package mutating func add(_ other: UnexplainedLines) {
    count &+= other.count
    (severity, sample) = (max(severity, other.severity), min(sample, other.sample))
  }

  /// Counts one more line; false if that has other signatures.
  mutating func addLine(of matching: [String]) -> Bool {
    guard signatures == matching else { return false }
    count += 1
    return true
  }

  func following(_ start: Occurrence) -> UnexplainedLines {
    var moved = self
    moved.sample.line? += start.line
    return moved
  }
}
