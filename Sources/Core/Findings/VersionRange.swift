import Basics

/// A set of product versions: `>=1.25.0 <1.31.17`, `<1.24, >=1.30`.
///
/// A space means "and", a comma "or". A bare version or `=1.27` matches by prefix (1.27.0, 1.27.3).
package struct VersionRange: Hashable, Sendable {
  private enum Relation: String, CaseIterable {
    case atLeast = ">="
    case atMost = "<="
    case above = ">"
    case below = "<"
    case within = "="
  }

  private struct Condition: Hashable {
    var relation: Relation
    var version: SoftwareVersion
    /// How many numbers were written, so that `=1.30` holds for 1.30.5 and `=1` for both.
    var precision: Int
  }

  /// The range as it was written.
  package let text: String
  private let alternatives: [[Condition]]

  /// Parses a range; nil if any part is invalid.
  package init?(_ text: String) {
    var alternatives: [[Condition]] = []
    for part in text.utf8.split(separator: UInt8(ascii: ","), omittingEmptySubsequences: false) {
      var conditions: [Condition] = []
      for word in part.split(separator: UInt8(ascii: " ")) {
        guard let condition = Self.condition(word) else { return nil }
        conditions.append(condition)
      }
      guard !conditions.isEmpty else { return nil }
      alternatives.append(conditions)
    }
    self.text = text
    self.alternatives = alternatives
  }

  /// Whether a version lies in the range.
  package func contains(_ version: SoftwareVersion) -> Bool {
    alternatives.contains { $0.allSatisfy { Self.holds($0, version) } }
  }

  /// Whether a version lies in the range; one that is unknown or unreadable does.
  package func admits(_ version: String?) -> Bool {
    guard let version, let parsed = SoftwareVersion(version) else { return true }
    return contains(parsed)
  }

  private static func condition(_ word: Substring.UTF8View) -> Condition? {
    let relation = Relation.allCases.first { word.starts(with: $0.rawValue.utf8) }
    let rest = word.dropFirst(relation?.rawValue.utf8.count ?? 0)
    guard rest.allSatisfy({ $0.isAlphanumeric(or: ".-") }),
      let version = SoftwareVersion(String(Substring(rest)))
    else { return nil }
    let numbers = rest.prefix { $0 != UInt8(ascii: "-") }
    return Condition(
      relation: relation ?? .within, version: version,
      precision: numbers.split(separator: UInt8(ascii: ".")).count)
  }

  private static func holds(_ condition: Condition, _ version: SoftwareVersion) -> Bool {
    switch condition.relation {
    case .atLeast: version >= condition.version
    case .atMost: version <= condition.version
    case .above: version > condition.version
    case .below: version < condition.version
    case .within: isWithin(version, condition)
    }
  }

  private static func isWithin(_ version: SoftwareVersion, _ condition: Condition) -> Bool {
    if !condition.version.prerelease.isEmpty { return version == condition.version }
    let wanted = condition.version.numbers
    for index in 0..<max(condition.precision, wanted.count) {
      let number = index < version.numbers.count ? version.numbers[index] : 0
      if number != (index < wanted.count ? wanted[index] : 0) { return false }
    }
    return true
  }
}
