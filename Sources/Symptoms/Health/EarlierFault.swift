package import Findings

extension StackHealth {
  /// The fault of a container that is gone, by its own timeline.
  package struct EarlierFault {
    package var incident: Incident
    /// Whether it may only have followed from the fault of another service.
    let mayBeBlocked: Bool
    /// The time until which it may have gone on unseen.
    var latestEnd: Timestamp?

    /// Nil for a container that worked, or that somebody had stopped.
    package init?(of timeline: ServiceTimeline, seen: Timestamp) {
      let stack = StackActivity([timeline], now: seen, outages: [])
      let facts = ServiceStates.facts(of: timeline, in: stack)
      let result = ServiceTable.row(for: facts).result
      if result.state == .recovered, let past = facts.pastTrouble {
        incident = past
        mayBeBlocked = past.kind != .down
        return
      }
      guard result.state == .failing else { return nil }
      let symptom = facts.leadingSymptom
      let since =
        [result.reason(facts).since, symptom?.first.time].compactMap(\.self).min() ?? seen
      let last = facts.hasCrashed ? seen : symptom?.last.time ?? seen
      incident = Incident(root: timeline.name, since: since, until: max(since, last))
      incident.kind = facts.hasCrashed ? .down : .failed
      incident.cause = Self.summary(of: facts)
      incident.sighting = Sighting(of: timeline.name, first: since, last: last)
      incident.sighting?.line = symptom.map { symptom in
        let source = timeline.activity.log(of: timeline.name)?.sources.first ?? ""
        return Evidence(source: source, time: symptom.first.time, text: symptom.text)
      }
      incident.isPeriodExact = false
      mayBeBlocked = !facts.hasCrashed || symptom?.isAboutPeer == true
    }

    private static func summary(of facts: ServiceFacts) -> Incident.Cause {
      if let error = facts.startError {
        return Incident.Cause("work/down", "could not be started: \(error)")
      }
      if facts.hasCrashed {
        let status = facts.container.map { own in own.crashes.last?.exitCode ?? own.exitCode } ?? 0
        return Incident.Cause(
          "container/crashes", status == 0 ? "crashed" : "crashed with exit status \(status)")
      }
      guard let symptom = facts.leadingSymptom, facts.container?.probe != .failing else {
        return Incident.Cause("work/failed", "failed its health check")
      }
      let text =
        switch symptom.kind {
        case .failedRequests: "failed \(Phrase.count(symptom.count, "request"))"
        case .refusedRequests: "refused \(Phrase.count(symptom.count, "request"))"
        default: "logged \(Phrase.count(symptom.count, "error"))"
        }
      return Incident.Cause(FailureID.unexplained, text)
    }

    /// Whether it is the fault with which the container before it ended.
    package func continues(_ earlier: EarlierFault) -> Bool {
      guard let own = incident.sighting, let other = earlier.incident.sighting else { return false }
      return incident.kind == earlier.incident.kind && own.hasError(of: other.line)
        && own.first.seconds(since: other.last) <= HealthPolicy.longTime
    }

    package func replaced(at time: Timestamp?) -> EarlierFault {
      var fault = self
      if !incident.isPeriodExact { fault.latestEnd = time }
      return fault
    }

    /// Whether another incident began with it, and was last seen before it ended.
    func isSeenInPart(as other: Incident) -> Bool {
      guard other.root == incident.root, other.kind == incident.kind, other.sighting != nil,
        let delay = other.since.flatMap({ since in incident.since?.seconds(since: since) })
      else { return false }
      return abs(delay) <= HealthPolicy.sameEvent
    }

    /// Whether the period of an incident or an interruption tells it already.
    func isTold(by other: Incident) -> Bool {
      guard let outage = other.outage else {
        let overlaps = other.overlaps(incident.since, incident.until)
        return mayBeBlocked && other.kind == .down && other.root != incident.root && overlaps
      }
      guard outage.meets(incident.since, incident.until, of: incident.root) else { return false }
      guard outage.status == .interruption else {
        return mayBeBlocked || other.root == incident.root
      }
      return mayBeBlocked && outage.overlaps(incident.until, nil, within: HealthPolicy.sameEvent)
    }
  }
}
