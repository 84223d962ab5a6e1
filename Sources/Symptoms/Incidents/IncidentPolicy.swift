/// The numbers by which periods are cut and explained, beside those of `OutagePolicy`.
///
/// Times are seconds.
enum IncidentPolicy {
  /// The fewest refused, abandoned or slow attempts of a period; one visitor can cause a few.
  static let minUnusual = 8
  /// The longest interruption around a start; a program needs so long to stop and start.
  static let maxInterruption = 15.0
  /// The longest deployment of a new container; a busy host needs so long.
  static let maxDeployment = 30.0
  /// The longest pause after which the same fault continues an incident; a third episode may come later.
  static let maxPause = (ofTwo: 120.0, ofMore: 300.0)
  /// How many times its usual duration slow work takes; a busy noon stays below that.
  static let slowFactor = 8.0
  /// The most ordinary work for each piece that is slow or abandoned; one replica of four counts.
  static let maxOrdinaryPerSlow = 4
  /// The surprise of a period of unusual attempts; chance gives one like it to a route in e⁸, or 3,000.
  static let minSurprise = 8.0
  /// The shortest stall; a line that has not come for so long also ends its burst.
  static let minStall = 30.0
  /// The work that a gap must lack, at the rate of the time before it.
  static let minMissedWork = 10
  /// The time before a gap that gives this rate.
  static let steadyTime = 300.0
  /// The most bad attempts for each error that explains them; a pool asks its server only now and then.
  static let maxAttemptsPerError = 12
  /// The periods of one kind that are explained, the largest first; a report cannot tell more.
  static let maxPeriods = 24
  /// The kinds of lines that are classified for one period, the most frequent first.
  static let maxLines = 24
}
