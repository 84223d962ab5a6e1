import Findings
import Health

/// One service, with what the search asks about it again and again.
final class Service {
  let timeline: ServiceTimeline
  let activity: Activity
  /// Whether it mostly passes requests on, so that its failures may be those of another service.
  let isProxy: Bool
  lazy var runs: Runs = Runs(of: timeline)
  /// The kinds of its errors and warnings, without those that it also logs while the stack works.
  lazy var troubleKinds: [Activity.Kind] = activity.kinds.filter { kind in
    kind.role.isTrouble && timeline.backgroundReason(of: kind.first.errorKey) == nil
  }

  /// A service that logs the requests of another, and answers 502 or 504 in its place, is a proxy too.
  init(_ timeline: ServiceTimeline, among all: ArraySlice<ServiceTimeline>) {
    var proxy = timeline
    proxy.isProxy = true
    self.timeline = timeline
    activity = timeline.activity
    isProxy =
      timeline.isProxy
      || timeline.hasAnsweredForServer
        && timeline.activity.errors.all.allSatisfy { group in group.error.frame == nil }
        && all.contains { server in
          server.activity.requests >= HealthPolicy.longSeries && !server.hasAnsweredForServer
            && proxy.passesRequests(to: server)
        }
  }

  var name: String { timeline.name }
  var dependencies: Set<String> { timeline.dependencies }
  var isWorker: Bool { activity.unit == .job }
  var logsRequests: Bool { activity.requests > activity.jobs ?? 0 }

  /// Whether an earlier report found a cause while some failures went on.
  func wasDiagnosed(_ failures: Burst) -> Bool {
    failures.count >= HealthPolicy.minRequestFailures
      && timeline.diagnoses.contains(where: failures.wentOn)
  }

  /// Whether its log begins or resumes only at the end of a span, since its container was replaced.
  func lacksLog(of span: Span) -> Bool {
    // A followed pipe also has the lines of the containers before the present one.
    guard let start = activity.log(of: name)?.first ?? timeline.log.start else { return false }
    let lost = activity.lostPeriods?.last { lost in
      Span(lost.lowerBound.clock, lost.upperBound.clock).contains(span.first)
    }
    return (lost?.upperBound ?? start).clock > span.last - OutagePolicy.lag
  }
}

extension ServiceTimeline {
  /// The log of each container; unlike the joined one, it is in the order of time.
  var logs: [Activity] {
    replicas.isEmpty ? [activity] : replicas.sorted { $0.key < $1.key }.map(\.value)
  }

  /// An application may answer 503 by itself.
  fileprivate var hasAnsweredForServer: Bool {
    activity.routes.contains { route in
      route.responses.contains { responses in [502, 504].contains(responses.status) }
    }
  }
}

extension Activity {
  /// The sum of the intervals that lie wholly in a span; nil if they are too long for that.
  func counts(within span: Span) -> IntervalCounts.Counts? {
    let length = Double(intervals.length)
    guard span.length >= 2 * length, !intervals.all.isEmpty else { return nil }
    return intervals.all.reduce(into: IntervalCounts.Counts()) { sum, interval in
      let start = intervals.start(of: interval).clock
      if span.first <= start, start + length <= span.last { sum.add(interval.counts) }
    }
  }

  /// Whether the lines that would have continued a burst are lost.
  func isLost(after burst: Burst) -> Bool {
    let next = Span(burst.last.clock, burst.last.clock + burst.tolerance)
    return (lostPeriods ?? []).contains { lost in next.contains(lost.lowerBound.clock) }
  }
}
