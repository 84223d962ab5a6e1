/// The thresholds of the health tables, each with its reason.
///
/// Times are seconds. Where a log has no times, the counts of records decide alone.
package enum HealthPolicy {
  // MARK: Repetition

  /// The length of the shortest series.
  ///
  /// One error is an accident and two may be its retry. Three uploads that each fail with
  /// `Read-only file system` are a fault.
  package static let minRepeats = 3
  /// How often a request must get a server error to count while other requests succeed.
  ///
  /// `/orders` always returns 500 while `/health` returns 200.
  package static let minRequestFailures = 2
  /// The gap below which lines belong to one attempt.
  ///
  /// HAProxy logs `Server app/app1 is DOWN` twice within a millisecond.
  static let sameAttempt = 0.5
  /// The time within which a server logs the end of the request that raised an error.
  package static let sameRequest: Double = 0.1
  /// The factor by which the longest gap of a timer may exceed its mean gap.
  static let scheduleTolerance = 1.15
  /// The longest healthy time between two turns to unhealthy of one fault, and between more turns.
  ///
  /// Two turns that are further apart are two incidents.
  static let maxFlapPause = (ofTwo: 120.0, ofMore: 900.0)
  /// The length from which a series that ends at a restart counts as repaired.
  ///
  /// `curl: (6) Could not resolve host: web` 45 times, and never after `web` is started.
  package static let longSeries = 10
  /// The number of last attempts that give the rate of a series.
  ///
  /// An hourly error that now comes each second is a new fault.
  static let recentAttempts = 8
  /// The pause, in median gaps, that separates two series.
  ///
  /// A login that is refused 70 s after a series with one each second does not continue it. Random
  /// traffic leaves such a pause once in a thousand gaps.
  static let pauseFactor = 10.0
  /// The silence, in mean gaps, after which a series has stopped.
  ///
  /// An error that came every minute needs three silent minutes. Random traffic leaves such a gap
  /// once in twenty.
  package static let quietGaps: Double = 3
  /// The factor by which a pause or a run must exceed the longest one before it.
  ///
  /// Backoffs grow. After three runs that crashed at 10 s, one of 5 s proves nothing; one of 30 s
  /// does.
  package static let margin = 1.5
  /// The minimum silence, since `docker logs` and `docker inspect` are read seconds apart.
  static let minQuiet = 5.0

  /// Whether a run has clearly lasted longer than one that crashed.
  static func outlives(_ age: Double, _ crashed: Double) -> Bool {
    age > max(minQuiet, crashed * margin + sameEvent)
  }

  // MARK: Proportion

  /// The probability below which successes in a row are no luck.
  ///
  /// A pipe asks again after every few requests, so one in twenty would soon call a fault over.
  static let maxChance = 0.001
  /// The mean gap above which an error is occasional, such as that of an hourly job.
  static let rareGap = 300.0
  /// The longest gap of a retry loop.
  ///
  /// The engine restarts a crashing container at least this often, and few backoffs are slower. A
  /// login that is refused every two minutes is no retry.
  package static let maxRetryGap = 60.0
  /// The number of ordinary records or successes for each error that shows a working service.
  ///
  /// A retry loop writes up to three ordinary lines for each failure.
  /// `could not send anonymous usage statistics` every 6 s beside a line each second is noise.
  package static let workPerError: Int = 4
  /// The minimum count of 4xx responses; fewer are a mistyped address or password.
  ///
  /// A load balancer with a wrong check path soon gets more: `"GET /health HTTP/1.0" 404`.
  package static let minRefusals = 8

  // MARK: Restart loops that only a log shows

  /// The minimum number of starts in a restart loop.
  ///
  /// People restart a service by hand two or three times in a row.
  package static let minLoopStarts = 4
  /// The number of first records that are searched for the line that begins each run.
  ///
  /// Redis logs `Redis version=7.0.15, bits=64, …, just started` as one of them.
  package static let firstRecords = 3
  /// The longest run that is part of a restart loop.
  ///
  /// The engine waits a minute at most between two starts; a nightly restart is no loop.
  package static let maxLoopRun = 300.0

  /// The factor by which the engine's delay has grown after a few restarts; it doubles each time.
  package static let backoffGrowth = 4.0
  /// The maximum number of records after the last exit that a supervisor logged.
  ///
  /// supervisord logs `exited: influxdb (exit status 1; not expected)`.
  package static let recordsAfterExit = 8

  // MARK: Position in the log

  /// The length of a log's tail: a reason, a stack trace and a few shutdown lines.
  ///
  /// MariaDB's `Bad magic header in tc log` comes a few records before `Aborting`.
  package static let lastRecords = 6
  /// The maximum number of lines between the exits that one `docker compose stop` causes.
  ///
  /// PostgreSQL and nginx each log about ten lines while they shut down.
  package static let shutdownLines = 30
  /// The number of later records that shows that a program kept working.
  ///
  /// `No such file or directory` before 200 lines of `handled order` stopped nothing.
  package static let manyRecords = 100
  /// The time for which a service must run before it counts as healthy, as for `--wait`.
  ///
  /// Most programs that cannot start crash sooner.
  static let settleTime = 5.0
  /// The time for which services may wait for each other at startup without a fault.
  ///
  /// A client logs `database not ready, retrying` while PostgreSQL initializes.
  package static let startPeriod = 20.0
  /// The longest wait of a start for something of which no log says that it is ready.
  ///
  /// MySQL needs most of a minute for its first start.
  static let maxStartWait = 60.0
  /// The same in a log without times; most loops try every one to three seconds.
  static let maxStartAttempts = 20
  /// The time for which an ending program may write any number of records.
  ///
  /// Go dumps every goroutine after `fatal error: runtime: out of memory`.
  package static let shutdownPeriod = 30.0
  /// The time for which errors may continue after the restart that repairs them.
  ///
  /// A restarted PostgreSQL still rejects clients with `the database system is starting up`.
  package static let repairDelay = 60.0
  /// The time for which a single failure is worth a note.
  ///
  /// A developer tries a request once, gets a 500, and asks what is wrong.
  static let freshTime = 300.0
  /// The age at which an error no longer explains a current fault, and a run is stable.
  ///
  /// One `password authentication failed` is over when only checkpoints follow for days.
  package static let longTime = 3600.0
  /// The period of a nightly job.
  package static let day: Double = 86_400
  /// How much earlier than the newest fault a failing route or job must have begun to rank below it.
  ///
  /// Somebody who has lived with a failing job for a day is probably asking about the new fault.
  /// The value is a choice, not a measurement.
  static let longStandingFault = day
  /// The maximum time between the lines of one event, also across containers.
  ///
  /// nginx's `connect() failed (111: Connection refused)` and the 502 in its access log.
  package static let sameEvent = 2.0
}
