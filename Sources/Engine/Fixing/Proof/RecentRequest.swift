import Findings

/// The last result of one route or job.
struct RecentRequest: Sendable {
  let service: String
  let route: String
  let outcome: WorkOutcome
  let time: Timestamp
  /// How often the route was refused or abandoned in the whole log.
  let refusals: Int

  static func all(of service: String, in activity: Activity) -> [RecentRequest] {
    Dictionary(grouping: activity.routes, by: \.text).compactMap { route, entries in
      let refusals = entries.map(\.refusals.count).reduce(0, +)
      let answers = entries.flatMap(\.responses).compactMap { answer in
        answer.last.map { time in
          Self(
            service: service, route: route, outcome: answer.outcome, time: time, refusals: refusals)
        }
      }
      // The responses are sorted by status, and of two at one time the worse counts.
      return answers.reversed().max { $0.time < $1.time }
    }
  }
}
