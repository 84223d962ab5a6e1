/// Whether an input was examined, so that the absence of a finding can count as evidence.
package struct Coverage: Hashable, Sendable {
  /// Whether something could be observed.
  package enum State: Hashable, Sendable {
    /// It was there and was read.
    case present
    /// It would have been there, and is not.
    case absent
    /// It could not be examined, for this reason.
    case notObservable(why: String)
  }

  /// The input: `logs/weaviate-node1`, `api/weaviate-node2/statistics`, `compose`.
  package var what: String
  package var state: State

  package init(_ what: String, _ state: State) {
    self.what = what
    self.state = state
  }
}

extension Coverage {
  /// The problem of a log without its older lines; bundles store this text, so it never changes.
  package static let shortenedLog: String = "only its newest lines were read"
}
