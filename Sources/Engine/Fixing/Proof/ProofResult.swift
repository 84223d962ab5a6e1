import Basics

/// What one look at a stack shows of a change.
package struct ProofResult: Equatable, Sendable {
  package enum State: Sendable {
    case recovered
    /// Some of the failed work has neither succeeded nor failed again.
    case untried
    case failing
    /// Something that worked before no longer does, or the fault is only hidden.
    case harmed
  }

  package var state: State
  /// What was observed.
  package var sentences: [String]
  /// What the user can do so that the log decides; nil if there is nothing to try.
  var instruction: String?
  /// Whether a request that failed has succeeded, according to the log or to the user.
  var hasProgress: Bool = false
  /// Whether the result is a failure that further waiting cannot change.
  var isConclusive: Bool = false
  /// Whether routes that worked before have not been requested since.
  var hasUncheckedRoutes: Bool = false
  /// Why only the user can decide what is still open; nil if the log may yet decide it.
  var doubt: Doubt?

  enum Doubt: Sendable {
    case changedStatus, caughtError, noAccessLog

    /// Whether the log has the new response, so that repeating the request shows nothing more.
    var isAnswered: Bool { self != .noAccessLog }
  }

  private static let maxNames = 8

  /// A sentence that lists some work; none for no work.
  static func sentence(_ label: String, _ names: [String]) -> [String] {
    names.isEmpty ? [] : ["\(label): \(Set(names).sorted().listed(max: maxNames))."]
  }
}
