import Findings
import Platform

/// The log probability of a set of candidates under a leaky noisy-OR, up to a constant.
///
/// The terms of a candidate are computed once, not for each set that contains it.
struct CausalScore {
  /// One candidate's contribution to the score of a set.
  struct Terms {
    /// The log odds of its prior.
    fileprivate let prior: Double
    /// 1 − P(finding | cause) for each finding, in the order of `leaks`.
    fileprivate let absences: [Double]
    /// The log penalty for each expected finding that is absent.
    fileprivate let expected: [Double]
  }

  /// P(finding | no known cause) of each present finding, sorted by id because floating-point sums
  /// depend on their order.
  let leaks: [(id: String, probability: Double)]
  /// The log probability of each finding if no candidate of a set explains it.
  private let unexplained: [Double]

  init(_ leaks: [(id: String, probability: Double)]) {
    self.leaks = leaks
    unexplained = leaks.map { Self.presence(absence: 1 - $0.probability) }
  }

  func terms(of candidate: CausalModel.Candidate) -> Terms {
    let prior = Likelihood.probability(candidate.cause.prior)
    return Terms(
      prior: logarithm(prior / (1 - prior)),
      absences: leaks.map { 1 - (candidate.effects[$0.id] ?? 0) },
      expected: candidate.expected.map { logarithm(1 - $0.probability) })
  }

  /// The score of a set of candidates.
  func value(_ set: [Terms]) -> Double {
    var result = 0.0
    for terms in set { result += terms.prior }
    for index in leaks.indices {
      var (absence, isExplained) = (1 - leaks[index].probability, false)
      for terms in set where terms.absences[index] != 1 {
        absence *= terms.absences[index]
        isExplained = true
      }
      result += isExplained ? Self.presence(absence: absence) : unexplained[index]
    }
    for terms in set {
      for cost in terms.expected { result += cost }
    }
    return result
  }

  /// The log probability of a finding, given the probability of its absence.
  private static func presence(absence: Double) -> Double { logarithm(max(1 - absence, 1e-12)) }
}
