/// A signature of which a literal stands in a record.
struct SignatureCandidate: Sendable {
  /// Its index in the `RuleIndex`.
  let number: Int
  /// Whether the literal is of `sequence` and not of `match`.
  var isSequence = false
  /// The templates of `match` that are worth trying.
  var templates: TemplateSet
}

/// Some of a list of templates, by their indices; those from the 64th on count as one.
struct TemplateSet: OptionSet, Sendable {
  let rawValue: UInt64

  static let all = TemplateSet(rawValue: .max)

  func contains(index: Int) -> Bool { !isDisjoint(with: TemplateSet(index: index)) }
}

extension TemplateSet {
  init(index: Int) { rawValue = 1 &<< UInt64(truncatingIfNeeded: min(index, 63)) }
}
