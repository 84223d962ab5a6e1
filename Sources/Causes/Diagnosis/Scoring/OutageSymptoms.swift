import BuiltInPatterns

/// The findings that a stopped service produces in its clients' logs and in the engine's state.
///
/// A cause file refers to them as `explains: [a-stopped-service]`.
enum OutageSymptoms {
  static let name = "a-stopped-service"

  static let findings: [String] = BuiltInPatterns.words("outage/findings")

  /// Expands `a-stopped-service` in a list of finding patterns.
  static func spelledOut(_ patterns: [String]) -> [String] {
    patterns.flatMap { $0 == name ? findings : [$0] }
  }
}
