/// The numbers that the health tables share with the search for incidents, each with its reason.
///
/// Times are seconds.
package enum OutagePolicy {
  /// The fewest failed requests of an outage; a busy site fails a few single ones in a row.
  package static let minFailures: Int = 5
  /// The most successes for each failure in an outage.
  ///
  /// One broken route among twenty is an outage. One failure in fifty requests is a site's noise.
  package static let maxSuccessesPerFailure: Int = 20
  /// The most successes of one route or job for each of its failures that is no stray.
  static let maxOwnSuccessesPerFailure: Int = 100
  /// The longest wait at a first start, during which a database initializes and migrations run.
  package static let maxFirstStart: Double = 300
  /// How far a cause may lie from the failures that it brings.
  ///
  /// A proxy logs a request only when its timeout has passed.
  package static let lead: Double = 15
  /// How much later than the first failure an event may come, and still have begun with it.
  package static let lag: Double = 5
  /// How far the engine may stamp a request before its error, which comes through another stream.
  static let streamSkew = 0.05
  /// How much more frequent than in quiet times a line must be during an outage.
  package static let newLineFactor: Double = 5
  /// The number of separate runs of failures on one route that shows a fault that comes and goes.
  package static let minFlaps: Int = 3
  /// The mean gaps between its failures by which a route may show a fault late.
  static let onsetGaps = 5.0
  /// The fewest different paths of a scan.
  static let minScannedPaths = 4
  /// The services that are searched for the root of one outage.
  package static let maxServices: Int = 64
}
