import Findings

/// One error that a service logged again and again during an outage.
struct ErrorSeries {
  let service: String
  let words: Set<String>
  let bursts: [Burst]
  let span: Burst
  /// Whether its log was deleted while it came, so that its end is unknown.
  let isCutOff: Bool
  /// Whether a proxy logs it, which words one fault in many ways and many faults in one.
  let isFromProxy: Bool

  static func all(during period: Burst, in services: [ServiceTimeline]) -> [ErrorSeries] {
    services.prefix(OutagePolicy.maxServices).flatMap { service in
      service.activity.errors.all.compactMap { group -> ErrorSeries? in
        let bursts = group.bursts.kept.filter { burst in burst.sharedSeconds(with: period) >= 0 }
        guard !group.key.isWarning, let span = Burst(spanning: bursts),
          span.count >= HealthPolicy.minRepeats, service.backgroundReason(of: group.key) == nil
        else { return nil }
        return ErrorSeries(
          service: service.name, words: WorkSign.words(in: group.error.message), bursts: bursts,
          span: span, isCutOff: service.activity.isLost(after: span), isFromProxy: service.isProxy)
      }
    }
  }

  /// The seconds by which its ends miss those of some failures; nil unless it came with most of them.
  func distance(to work: [FailedWork]) -> Double? {
    let seen = work.filter { share in
      !isCutOff || share.failures.first.seconds(since: span.last) ?? 0 <= HealthPolicy.sameEvent
    }
    guard let failures = seen.span, 2 * span.count >= failures.count else { return nil }
    let distance = span.distance(to: failures)
    return distance <= failures.tolerance ? distance : nil
  }
}

extension ServiceTimeline {
  /// Whether its log begins or resumes only at the end of some failures.
  func lacksLog(of failures: Burst) -> Bool {
    // A followed pipe also has the lines of the containers before the present one.
    guard let start = activity.log(of: name)?.first ?? log.start, let last = failures.last.time
    else { return false }
    let lost = activity.lostPeriods?.last { lost in lost.contains(failures.first.time ?? last) }
    return (lost?.upperBound ?? start).seconds(since: last) > -OutagePolicy.lag
  }
}

extension Activity {
  /// Whether the lines that would have continued a burst are lost.
  func isLost(after burst: Burst) -> Bool {
    guard let end = burst.last.time else { return false }
    return (lostPeriods ?? []).contains { lost in
      (0...burst.tolerance).contains(lost.lowerBound.seconds(since: end))
    }
  }
}
