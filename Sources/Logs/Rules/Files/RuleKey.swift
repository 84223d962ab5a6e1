/// A key of a rule in a pattern file.
///
/// Every run reads tens of thousands of keys, so they are neither searched nor compared as text.
enum RuleKey: String, CaseIterable {
  case match, `class`, object, meaning, fix, raises, mode, versions, source, examples
  case role, states, check, procedure
  case reportedBy = "reported-by"
  case anyProgram = "any-program"
  case usualFix = "usual-fix"
  case replacesData = "replaces-data"
  case id, title, severity, `in`, `where`, unless, captures, product, services, identifies, ends
  case about, rate, sequence, proves, also, shows
  case provesNot = "proves-not"

  /// Each key by its name, with a bit that no other key has.
  static let byName: [String: (key: RuleKey, bit: UInt64)] = Dictionary(
    uniqueKeysWithValues: allCases.enumerated().map { index, key in
      (key.rawValue, (key, 1 << UInt64(index)))
    })
}
