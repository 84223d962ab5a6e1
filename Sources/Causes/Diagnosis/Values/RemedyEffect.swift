/// What a remedy does besides ending the fault, which sets the consent that it needs.
package struct RemedyEffect: Equatable, Sendable {
  /// The kinds of effects, from the one that needs the least consent.
  package enum Kind: String, CaseIterable, Comparable, Sendable {
    /// Corrects a mistake, and keeps what the user meant.
    case corrects
    /// Removes or restores a setting, which the user may have changed on purpose.
    case reverts
    /// Stops a cluster or moves its data.
    case movesData = "moves-data"
    /// Has consequences that no rollback ends, so the remedy is only shown.
    case irreversible

    package static func < (left: Kind, right: Kind) -> Bool {
      allCases.firstIndex(of: left) ?? 0 < allCases.firstIndex(of: right) ?? 0
    }
  }

  package var kind: Kind
  /// What a revert does, without a value: `removes 8 lines (gzip, deny and 3 more)`.
  package var summary: String?
  /// How many of the user's lines a revert removes, and how many former ones it restores.
  package var removedLines: Int = 0
  package var restoredLines: Int = 0
  /// Whether the files alone prove the edit right, so that it stays even if the fault goes on.
  package var isProvenByFiles: Bool = false
  /// False for a change that is only suspected, since the failure began after it.
  package var isNamedByError: Bool = true

  package init(_ kind: Kind = .corrects) { self.kind = kind }

  /// Adds an effect; the one that needs more consent counts.
  package mutating func raise(to other: Kind) { kind = max(kind, other) }
}
