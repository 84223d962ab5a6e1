/// Every number by which outages are found and explained, each with its reason.
///
/// Times are seconds.
enum OutagePolicy {
  /// The fewest failed requests of an outage; a busy site fails a few single ones in a row.
  static let minFailures = 5
  /// The most successes for each failure in an outage.
  ///
  /// One broken route among twenty is an outage. One failure in fifty requests is a site's noise.
  static let maxSuccessesPerFailure = 20
  /// The longest interruption around a deployment; a program needs so long to stop and start.
  static let maxInterruption = 15.0
  /// The longest deployment of a new container; a busy host needs so long.
  static let maxDeployment = 30.0
  /// The longest wait at a first start, during which a database initializes and migrations run.
  static let maxFirstStart = 300.0
  /// How far a cause may lie from the failures that it brings.
  ///
  /// A proxy logs a request only when its timeout has passed.
  static let lead = 15.0
  /// How much later than the first failure a single line may come, and still have begun with it.
  static let lag = 5.0
  /// How far the engine may stamp a request before its error, which comes through another stream.
  static let streamSkew = 0.05
  /// How much more frequent than in quiet times a line must be during an outage.
  static let newLineFactor = 5.0
  /// The number of separate runs of failures on one route that shows a fault that comes and goes.
  static let minFlaps = 3
  /// The longest pause after which the same fault continues an outage; a third episode may come later.
  static let maxPause = (ofTwo: 120.0, ofMore: 300.0)
  /// The mean gaps between its failures by which a route may show a fault late.
  static let onsetGaps = 5.0
  /// The fewest different paths of a scan.
  static let minScannedPaths = 4
  /// How many times its usual duration slow work takes; a busy noon stays below that.
  static let slowFactor = 8.0
  /// The most ordinary work for each piece that is slow or abandoned; one replica of four counts.
  static let maxOrdinaryPerSlow = 4
  /// The surprise of a slow period; chance gives one like it to a route in e⁸, or 3,000.
  static let minSurprise = 8.0
  /// The shortest stall; a line that has not come for so long also ends its burst.
  static let minStall = 30.0
  /// The work that a gap must lack, at the rate of the time before it.
  static let minMissedWork = 10
  /// The time before a gap that gives this rate.
  static let steadyTime = 300.0
  /// The outages that are explained, the largest first; a report cannot tell more.
  static let maxOutages = 24
  /// The kinds of lines that are classified for one outage, the most frequent first.
  static let maxLines = 24
  /// The services that are searched for the root of one outage.
  static let maxServices = 64
}
