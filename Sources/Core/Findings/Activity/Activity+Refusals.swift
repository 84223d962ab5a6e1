/// The errors that a program logs about requests which it refuses, such as a declined card.
extension Activity {
  /// An error and the end of its request lie at most so many records and seconds apart.
  private static let maxDistanceToRefusal = (records: 10, seconds: 1.0)

  /// The routes whose refusals came with the errors of a group: as often, and from first to last.
  package func work(refusedWith group: ErrorGroup) -> [Route] {
    // A single error may lie near any refusal by chance.
    let reach = group.count > 1 ? Self.maxDistanceToRefusal.records : 1
    for route in routes {
      guard let burst = route.refusals.kept.last,
        (0...reach).contains(burst.last.record - group.last.record),
        Self.areSimultaneous(burst.last.time, group.last.time),
        let last = route.responses(ending: burst, where: { $0.outcome == .refused })
      else { continue }
      let refusingAlike = routes.filter { other in
        other.responses.contains { responses in responses.status == last.status }
      }
      for candidates in [[route], refusingAlike] {
        let refusals = candidates.flatMap(\.responses).filter { $0.status == last.status }
        if Self.accompany(refusals, group) { return candidates }
      }
    }
    return []
  }

  private static func accompany(_ refusals: [Route.Responses], _ group: ErrorGroup) -> Bool {
    let count = refusals.map(\.count).reduce(0, +)
    return (group.count...2 * group.count).contains(count)
      && refusals.contains { responses in areSimultaneous(responses.first, group.first.time) }
  }

  private static func areSimultaneous(_ one: Timestamp?, _ other: Timestamp?) -> Bool {
    guard let one, let other else { return true }
    return abs(one.seconds(since: other)) <= maxDistanceToRefusal.seconds
  }
}
