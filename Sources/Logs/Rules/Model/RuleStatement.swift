package import Findings

/// The key `states` of a rule: what its line says about the project's files.
package struct RuleStatement: Sendable {
  package var kind: FileErrorKind
  /// What the error is about, where its wording does not name it.
  package var name: String?
  /// Whether a failed download in the same output explains the error.
  package var needsNetwork: Bool = false
  /// Whether the lock file is there, and out of date.
  package var isStale: Bool = false
  /// The language of a failed import.
  package var ecosystem: String?
  /// A text in the service's settings and its replacement; both may hold names of the template.
  package var replacement: (wrong: String, right: String)?
}
