package import Findings

/// The user's filter on log lines.
package struct LineSelection {
  package var since: TimeBound?
  package var until: TimeBound?
  package var services: [String] = []
  package var words: [String] = []
  /// The current time for running containers; saved logs end at their last line.
  package var now: Timestamp?

  package init() {}

  /// Whether lines are chosen by their time.
  package var hasTimes: Bool { since != nil || until != nil }
}
