import Findings
import Health

/// The requests of one route that have failed since its last success, over the whole log.
struct FailedSeries {
  let count: Int
  let first: Moment

  /// Finds the series that ends with some of the last requests; nil if its start is unknown.
  ///
  /// The start is unknown for a route that the activity had no room for, in a part of an earlier
  /// release, and for 404s that came both before and after the route's last success.
  init?(ending requests: [Activity.Request], in activity: Activity) {
    guard let oldest = requests.first, let newest = requests.last else { return nil }
    let last = activity.lastRequests
    let ofRoute = last.all.filter { $0.kind == newest.kind }
    guard last.isFull, !ofRoute.contains(where: \.isSuccess) else {
      (count, first) = (requests.count, oldest.moment)
      return
    }
    guard !last.hasGaps, let burst = Self.burst(endingWith: newest, in: activity) else {
      return nil
    }
    // The burst counts requests that `requests` leaves out, such as a 404 before an upload.
    let seen = ofRoute.count { Self.areCountedTogether($0, newest) }
    let earlier = max(0, burst.count - seen)
    count = requests.count + earlier
    first = earlier > 0 ? Moment(burst.first) : oldest.moment
  }

  private static func burst(endingWith request: Activity.Request, in activity: Activity) -> Burst? {
    let entries = activity.routes(hash: request.kind)
    let open = entries.flatMap { [$0.openFailures, $0.openRefusals] }.compactMap { $0 }
    guard let burst = open.first(where: { $0.last.record == request.record }) else { return nil }
    guard request.status == 404 else { return burst }
    // The 404s of a route have an entry of their own, which its successes do not interrupt.
    let successes = entries.flatMap(\.responses).filter { $0.status < 400 }
    let isAfterSuccesses = successes.allSatisfy { success in
      guard let end = success.last, let start = burst.first.time else { return false }
      return end <= start
    }
    return isAfterSuccesses ? burst : nil
  }

  /// A route counts its server errors, its 404s and its other refusals apart.
  private static func areCountedTogether(_ one: Activity.Request, _ other: Activity.Request) -> Bool
  {
    (one.status >= 500) == (other.status >= 500) && (one.status == 404) == (other.status == 404)
  }
}
