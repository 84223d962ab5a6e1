/// The recent rate of a repeating symptom.
struct Cadence {
  /// The first of the occurrences that were measured, and their number.
  let from: Moment
  let count: Int
  /// The gaps between them in seconds; nil without times, and for a burst.
  let meanGap: Double?
  let maxGap: Double?
  /// The mean gap in records.
  let recordGap: Int
  /// How many separate attempts the kept occurrences belong to.
  let attempts: Int
  /// Whether the last one or two attempts came long after all the others.
  let isResumed: Bool

  var isEven: Bool {
    guard let meanGap, let maxGap else { return false }
    return maxGap <= meanGap * HealthPolicy.margin
  }

  /// Measures a symptom; nil if it is no series.
  init?(_ symptom: Symptom) {
    guard symptom.count >= HealthPolicy.minRepeats else { return nil }
    let all = Self.attempts(symptom.recent)
    let recent = Array(all.suffix(HealthPolicy.recentAttempts))
    let burst = Self.lastBurst(recent)
    self.attempts = all.count
    isResumed = burst.count < min(recent.count, HealthPolicy.minRepeats)
    let attempts = isResumed ? recent : burst
    if attempts.count >= HealthPolicy.minRepeats, let first = attempts.first {
      let gaps = zip(attempts, attempts.dropFirst()).compactMap { $1.seconds(since: $0) }
      from = first
      count = symptom.count(after: first.record - 1)
      meanGap = gaps.isEmpty ? nil : gaps.reduce(0, +) / Double(gaps.count)
      maxGap = gaps.max()
    } else {
      // Some exports have the newest record first.
      let span = abs(symptom.last.seconds(since: symptom.first) ?? 0)
      from = symptom.first
      count = symptom.count
      meanGap = span > HealthPolicy.sameEvent ? span / Double(count - 1) : nil
      maxGap = meanGap
    }
    recordGap = (symptom.last.record - from.record) / max(1, count - 1)
  }

  /// The attempts after the last pause that exceeds `pauseFactor` median gaps.
  private static func lastBurst(_ attempts: [Moment]) -> [Moment] {
    let gaps = zip(attempts, attempts.dropFirst()).compactMap { $1.seconds(since: $0) }
    guard !gaps.isEmpty, gaps.count == attempts.count - 1 else { return attempts }
    let median = gaps.sorted()[gaps.count / 2]
    let pause = gaps.lastIndex { $0 > median * HealthPolicy.pauseFactor }
    return Array(attempts.dropFirst(pause.map { $0 + 1 } ?? 0))
  }

  private static func attempts(_ moments: [Moment]) -> [Moment] {
    moments.reduce(into: []) { attempts, moment in
      let gap = attempts.last.flatMap(moment.seconds(since:))
      if gap.map({ $0 >= HealthPolicy.sameAttempt }) ?? true { attempts.append(moment) }
    }
  }
}
