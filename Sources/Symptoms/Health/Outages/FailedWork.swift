import Findings

/// Failures of one route, which are the smallest share of an outage that a fault can have.
struct FailedWork: Equatable {
  /// Empty for a route that the activity had no room for.
  let route: String
  /// Whether a proxy answered in place of its server.
  let isGatewayError: Bool
  let failures: Burst

  /// The shares of an outage in the order of time; empty unless they add up to its count.
  static func all(of outage: Outage, in activity: Activity) -> [FailedWork] {
    func isWithin(_ burst: Burst) -> Bool {
      outage.overlaps(burst.first.time, burst.last.time, within: 0)
    }
    var names: [UInt64: String] = [:]
    // Some proxies log the time at which a request began, so its last line need not be its latest.
    let cells = (activity.failureCells?.all ?? []).filter { cell in
      isWithin(cell.failures) || !activity.hasReplicas && outage.failures.contains(cell.failures)
    }
    let ofCells = cells.map { cell in
      let name = names[cell.route] ?? activity.routes(hash: cell.route).first?.text ?? ""
      names[cell.route] = name
      return FailedWork(
        route: name, isGatewayError: ResponseKind(status: cell.status).isGatewayError,
        failures: cell.failures)
    }
    // The old outages of a long log have lost their cells.
    let ofRoutes = activity.routes.flatMap { route in
      route.failures.kept.filter(isWithin).map { run in
        FailedWork(route: route.text, isGatewayError: false, failures: run)
      }
    }
    let complete = [ofCells, ofRoutes].first { shares in shares.total == outage.failures.count }
    return (complete ?? []).sorted { left, right in left.failures.begins(before: right.failures) }
  }
}

extension [FailedWork] {
  var total: Int { reduce(0) { sum, work in sum + work.failures.count } }
  var span: Burst? { Burst(spanning: map(\.failures)) }
  var routes: Set<String> { Set(map(\.route)) }

  /// Cuts work that is in the order of time between all earlier failures and the next one.
  func split(where isCut: (_ earlier: Occurrence, _ later: Occurrence) -> Bool) -> [[FailedWork]] {
    var parts: [[FailedWork]] = []
    var end: Occurrence?
    for share in self {
      if end.map({ earlier in isCut(earlier, share.failures.first) }) ?? true { parts.append([]) }
      parts[parts.count - 1].append(share)
      if share.failures.last.record > end?.record ?? 0 { end = share.failures.last }
    }
    return parts
  }

  /// One list for each route, the largest first.
  var byRoute: [[FailedWork]] {
    let lists = Dictionary(grouping: self, by: \.route).sorted { left, right in left.key < right.key
    }
    return lists.map(\.value).sorted { left, right in left.total > right.total }
  }
}

extension Burst {
  func begins(before other: Burst) -> Bool {
    let lead = other.first.seconds(since: first) ?? 0
    return lead == 0 ? first.record < other.first.record : lead > 0
  }

  /// The seconds that two bursts have in common; negative for the time between them.
  func sharedSeconds(with other: Burst) -> Double {
    let spans = [
      seconds, other.seconds, last.seconds(since: other.first), other.last.seconds(since: first),
    ]
    return spans.map { span in span ?? -.infinity }.min() ?? 0
  }

  /// The seconds by which its first and last failure may miss the true ends of their fault.
  var tolerance: Double {
    max(OutagePolicy.lag, OutagePolicy.onsetGaps * (seconds ?? 0) / Double(max(1, count)))
  }

  /// Whether its failures are many and lasting enough to be told apart from those beside them.
  var canStandAlone: Bool {
    count >= OutagePolicy.minFailures && seconds ?? 0 > OutagePolicy.maxInterruption
  }
}
