import Findings

/// Joins the periods of a fault that comes and goes: same root, same error, and short pauses.
struct RecurringFaults {
  /// What the episodes of one fault have in common.
  private struct Identity: Hashable {
    let root: String
    let front: String
    let kind: Incident.Kind
    let measure: Outage.Measure
    /// Only the route for a root that did not respond, which its clients report in many ways.
    let errorWords: Set<String>
  }

  let periods: [OutageOnset]

  /// In the order of their first episodes.
  var outages: [Outage] {
    guard periods.count > 1 else { return periods.map(\.outage) }
    let identities = periods.map(Self.identity)
    let sameFaults = Dictionary(grouping: periods.indices) { index in identities[index] }
    let series = sameFaults.flatMap { identity, indices -> [[Int]] in
      guard identity != nil else { return indices.map { index in [index] } }
      return chains(of: indices, within: OutagePolicy.maxPause.ofMore).flatMap { chain in
        chain.count >= OutagePolicy.minFlaps
          ? [chain] : chains(of: chain, within: OutagePolicy.maxPause.ofTwo)
      }
    }
    return series.sorted { left, right in left[0] < right[0] }.map(joined)
  }

  private func chains(of indices: [Int], within seconds: Double) -> [[Int]] {
    indices.overlapping(within: seconds) { index in periods[index].outage.failures }
  }

  /// Nil where too little is known of a period to recognize its fault again.
  private static func identity(of period: OutageOnset) -> Identity? {
    let incident = RootSearch.incident(of: period)
    guard let outage = incident.outage, outage.status != .interruption,
      incident.basis != .restarted,
      outage.line != nil || incident.basis != .unknown || outage.keepsClientsWaiting
    else { return nil }
    // The root's own error about a peer shows that the root itself did respond.
    let isMissed =
      outage.line?.failureClass?.isAboutPeer == true
      && (outage.line?.service != incident.root || incident.root == outage.front)
    let isUnreachable = isMissed || period.absentNode != nil
    let error = outage.line?.evidence.text ?? outage.route ?? ""
    let constantWords = error.split(separator: " ").filter { word in
      !word.contains(where: \.isNumber)
    }
    return Identity(
      root: incident.root, front: outage.front, kind: outage.kind, measure: outage.measure,
      errorWords: isUnreachable ? [outage.route ?? ""] : Set(constantWords.map(String.init)))
  }

  private func joined(_ indices: [Int]) -> Outage {
    var whole = periods[indices[0]].outage
    for index in indices.dropFirst() {
      let episode = periods[index].outage
      let pause = episode.failures.first.seconds(since: whole.failures.last) ?? .infinity
      if pause > OutagePolicy.lag { whole.episodes += 1 }
      whole.failures.add(episode.failures)
      whole.gaps += episode.gaps
      whole.slowWork = OutagePeriods.joined(whole.slowWork + episode.slowWork)
      whole.services.formUnion(episode.services)
      whole.status = episode.status
      whole.isEndLost = whole.isEndLost || episode.isEndLost
      whole.isConcurrent = whole.isConcurrent || episode.isConcurrent
      if episode.route != whole.route { whole.route = nil }
      // Stray failures in the pauses would be missing from a total.
      whole.requests = nil
    }
    return whole
  }
}
