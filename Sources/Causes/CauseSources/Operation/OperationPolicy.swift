/// Every threshold of the faults in operation, each with its reason.
///
/// Times are seconds.
enum OperationPolicy {
  // MARK: Limits

  /// The share of a limit from which it counts as used up; a sample seldom meets the peak.
  static let fullShare = 0.9
  /// The share of its descriptors from which a leak that has struck once is on its way again.
  static let returningShare = 0.5
  /// The connections, processes or copies of one file that an ordinary pool or program holds.
  static let ordinaryCount = 10
  /// The share of a server's connections above which one client is to blame: twice all others.
  static let dominantShare = 2.0 / 3
  /// The share of a process's descriptors that no single file needs.
  static let leakedShare = 1.0 / 3
  /// The copies of one file that are a leak under any limit; only some thousand are looked at.
  static let leakedCount = 1000
  /// The share of its time at the CPU limit from which a service is slow; bursts stay below it.
  static let throttledPercent = 60
  /// The waiting connections that make a queue; one or two may have arrived just now.
  static let minWaitingConnections = 3

  // MARK: Time

  /// The wait for a lock that is a fault; a working database grants its locks sooner.
  static let minLockWait = 10
  /// How long before an incident its first error may be logged, since clients notice it later.
  static let errorLead = 10.0
  /// The same for a request that timed out, which is the usual timeout of a proxy.
  static let timeoutLead = 60.0
  /// The like lines that show steady work; a start alone writes fewer of one kind.
  static let minWorkLines = 5
  /// The last lines of a log that are compared; they cover minutes of a busy service.
  static let comparedLines = 5000

  // MARK: Runs

  /// The crashes or restarts that show a repetition.
  static let minRepeats = 2
  /// The last runs whose lengths are compared; earlier ones may have had another load.
  static let comparedRuns = 3
  /// The shortest run that ends by a leak; a limit that is too low ends it at its start.
  static let minLeakingRun = 10.0
  /// The factor by which runs that end by the same leak may differ in length.
  static let runSpread = 2.0
  /// The lines of work that must precede the first crash at an item, and how far back they may lie.
  static let minItemsBeforeCrash = 3
  static let linesBeforeCrash = 200
}
