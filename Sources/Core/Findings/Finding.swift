/// One observation about one subject.
///
/// Signatures, API checks, compose checks and engine records produce findings. Those with the same
/// `id` and `subject` merge; merging is commutative and associative, so the parts of a large log
/// can be analysed separately.
package struct Finding: Equatable, Sendable {
  /// The kind of source; confirming a cause takes two different kinds.
  package enum Kind: String, CaseIterable, Sendable {
    case log, api, compose, container
  }

  /// The stable id: the path of its file in `Patterns/`, or the name a structural check has.
  package var id: String
  package var kind: Kind
  package var severity: Severity
  /// A one-line summary.
  package var title: String
  /// What it proves and what it does not; empty if the title is enough.
  package var proves: String
  /// For a mistake in a file: what to write there, as a sentence.
  package var correction: String?
  /// What it is about; nil when it concerns the whole stack.
  package var subject: Subject?
  package var count: Int
  package var first: Timestamp?
  package var last: Timestamp?
  /// The earliest evidence, at most `maxSamples`.
  package var samples: [Evidence]
  /// Captured values by placeholder name, each list sorted, distinct and bounded.
  package var values: [String: [String]]
  /// Settings that would remove it; empty when no setting would.
  package var fixes: [SettingChange]
  /// The objects that its lines name; nil if its signature has no `about`.
  package var mentions: Mentions?
  /// Nil if all its lines have a time.
  package var lastLines: LastLines?
  /// What its lines show; nil for most.
  package var condition: LoggedCondition?

  /// The product or group that it belongs to; an id has the form `FAMILY/NAME`.
  package var family: String { String(id.prefix { $0 != "/" }) }
  /// Whether it is the result of a check in a running container.
  package var isLiveCheck: Bool = false

  /// The samples to keep: the earliest, except that a compose finding keeps its order.
  private static func kept(_ samples: [Evidence], _ kind: Kind) -> [Evidence] {
    Array((kind == .compose ? samples : samples.sorted()).prefix(maxSamples))
  }

  package static let maxSamples = 3
  /// The maximum number of distinct values per placeholder.
  package static let maxValues = 16

  package init(
    id: String, kind: Kind, severity: Severity, title: String, proves: String = "",
    subject: Subject? = nil, count: Int = 1, first: Timestamp? = nil, last: Timestamp? = nil,
    samples: [Evidence] = [], values: [String: [String]] = [:], fixes: [SettingChange] = [],
    condition: LoggedCondition? = nil
  ) {
    self.id = id
    self.kind = kind
    self.severity = severity
    self.title = title
    self.proves = proves
    self.subject = subject
    self.count = count
    self.first = first ?? samples.compactMap(\.time).min()
    self.last = last ?? samples.compactMap(\.time).max()
    self.samples = Self.kept(samples, kind)
    self.values = values.mapValues(Self.bounded)
    self.fixes = fixes
    self.condition = condition
  }

  /// Merges another finding with the same id and subject into this one.
  package mutating func merge(_ other: Finding) {
    count += other.count
    first = [first, other.first].compactMap { $0 }.min()
    last = [last, other.last].compactMap { $0 }.max()
    let new = other.samples.filter { [samples] in !samples.contains($0) }
    if !new.isEmpty { samples = Self.kept(samples + new, kind) }
    values.merge(other.values) { Self.bounded($0 + $1) }
    if let more = other.mentions { mentions?.merge(more) }
    if let more = other.lastLines {
      lastLines = lastLines ?? more
      lastLines?.merge(more)
    }
    for fix in other.fixes where !fixes.contains(fix) { fixes.append(fix) }
  }

  private static func bounded(_ list: [String]) -> [String] {
    Array(Set(list).sorted().prefix(maxValues))
  }
}
