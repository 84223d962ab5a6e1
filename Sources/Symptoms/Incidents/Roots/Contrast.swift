import Findings
import Health

/// Finds the kinds of lines that are new in a period; all others are background.
///
/// This needs no knowledge of a program's wording.
struct Contrast {
  private typealias NewKind = (service: Service, kind: Activity.Kind, burst: Burst)

  private let period: Outage
  private let stack: Stack
  /// The times in which the stack did not work, without overlaps.
  private let troubled: [Span]
  /// The other faults that the front had meanwhile.
  private let concurrent: [Span]
  /// How early a cause of the period may lie; what came before belongs to an earlier one.
  let earliest: Double

  init(_ period: Outage, among all: [Outage], in stack: Stack) {
    (self.period, self.stack) = (period, stack)
    let comparable = all.filter { other in period.first != nil || other.front == period.front }
    troubled = comparable.overlapping(within: 2 * OutagePolicy.lead, by: \.failures).compactMap {
      group in Burst(spanning: group.map(\.failures))?.span.widened(by: OutagePolicy.lead)
    }
    let others = comparable.filter { other in other.failures != period.failures }
    concurrent = others.filter { other in
      period.isConcurrent && other.isConcurrent
        || period.kind == .slow && other.span.shared(with: period.span) > 0
    }.map(\.span)
    let first = period.span.first
    let ends = others.filter { other in other.span.last <= first }.map(\.span.last)
    earliest = ends.reduce(first - OutagePolicy.lead) { limit, end in
      max(limit, min(first - HealthPolicy.sameRequest, end + HealthPolicy.sameEvent))
    }
  }

  /// The new errors and warnings, as the rules of their services read them.
  var errors: [NewLine] {
    let found = newKinds(among: \.troubleKinds).filter { service, kind, _ in
      // The server to which a lost route now leads rightly finds nothing.
      !period.refusalStatuses.contains(404)
        || kind.role == .error && period.services.contains(service.name)
    }
    let likeliest = found.sorted { ($1.kind.role, $0.burst.count) > ($0.kind.role, $1.burst.count) }
    return likeliest.prefix(IncidentPolicy.maxLines).compactMap { service, whole, burst in
      let kind = service.timeline.sampled(whole, at: burst.first)
      guard let symptom = stack.read(kind, burst, service.name), isEvidence(symptom, of: service)
      else { return nil }
      var evidence = service.timeline.line(kind, at: burst.first).evidence
      evidence.text = service.timeline.errorText(of: kind, in: symptom.text)
      return NewLine(symptom, of: service, evidence: evidence)
    }
  }

  /// The new lines about long waits, such as slow queries, the earliest first.
  var waits: [DecisiveLine] {
    newKinds(among: \.activity.kinds).filter { service, kind, burst in
      WorkSign.wait.isIn(service.timeline.message(of: kind))
        && (burst.count >= HealthPolicy.minRepeats || WorkSign.lockWait.isIn(kind.text))
    }.sorted { left, right in left.burst.first.clock < right.burst.first.clock }
      .map { service, kind, burst in service.timeline.line(kind, at: burst.first) }
  }

  /// The lines without a level that came with the failures from the first on.
  var notes: [NewLine] {
    newKinds(among: \.activity.kinds).filter { _, kind, burst in
      kind.role != .error && burst.span.distance(to: period.span) <= OutagePolicy.lag
        && 2 * burst.count >= period.failures.count
    }.sorted { left, right in left.kind.role < right.kind.role }.map { service, kind, burst in
      let evidence = service.timeline.line(kind, at: burst.first).evidence
      return NewLine(Symptom(.line, evidence.text, in: burst), of: service, evidence: evidence)
    }
  }

  private func isEvidence(_ symptom: Symptom, of service: Service) -> Bool {
    // A harmless line, or one refused login, may explain failures only if it comes with them.
    let isStrayLogin = symptom.failureClass == .wrongCredentials && symptom.count == 1
    let silence = Moment(period.failures.first).seconds(since: symptom.last) ?? 0
    if symptom.isRoutine && !period.keepsClientsWaiting || isStrayLogin && !period.countsRequests,
      silence > HealthPolicy.sameEvent
    {
      return false
    }
    // A proxy warns once of a server that is down; a program that starts warns about many things.
    guard symptom.level < .error, !service.isProxy || !symptom.isAboutPeer else { return true }
    let ends = [symptom.first, symptom.last].compactMap(\.time?.clock)
    let isAtStart = service.runs.starts.contains { start in
      ends.contains { time in abs(time - start) <= OutagePolicy.lag }
    }
    return (symptom.isSeries || symptom.failureClass != nil) && !isAtStart
  }

  private func newKinds(among kinds: (Service) -> [Activity.Kind]) -> [NewKind] {
    let window = Span(earliest, period.span.last + HealthPolicy.sameRequest)
    return stack.witnesses(of: period).flatMap { service in
      kinds(service).compactMap { kind in
        let bursts = kind.bursts.kept.filter { burst in
          burst.count(within: window) >= 1 && beganWithPeriod(burst)
        }
        guard let burst = bursts.max(by: { $0.count(within: window) < $1.count(within: window) }),
          isNew(kind, of: service, count: burst.count(within: window))
        else { return nil }
        return (service, kind, burst)
      }
    }
  }

  /// The errors of a repair come late, and of several faults the nearest in time takes a burst.
  private func beganWithPeriod(_ burst: Burst) -> Bool {
    let (own, isSeries) = (period.span, burst.count >= HealthPolicy.minRepeats)
    let limit = isSeries ? max(OutagePolicy.lead, own.length / 2) : OutagePolicy.lead
    let goesOn = isSeries && burst.span.length > OutagePolicy.lead
    let delay = burst.first.clock - own.first
    // A burst may span two periods, if the pause between them is short.
    let isEarlierFault =
      delay < -OutagePolicy.lead
      && (burst.last.clock < own.first
        || -delay > own.length && !troubled.contains { span in span.contains(burst.first.clock) })
    return (delay <= limit || goesOn) && !isEarlierFault
      && concurrent.allSatisfy { other in
        burst.span.distance(to: other) >= burst.span.distance(to: own)
      }
  }

  /// Whether the quiet times have far fewer of these lines than the period.
  private func isNew(_ kind: Activity.Kind, of service: Service, count: Double) -> Bool {
    let log = service.timeline.log
    let whole = Span(log.start?.clock ?? 0, log.end.time?.clock ?? Double(log.end.record))
    // A proxy that starts before its servers misses them, in the words of a later outage.
    let start = Span(whole.first, whole.first + (service.isProxy ? OutagePolicy.lead : 0))
    let explained = kind.bursts.kept.map { burst in
      min(Double(burst.count), (troubled + [start]).map(burst.count(within:)).reduce(0, +))
    }
    let elsewhere = Double(kind.bursts.count) - explained.reduce(0, +)
    guard elsewhere >= 1 else { return true }
    // A line of quiet times may be more frequent by chance, and then few failures come with it.
    let isRare =
      period.kind == .failed && Int(count) * HealthPolicy.workPerError < period.failures.count
    let quiet = whole.length - troubled.map { max(0, $0.shared(with: whole)) }.reduce(0, +)
    return !isRare && count >= Double(HealthPolicy.minRepeats)
      && count >= OutagePolicy.newLineFactor * elsewhere * period.span.length / max(1, quiet)
  }
}

extension Burst {
  /// An estimate, which assumes that the occurrences between its ends are evenly spread.
  fileprivate func count(within window: Span) -> Double {
    let (own, inner) = (span, Double(max(0, count - 2)))
    let ends = [own.first, own.last].prefix(count).count(where: window.contains)
    guard own.length > 0 else { return ends > 0 ? Double(count) : 0 }
    return Double(ends) + inner * max(0, own.shared(with: window)) / own.length
  }
}
