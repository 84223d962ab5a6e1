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
  /// A series this long comes from a loop or from steady traffic, so its end at a restart is a repair.
  static let longSeries = 10
  /// The pace of a series is that of so many last attempts: an hourly error that now comes each
  /// second is a new fault.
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
  /// Nothing is over sooner: `docker logs` and `docker inspect` are read seconds apart.
  static let minQuiet = 5.0

  // MARK: Proportion

  /// An error that comes less often than this comes now and then.
  static let rareGap = 300.0
  /// The engine restarts a crashing container at least this often, and few backoffs are slower.
  static let maxRetryGap = 60.0
  /// A service does its work if it writes this many ordinary records or successes for each error.
  ///
  /// A retry loop writes up to three ordinary lines for each failure.
  static let workPerError = 4
  /// Refused requests below this count are somebody's mistyped address or password.
  static let minRefusals = 8

  // MARK: Restart loops that only a log shows

  /// People restart a service by hand two or three times in a row.
  package static let minLoopStarts = 4
  /// The line that begins each run is among so many first records of the log.
  package static let firstRecords = 3
  /// The engine waits a minute at most between two starts, so a longer run is no part of a loop.
  package static let maxLoopRun = 300.0
  /// So many records of the next start may follow the last exit that a supervisor has logged.
  package static let recordsAfterExit = 8

  // MARK: Position in the log

  /// A program's last words: a reason, a trace, and a few lines of its shutdown.
  package static let lastRecords = 6
  /// A program that wrote this many more records has gone on working.
  package static let manyRecords = 100
  /// Services of one stack wait for each other about this long.
  ///
  /// What lasts longer is a fault.
  static let startPeriod = 20.0
  /// A program that ends may write any number of records for this long.
  static let shutdownPeriod = 30.0
  /// Errors may go on for this long after the restart that repairs them, while a server warms up.
  static let repairDelay = 60.0
  /// What lies this far back is no reason of a fault of now, and a run this long has held.
  static let longTime = 3600.0
  /// The lines about one event lie this close together, also in the logs of two containers.
  static let sameEvent = 2.0
}
