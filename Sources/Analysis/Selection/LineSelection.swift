package import Findings

/// Which lines of the logs the user wants to have analysed.
package struct LineSelection {
  package var since: TimeBound?
  package var until: TimeBound?
  package var services: [String] = []
  package var words: [String] = []
  /// The present, where the logs are those of running containers; saved ones end with their last line.
  package var now: Timestamp?

  package init() {}

  /// Whether lines are chosen by their time.
  package var hasTimes: Bool { since != nil || until != nil }
}
