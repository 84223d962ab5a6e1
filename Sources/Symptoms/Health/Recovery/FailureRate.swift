/// How often some work failed and succeeded, from the first to the last failure of one fault.
package struct FailureRate: Equatable, Sendable, Codable {
  package let failures: Int
  package let successes: Int

  /// The rate of work that failed at each attempt.
  package static let always: FailureRate = FailureRate(failures: 1, successes: 0)

  /// It bounds the loops below, whatever a stored rate says.
  private static let maxRun = 1000

  package init(failures: Int, successes: Int) {
    self.failures = failures
    self.successes = successes
  }

  /// The successes in a row that are too many for chance: 1 if all attempts failed, 25 if a quarter did.
  package var successesNeeded: Int {
    guard failures > 0, successes > 0 else { return 1 }
    let chanceOfSuccess = Double(successes) / (Double(successes) + Double(failures))
    var chance = 1.0
    for run in 1..<Self.maxRun {
      chance *= chanceOfSuccess
      if chance < HealthPolicy.maxChance { return run }
    }
    return Self.maxRun
  }

  /// Whether so many successes in a row can lie within the same fault.
  ///
  /// Few failures say little about their rate, so this uses Laplace's rule of succession. One
  /// failure does not count, since every fault has one.
  func allows(successesInRow run: Int) -> Bool {
    var chance = 1.0
    for earlier in 0..<max(0, min(run, Self.maxRun)) {
      let seen = Double(successes + earlier + 1)
      chance *= seen / (seen + Double(failures))
      if chance < HealthPolicy.maxChance { return false }
    }
    return true
  }
}
