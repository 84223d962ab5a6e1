package import Findings

/// A log template that the baseline lacks, or that has new field values.
package struct NovelLine: Equatable, Sendable {
  /// The current and the baseline values of one field of a known template.
  package struct Content: Equatable, Sendable {
    package var field: String
    /// The value forms that the baseline lacks, such as `{1}` for an object of one member; sorted.
    package var now: [String]
    /// All value forms of the baseline, sorted.
    package var before: [String]

    package init(field: String, now: [String], before: [String]) {
      self.field = field
      self.now = now
      self.before = before
    }
  }

  /// The finding id of novel lines in the timeline.
  static let entryID = "baseline/new-line"

  /// The message with `<*>` for its variable parts.
  package var template: String
  package var count: Int
  /// The highest severity of its records, or that of a matching signature.
  package var severity: Severity
  /// The services that wrote it, sorted.
  package var services: [String]
  /// The earliest record.
  package var sample: Evidence
  /// Whether it is an error or warning that no signature matches.
  package var isUnexplained: Bool
  /// The changed fields of a known template; empty for a new one.
  package var contents: [Content]

  /// The template, and what is new in a known one.
  var label: String {
    let new = contents.map { "\($0.field): \($0.now.joined(separator: " or "))" }
    return new.isEmpty ? template : "\(template) (\(new.joined(separator: "; ")))"
  }

  package init(
    template: String, count: Int, severity: Severity, services: [String], sample: Evidence,
    isUnexplained: Bool, contents: [Content] = []
  ) {
    self.template = template
    self.count = count
    self.severity = severity
    self.services = services
    self.sample = sample
    self.isUnexplained = isUnexplained
    self.contents = contents
  }
}

/// New errors that no signature matches; they prevent a healthy verdict.
struct NovelErrors {
  let lines: [NovelLine]

  /// The minimum number of records; fewer happen by chance.
  private static let minRecords = 3

  init(base: EvidenceBase) {
    let errors = base.novel.filter { $0.isUnexplained && $0.severity == .error }
    lines = errors.reduce(0) { $0 + $1.count } >= Self.minRecords ? errors : []
  }

  /// A sentence about them; empty for none.
  var sentence: String {
    guard let first = lines.first else { return "" }
    let more = lines.count > 1 ? " and \(lines.count - 1) more kinds" : ""
    return " Errors that the baseline did not have: \(first.label)\(more)."
  }
}
