package import Findings

/// The error of one service that best explains why the work of another fails.
package struct LeadingLine {
  let front: String
  let service: String
  let text: String

  package init(front: String, service: String, text: String) {
    (self.front, self.service, self.text) = (front, service, text)
  }
}

/// What is failing now: the state of each service by its own timeline.
package struct ServiceStates {
  /// The periods in which work suffered, and the lines that explain those that go on.
  package typealias Periods = (outages: [Outage], leadingLines: [LeadingLine])

  package private(set) var services: [String: ServiceHealth] = [:]
  /// The services that take part in an incident.
  package private(set) var troubled: [TroubledService] = []

  /// Evaluates the timelines at the end of the evidence, which `now` gives by the engine's clock.
  package init(_ timelines: [ServiceTimeline], now: Timestamp?, periods: Periods? = nil) {
    var activity = StackActivity(timelines, now: now, outages: periods?.outages ?? [])
    for timeline in timelines {
      activity.startWaits[timeline.name] = StartWait(of: timeline, in: activity)
      activity.runStarts[timeline.name] = RunStart(of: timeline, in: activity)
    }
    for line in periods?.leadingLines ?? [] {
      guard let front = timelines.first(where: { service in service.name == line.front }),
        ServiceTable.row(for: Self.facts(of: front, in: activity)).result.state == .failing
      else { continue }
      activity.leadingLines.append(line)
    }
    if let stop = StackStop(timelines) {
      let failing = timelines.filter { service in
        stop.followsFault(of: Self.facts(of: service, in: activity))
      }
      activity.failingBeforeStop = Set(failing.map(\.name))
    }
    for timeline in timelines {
      let facts = Self.facts(of: timeline, in: activity)
      let row = ServiceTable.row(for: facts)
      let reason = row.result.reason(facts)
      let peers = timeline.dependencies.union(timeline.symptoms.flatMap(\.peers))
      var status = ServiceStatus(
        name: timeline.name, state: row.result.state, reason: reason.why.text, since: reason.since,
        rule: row.name, dependsOn: peers.subtracting([timeline.name]).sorted(),
        notes: Self.notes(on: facts, in: row.result.state))
      status.why = reason.why
      services[timeline.name] = ServiceHealth(
        ownStatus: status, symptoms: facts.decisions, isDown: facts.hasCrashed || facts.isDown,
        isLooping: facts.hasCrashed && facts.isLooping && facts.startError == nil,
        isDead: facts.isDead, blamesPeer: facts.leadingSymptom?.isAboutPeer == true,
        start: facts.startPhase(in: status.state),
        missedOnlyStartingServers: facts.missedOnlyStartingServers, pastTrouble: facts.pastTrouble)
      if status.state.isTrouble { troubled.append(TroubledService(facts, status)) }
    }
  }

  /// What is worth saying about a service beside its state, as phrases that follow its name.
  private static func notes(on facts: ServiceFacts, in state: ServiceStatus.State) -> [String] {
    let timeline = facts.timeline
    var notes: [String] = []
    if let symptom = facts.symptomFacts.first(where: { own in
      own.symptom.level > .note && !own.symptom.isIgnored && own.isCausedByHealthCheck
    })?.symptom {
      let advice =
        symptom.betterCheck.map { check in "use \(check)" } ?? "correct the check's command"
      notes.append("logs an error at each health check (\(advice)): \(symptom.text)")
    }
    guard !facts.hasExitedAlone || state != .unknown else { return notes }
    if facts.endsWithStop, !facts.isDown { notes.append("was stopped at the end of its log") }
    if state == .unknown, timeline.container == nil, !timeline.isAccepted,
      let line = timeline.log.lastLine
    {
      notes.append("last logged: \(line)")
    }
    return notes
  }

  static func facts(of timeline: ServiceTimeline, in activity: StackActivity)
    -> ServiceFacts
  {
    let hasCrashed = activity.crashed.contains(timeline.name)
    func facts(of symptom: Symptom, besideRequests requests: Recovery? = nil) -> SymptomFacts {
      SymptomFacts(symptom, of: timeline, in: activity, requestsBeside: requests)
    }
    let requests = timeline.symptoms.filter { $0.kind == .failedRequests || $0.route != nil }
    let openRequests = requests.map { facts(of: $0) }.filter { requests in
      SymptomDecision(requests).status.isEvidence
    }
    // Error lines that end with failed requests share the recovery of those requests.
    let all = timeline.symptoms.map { symptom in
      let beside = openRequests.filter { requests in
        symptom.level > .note && symptom.last.isBeside(requests.symptom.last)
      }
      let recoveries = beside.map(\.recovery)
      return facts(
        of: symptom, besideRequests: recoveries.contains(.failing) ? .failing : recoveries.first)
    }
    let decisions = all.map { facts in
      SymptomDecision(facts.decidingLine(among: all) ?? facts)
    }
    return ServiceFacts(
      timeline: timeline, stack: activity, hasCrashed: hasCrashed, symptomFacts: all,
      decisions: decisions)
  }
}

extension SymptomFacts {
  /// The exception or failed job that a finding sums up, and whose status it shares.
  fileprivate func decidingLine(among all: [SymptomFacts]) -> SymptomFacts? {
    guard symptom.isSummary, !symptom.isIgnored, !symptom.isEnded, !isStored else { return nil }
    let lines = all.filter { line in
      !line.symptom.isSummary && line.symptom.kind == .line
        && (line.symptom.last == symptom.last || line.symptom.text == symptom.text)
    }
    if let handled = lines.first(where: \.isHandled) { return handled }
    let open = lines.filter { line in line.recovery != .recovered }
    guard open.isEmpty else { return open.first { line in line.needsOwnRetry } }
    // A finding about a cluster's data lasts longer than the lines that show it.
    return lines.first { line in
      line.needsOwnRetry || line.symptom.isRaisedInOwnCode
        || line.end == .workSucceeded && service.cluster == nil
    }
  }
}
