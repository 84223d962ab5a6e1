/// Why `fix` cannot go on.
package struct FixFailure: Error {
  package enum Kind: Sendable {
    /// An input or the engine cannot be read.
    case unavailable
    /// The command was used wrongly.
    case usage
    /// The change was not made, so the stack is still broken.
    case notApplied
  }

  package var reason: String
  package var kind: Kind

  package init(reason: String, kind: Kind = .unavailable) {
    self.reason = reason
    self.kind = kind
  }
}
