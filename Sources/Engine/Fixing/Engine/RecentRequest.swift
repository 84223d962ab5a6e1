import Findings

/// The last result of one route or job.
struct RecentRequest: Sendable {
  let service: String
  let route: String
  let outcome: WorkOutcome
  let time: Timestamp

  static func all(of service: String, in activity: Activity) -> [RecentRequest] {
    Dictionary(grouping: activity.routes, by: \.text).compactMap { route, entries in
      let answers = entries.flatMap(\.responses).compactMap { answer in
        answer.last.map { Self(service: service, route: route, outcome: answer.outcome, time: $0) }
      }
      // The responses are sorted by status, and of two at one time the worse counts.
      return answers.reversed().max { $0.time < $1.time }
    }
  }
}
