/// Every number that the health tables use, each with its reason.
///
/// Times are seconds. Where a log has no times, the counts of records decide alone.
package enum HealthPolicy {
  // MARK: Repetition

  /// One error is an accident and two may be its retry; three are a series.
  package static let minRepeats = 3
  /// Beside requests that succeed, a server error counts if the same request gets it this often.
  package static let minRequestFailures = 2
  /// Lines closer together than this belong to one attempt.
  static let sameAttempt = 0.5
  /// The length from which a series that ends at a restart counts as repaired.
  static let longSeries = 10
  /// The number of last attempts that give the rate of a series.
  ///
  /// An hourly error that now comes each second is a new fault.
  static let recentAttempts = 8
  /// A gap of this many median gaps separates two series.
  ///
  /// Random traffic leaves one in a thousand.
  static let pauseFactor = 10.0
  /// A series has stopped after this many mean gaps.
  ///
  /// Random traffic leaves such a gap once in twenty.
  static let quietGaps = 3.0
  /// A pause or a run must be this many times the longest one before it, since backoffs grow.
  static let margin = 1.5
  /// The minimum silence, since `docker logs` and `docker inspect` are read seconds apart.
  static let minQuiet = 5.0

  // MARK: Proportion

  /// The mean gap above which an error is occasional.
  static let rareGap = 300.0
  /// The engine restarts a crashing container at least this often, and few backoffs are slower.
  static let maxRetryGap = 60.0
  /// A service does its work if it writes this many ordinary records or successes for each error.
  ///
  /// A retry loop writes up to three ordinary lines for each failure.
  static let workPerError = 4
  /// The minimum count of 4xx responses; fewer are a mistyped address or password.
  static let minRefusals = 8

  // MARK: Restart loops that only a log shows

  /// People restart a service by hand two or three times in a row.
  package static let minLoopStarts = 4
  /// The number of first records that are searched for the line that begins each run.
  package static let firstRecords = 3
  /// The engine waits a minute at most between two starts, so a longer run is no part of a loop.
  package static let maxLoopRun = 300.0
  /// The maximum number of records after the last exit that a supervisor logged.
  package static let recordsAfterExit = 8

  // MARK: Position in the log

  /// The length of a log's tail: a reason, a stack trace and a few shutdown lines.
  static let lastRecords = 6
  /// The number of later records that shows that a program kept working.
  package static let manyRecords = 100
  /// The time for which services may wait for each other at startup without a fault.
  static let startPeriod = 20.0
  /// A program that ends may write any number of records for this long.
  static let shutdownPeriod = 30.0
  /// Errors may go on for this long after the restart that repairs them, while a server warms up.
  static let repairDelay = 60.0
  /// The age at which an error no longer explains a current fault, and a run is stable.
  static let longTime = 3600.0
  /// The maximum time between the lines of one event, also across containers.
  static let sameEvent = 2.0
}
