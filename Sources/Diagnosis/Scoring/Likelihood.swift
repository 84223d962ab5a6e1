/// The probabilities for the keywords of cause files.
///
/// They are chosen, not fitted to data: "always" allows for one lost line in twenty, "specific" for
/// one false positive in a thousand stacks.
enum Likelihood {
  /// P(finding | cause).
  static func probability(_ strength: Cause.Strength) -> Double {
    switch strength {
    case .always: 0.95
    case .usually: 0.7
    case .sometimes: 0.3
    }
  }

  /// P(finding | no known cause).
  static func probability(_ leak: Cause.Leak) -> Double {
    switch leak {
    case .specific: 0.001
    case .uncommon: 0.02
    case .common: 0.2
    }
  }

  /// P(cause) before anything was seen.
  static func probability(_ prior: Cause.Prior) -> Double {
    switch prior {
    case .rare: 0.003
    case .normal: 0.01
    case .frequent: 0.03
    }
  }

  /// The factor by which a finding's probability falls with each `leads-to` step.
  static let transmission = 0.8
  /// The weight of a missing log line relative to a missing state; rotation and levels hide lines.
  static let absentLineWeight = 0.4
  /// The minimum probability of a cause with a decisive finding that nothing refutes.
  static let decisiveFloor = 0.75

  /// The maximum probability from one kind of evidence, such as logs alone.
  ///
  /// It is below `confirmed`, which therefore takes two kinds.
  static let maxOfOneKind = 0.89
  /// The maximum for a cause whose lines precede a restart, which may have applied its repair.
  static let maxAfterRestart = 0.5

  static let confirmed = 0.9
  static let likely = 0.6
  static let possible = 0.2
}
