import Findings
import Platform

/// Ranks the checks of causes by their expected information gain.
///
/// Each check is modelled as a test of its own cause: positive for that cause and those that lead
/// to it, rarely for any other. The entropy is taken over the named causes, their rivals and
/// "something else", which gets the probability that is left over.
struct NextCheckChoice {
  let library: CauseLibrary
  let text: PassageText

  /// The true and false positive rates of a check.
  private static let truePositiveRate = 0.95
  private static let falsePositiveRate = 0.05

  private struct Hypothesis {
    var id: String
    var weight: Double
    /// The score of a reported cause; nil for a rival.
    var score: CauseScore?
  }

  /// The checks, first the one that best separates the causes.
  ///
  /// If all causes are confirmed, only the first one is checked.
  func ranked(_ causes: [CauseScore]) -> [CheckCandidate] {
    let isOpen = causes.contains { $0.confidence != .confirmed }
    let hypotheses = hypotheses(of: isOpen ? causes : Array(causes.prefix(1)))
    var ranked: [(check: CheckCandidate, gain: Double)] = []
    for hypothesis in hypotheses {
      guard let check = check(of: hypothesis, beside: hypotheses) else { continue }
      let gain = gain(testing: hypothesis.id, hypotheses)
      // On a tie the first wins: causes are sorted by rank.
      ranked.insert((check, gain), at: ranked.firstIndex { gain > $0.gain + 1e-9 } ?? ranked.count)
    }
    return ranked.map(\.check)
  }

  // MARK: Hypotheses

  private func hypotheses(of causes: [CauseScore]) -> [Hypothesis] {
    var result = causes.map {
      Hypothesis(id: $0.id, weight: max($0.probability, 0.001), score: $0)
    }
    for rival in causes.flatMap(\.rivals) where !result.contains(where: { $0.id == rival.id }) {
      result.append(Hypothesis(id: rival.id, weight: rival.probability, score: nil))
    }
    let total = max(1, result.reduce(0) { $0 + $1.weight })
    for index in result.indices { result[index].weight /= total }
    return result
  }

  // MARK: Expected information

  private func gain(testing id: String, _ hypotheses: [Hypothesis]) -> Double {
    let named = hypotheses.reduce(0) { $0 + $1.weight }
    let rest = max(0, 1 - named)
    let weights = hypotheses.map(\.weight) + [rest]
    let likelihoods = hypotheses.map { chance(of: id, given: $0.id) } + [Self.falsePositiveRate]
    let before = Self.entropy(weights)
    var after = 0.0
    for isPositive in [true, false] {
      let joint = zip(weights, likelihoods).map { $0 * (isPositive ? $1 : 1 - $1) }
      let total = joint.reduce(0, +)
      guard total > 0 else { continue }
      after += total * Self.entropy(joint.map { $0 / total })
    }
    return before - after
  }

  /// P(the check of `id` is positive | the other cause holds).
  private func chance(of id: String, given other: String) -> Double {
    if id == other { return Self.truePositiveRate }
    guard let step = library.downstream(of: other).first(where: { $0.cause.id == id }) else {
      return Self.falsePositiveRate
    }
    return (0..<step.distance).reduce(Self.truePositiveRate) { chance, _ in
      chance * Likelihood.transmission
    }
  }

  private static func entropy(_ weights: [Double]) -> Double {
    weights.reduce(0) { $1 > 0 ? $0 - $1 * logarithm($1) : $0 }
  }

  // MARK: The check

  private func check(of hypothesis: Hypothesis, beside others: [Hypothesis]) -> CheckCandidate? {
    guard let check = library.cause(hypothesis.id)?.nextCheck else { return nil }
    let separated = others.filter { other in
      other.id != hypothesis.id
        && chance(of: hypothesis.id, given: other.id) <= Self.falsePositiveRate
    }
    return CheckCandidate(
      check: check, score: hypothesis.score,
      separates: [hypothesis.id] + separated.prefix(3).map(\.id), text: text)
  }
}
