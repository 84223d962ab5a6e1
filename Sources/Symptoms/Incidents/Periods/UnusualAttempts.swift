import Findings
import Health
import Platform

/// Attempts that did not fail, but are unlike what their own route did before.
///
/// Each route is compared with its own past, so an export that is always slow has none, and neither
/// has a lookup that often finds nothing.
struct UnusualAttempts {
  let route: Activity.Route?
  let burst: Burst
  /// The log-likelihood ratio of a share that differs in the burst, against an even one.
  let surprise: Double
  /// The route's ordinary work since, and how much of it shows that they are over.
  let later: Int
  var needed: Int
  /// The route's median in seconds, without its slow work.
  var usual: Double = 0

  /// The bursts that follow ordinary work, and are too dense for chance.
  static func all(
    in bursts: Bursts, of route: Activity.Route?, ordinary: Int, maxOrdinaryEach: Int
  ) -> [UnusualAttempts] {
    func fit(_ unusual: Int, _ ordinary: Int) -> Double {
      let counts = [unusual, ordinary].filter { count in count > 0 }.map(Double.init)
      return counts.map { count in count * logarithm(count / counts.reduce(0, +)) }.reduce(0, +)
    }
    return bursts.kept.compactMap { burst in
      guard burst.count > 0, burst.first.successes >= OutagePolicy.minFailures,
        burst.successes <= burst.count * maxOrdinaryEach
      else { return nil }
      let apart =
        fit(burst.count, burst.successes)
        + fit(bursts.count - burst.count, ordinary - burst.successes)
      // A long log has many places for a burst by chance, so their number is taken off.
      let surprise =
        apart - fit(bursts.count, ordinary) - logarithm(Double(bursts.count + ordinary))
      guard surprise > 0 else { return nil }
      let needed = OutagePolicy.minFailures * (1 + 2 * (burst.successes / burst.count))
      return UnusualAttempts(
        route: route, burst: burst, surprise: surprise, later: ordinary - burst.last.successes,
        needed: needed)
    }
  }
}

extension [UnusualAttempts] {
  var total: Int { map(\.burst.count).reduce(0, +) }
  var surprise: Double { map(\.surprise).reduce(0, +) }

  /// Those that overlap in time and are enough for a period, each with that period.
  func periods(of front: String, until end: Timestamp?, min count: Int)
    -> [(period: Outage, attempts: [UnusualAttempts])]
  {
    overlapping(within: OutagePolicy.lead, by: \.burst).compactMap { group in
      guard let whole = Burst(spanning: group.map(\.burst)), whole.count >= count,
        whole.seconds ?? 0 > IncidentPolicy.maxInterruption,
        group.surprise >= IncidentPolicy.minSurprise
      else { return nil }
      let last = group.filter { whole.last.clock - $0.burst.last.clock <= OutagePolicy.lead }
      let hasRecovered = last.map(\.later).reduce(0, +) >= last.map(\.needed).min() ?? 0
      let quiet = (end?.clock ?? whole.last.clock) - whole.last.clock
      var period = Outage(front: front, failures: whole)
      if hasRecovered || quiet > HealthPolicy.longTime { period.status = .over }
      return (period, group)
    }
  }
}
