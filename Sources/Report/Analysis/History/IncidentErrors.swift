import Findings
import ReportModel

/// Divides the errors of a report among its incidents; each occurrence is counted in one place.
enum IncidentErrors {
  static func story(of events: [Story.Event], dividing entries: [ErrorList.Entry]) -> Story {
    var (told, background) = (events, [ErrorList.Entry]())
    // An incident goes before an interruption that fits equally well.
    let order = events.indices.sorted { left, right in
      events[left].kind != .interruption && events[right].kind == .interruption
    }
    let candidates = order.map { index in events[index] }
    let incidents = candidates.filter { event in event.kind != .interruption }
    for entry in entries {
      // The errors of a deployment are not those of the fault beside it.
      let shares = Self.shares(of: entry, in: candidates).filter { index, _ in
        incidents.indices.contains(index)
      }
      let count = shares.values.map(\.count).reduce(0, +)
      let isDecisive = shares.keys.contains { index in incidents[index].group == entry }
      // An error that mostly comes at other times only coincides with an incident.
      guard !entry.isBackground, 2 * count > entry.extent.count || isDecisive || entry.id == nil
      else {
        background.append(entry)
        continue
      }
      for (index, extent) in shares {
        var share = entry.during(extent)
        if share.status == .startup { share.status = .other }
        told[order[index]].errors.append(share)
      }
      guard count < entry.extent.count else { continue }
      var rest = entry
      rest.extent.count -= count
      let outside = entry.bursts.filter { burst in
        Self.incident(of: burst, of: entry, in: candidates) ?? .max >= incidents.count
      }
      rest.extent.last = outside.last?.last ?? rest.extent.last
      background.append(rest)
    }
    for (index, event) in events.enumerated() {
      told[index].errors.sort { rank(of: $0, in: event) > rank(of: $1, in: event) }
    }
    return Story(events: told, background: background)
  }

  /// The decisive error, the root's other errors, and then the most frequent ones.
  private static func rank(of entry: ErrorList.Entry, in event: Story.Event) -> (Int, Int) {
    let isDecisive =
      entry.id != nil && entry.id == event.group?.id && entry.service == event.group?.service
    let isInRootService = entry.id != nil && entry.service == event.incident.root
    let merit = [isDecisive, !entry.isWarning, isInRootService].reduce(0) { sum, holds in
      2 * sum + (holds ? 1 : 0)
    }
    return (merit, entry.extent.count)
  }

  /// The occurrences of an error, by the position of their incident.
  private static func shares(of entry: ErrorList.Entry, in incidents: [Story.Event]) -> [Int: Burst]
  {
    if entry.status == .current, !entry.isWarning,
      let index = incidents.firstIndex(where: { event in
        event.kind == .present && event.outage?.first == nil
          && event.incident.services.contains(entry.service)
      })
    {
      return [index: entry.extent]
    }
    var shares: [Int: Burst] = [:]
    let bursts = (entry.remembered + entry.bursts).sorted {
      $1.first.seconds(since: $0.first) ?? 0 > 0
    }
    for burst in bursts {
      guard let index = incident(of: burst, of: entry, in: incidents) else { continue }
      shares[index, default: Burst(first: burst.first, last: burst.last, count: 0)].add(burst)
    }
    return shares
  }

  /// Of the incidents that hold a whole series, the one whose period is most like that of the series.
  private static func incident(
    of burst: Burst, of entry: ErrorList.Entry, in incidents: [Story.Event]
  ) -> Int? {
    guard let start = burst.first.time, let end = burst.last.time else { return nil }
    let candidates = incidents.enumerated().compactMap {
      index, event -> (index: Int, distance: (outside: Double, total: Double))? in
      guard let first = event.first else { return nil }
      // A fault without a period may be as old as the log, with all its everyday warnings.
      if entry.isWarning, event.outage == nil { return nil }
      let last = event.kind == .present ? end : event.last ?? first
      let margins = [start.seconds(since: first), last.seconds(since: end)]
      // A client without requests of its own shows its part only by the times of its errors.
      let spansIncident =
        burst.seconds ?? 0 > Sighting.tolerance
        && margins.allSatisfy { margin in margin <= Sighting.tolerance }
      guard margins.allSatisfy({ margin in margin >= -Sighting.tolerance }),
        spansIncident || event.group == entry || event.incident.services.contains(entry.service)
      else { return nil }
      if let route = event.outage?.route, entry.id == nil, entry.service == event.outage?.front,
        entry.work != [route]
      {
        return nil
      }
      let outside = max(0, -(margins.min() ?? 0))
      // The failed responses of the front service define the period, so they lie exactly within it.
      let isCounted = entry.id == nil && entry.service == event.outage?.front
      guard !isCounted || outside == 0 else { return nil }
      return (index, (outside.rounded(.down), margins.map(abs).reduce(0, +)))
    }
    return candidates.min { $0.distance < $1.distance }?.index
  }
}
