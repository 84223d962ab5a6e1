/// One route on which a real client keeps failing, while the rest of its service works.
package struct RouteFault: Equatable, Sendable {
  package enum Kind: Sendable {
    /// Each write gets 403.
    case forbidden
    /// A body gets 413.
    case tooLarge
    case redirectLoop, serverError, lost
  }

  package let kind: Kind
  /// A phrase that follows the name of the service: `keeps refusing POST /login with 403`.
  package let phrase: String
  /// The path of a refused request, by which the log of the service behind a proxy names it.
  package let path: String?
  /// Whether a share of its requests fails, and its successes since may be chance.
  package var isPartial: Bool = false
  /// The status that has replaced the successes of a lost route.
  package var refusalStatus: Int?

  package init(_ kind: Kind, _ phrase: String, path: String? = nil) {
    self.path = path
    self.kind = kind
    self.phrase = phrase
  }
}
