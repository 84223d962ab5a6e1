import Findings

/// The last result of one route or job, by which a repair sees whether the failed work succeeds.
struct RecentRequest: Sendable {
  let service: String
  let route: String
  let status: Int
  let time: Timestamp

  static func all(of service: String, in activity: Activity) -> [RecentRequest] {
    Dictionary(grouping: activity.routes, by: \.text).compactMap { route, entries in
      let answers = entries.flatMap(\.responses).compactMap { answer in
        answer.last.map { Self(service: service, route: route, status: answer.status, time: $0) }
      }
      return answers.max { ($0.time, $0.status) < ($1.time, $1.status) }
    }
  }
}
