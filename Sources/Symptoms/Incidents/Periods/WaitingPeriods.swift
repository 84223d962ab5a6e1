import Findings
import Health

/// Finds the periods in which the work of one container was slow, or its clients gave up waiting.
struct WaitingPeriods {
  let service: Service
  let activity: Activity
  let end: Timestamp?

  private var routes: [Activity.Route] {
    activity.routes.filter { route in
      (route.abandoned != nil || route.timing?.longWork.isEmpty == false)
        && !service.timeline.probeRoutes.contains(route.text) && !WorkSign.heldOpen.isIn(route.text)
    }
  }

  var abandoned: [Outage] {
    let attempts = routes.flatMap { route in
      Self.unusual(route.abandoned ?? Bursts(), of: route, ordinary: route.successes)
        .filter { attempts in route.timing != nil || !Self.mayBeCancelled(attempts.burst) }
    }
    return periods(.failed, of: attempts)
  }

  var slow: [Outage] {
    let ofRoutes = routes.flatMap { route in
      let unserved = route.responses.filter { responses in
        responses.outcome == .done ? responses.kind == .notModified : !responses.kind.isUnanswered
      }
      return Self.slow(route.timing, of: route, unserved: unserved.map(\.count).reduce(0, +))
    }
    let found = periods(.slow, of: ofRoutes)
    // Where most paths are asked for only a few times, all work counts as one route.
    let counts = activity.routes.compactMap(\.timing?.durations.count)
    let comparable = counts.filter { count in count >= 2 * OutagePolicy.minFailures }.reduce(0, +)
    guard found.isEmpty, 2 * comparable < activity.timing?.durations.count ?? 0 else {
      return found
    }
    let all = Self.slow(activity.timing, of: nil, unserved: activity.failures.count)
    return periods(.slow, of: all.filter { $0.burst.count > $0.burst.successes })
  }

  private static func unusual(_ bursts: Bursts, of route: Activity.Route?, ordinary: Int)
    -> [UnusualAttempts]
  {
    UnusualAttempts.all(
      in: bursts, of: route, ordinary: ordinary, maxOrdinaryEach: IncidentPolicy.maxOrdinaryPerSlow
    ).filter { attempts in attempts.burst.count > 1 }
  }

  /// Whether clients left only now and then, amid other work, as browsers do with each page.
  ///
  /// This stands in for the time that they waited, where the log has no durations.
  private static func mayBeCancelled(_ burst: Burst) -> Bool {
    burst.span.length > HealthPolicy.maxRetryGap * Double(burst.count)
      && burst.last.record - burst.first.record >= 2 * (burst.count - 1)
  }

  /// The slow attempts at the limit that best parts them from the rest.
  private static func slow(_ timing: Timing?, of route: Activity.Route?, unserved: Int)
    -> [UnusualAttempts]
  {
    guard let timing else { return [] }
    let choices = timing.longWork.map { limit, bursts -> [UnusualAttempts] in
      let faster = timing.durations.below(limit)
      // A quick error or `Not Modified` does not show how long the work takes.
      guard let usual = faster.median, limit >= 2 * usual, faster.count > unserved else {
        return []
      }
      return unusual(bursts, of: route, ordinary: faster.count).compactMap { attempts in
        var slow = attempts
        slow.usual = usual
        return attempts.burst.spent?.mean ?? 0 >= IncidentPolicy.slowFactor * usual ? slow : nil
      }
    }
    return choices.max { left, right in left.surprise < right.surprise } ?? []
  }

  private func periods(_ kind: Incident.Kind, of attempts: [UnusualAttempts]) -> [Outage] {
    attempts.periods(of: service.name, until: end, min: OutagePolicy.minFailures).compactMap {
      found, attempts in
      var period = found
      (period.kind, period.unit) = (kind, activity.unit)
      period.measure = kind == .slow ? .work : .abandoned
      period.slowWork =
        attempts.filter { $0.burst.spent?.mean != nil }.map { slow in
          Outage.SlowWork(
            service: service.name, route: slow.route?.text ?? "", bursts: [slow.burst],
            usual: slow.usual)
        }.joinedByRoute
      return kind == .slow && isWarmUp(period.span) ? nil : period
    }
  }

  /// A program fills its caches with the first work after its start, unless another start ends that.
  private func isWarmUp(_ span: Span) -> Bool {
    func hasStart(at time: Double) -> Bool {
      service.runs.starts.contains { start in abs(time - start) <= OutagePolicy.lead }
    }
    return span.length <= HealthPolicy.repairDelay && hasStart(at: span.first)
      && !hasStart(at: span.last)
  }
}
