import Diagnosis
import Findings

/// What happened, in the order of time: the past faults, the interruptions and the present outages.
struct Story {
  struct Event {
    enum Kind {
      case past, interruption, present
    }

    let kind: Kind
    let incident: Incident
    /// `02:00:01 to 02:19:59`, or `lines 101 to 200`; empty if neither is known.
    var period = ""
    var headline: String
    /// The services whose logs begin after it and might explain it; a story names each once.
    var missingLogs: [String] = []

    var first: Timestamp? { incident.since }
    var last: Timestamp? { incident.until }
    var outage: Outage? { incident.outage }
    var id: String? { kind == .past ? incident.cause.id : nil }

    /// Its size, and what limits the knowledge of its cause.
    var facts: [String] {
      guard let outage else { return [] }
      let names = Phrase.list(missingLogs, max: 3)
      let gap =
        missingLogs.count == 1 ? "The log of \(names) begins" : "The logs of \(names) begin"
      let untried =
        outage.isRouteUntried ? ["No such \(outage.unit) has succeeded since; try one"] : []
      let cut = outage.isCut ? ["That log begins within the outage, which may be older"] : []
      let routes = outage.slowWork.prefix(Story.maxRoutes).map { work in
        (work.service == outage.front ? "" : work.service + ": ") + work.comparison("took")
      }
      return incident.extent + routes + cut + untried
        + (missingLogs.isEmpty ? [] : [gap + " only after this outage"])
    }

    /// The line that shows the cause; an interruption has none.
    var line: DecisiveLine? { kind == .interruption ? nil : outage?.line }
  }

  let events: [Event]

  private static let maxRoutes = 3

  init(_ assessment: Assessment) {
    let past = assessment.recovered.map { incident in
      let (root, cause) = (incident.root, incident.cause)
      let isRootKnown = incident.outage == nil ? !root.isEmpty : incident.basis != .unknown
      let headline =
        cause.isTitle && isRootKnown ? "\(root): \(Prose.continuing(cause.text))" : cause.text
      return Event(kind: .past, incident: incident, headline: headline)
    }
    let interruptions = assessment.interruptions.map { incident in
      let started = Phrase.list(incident.outage?.restarted ?? [], max: 3)
      return Event(
        kind: .interruption, incident: incident,
        headline: "An interruption while \(started) started")
    }
    let present = assessment.incidents.filter { $0.outage != nil }.map { incident in
      Event(kind: .present, incident: incident, headline: "\(incident.root): the present fault")
    }
    var events = (past.reversed() + interruptions + present)
      .sorted { $0.first?.nanoseconds ?? .min < $1.first?.nanoseconds ?? .min }
    let days = Set((events.compactMap(\.first) + events.compactMap(\.last)).map(Phrase.day))
    // The summary of a recovered stack has the day of its outages.
    let showsDays =
      days.count > 1
      || assessment.verdict == .recovered && !past.contains { $0.outage?.countsRequests == true }
    for index in events.indices {
      events[index].period = Self.period(of: events[index], showsDays: showsDays)
      guard events[index].kind == .past, let outage = events[index].outage else { continue }
      let hasOwnLine =
        outage.line?.service == events[index].incident.root
        && outage.line?.failureClass?.isAboutPeer != true
      let named = events[..<index].flatMap(\.missingLogs)
      events[index].missingLogs = hasOwnLine ? [] : outage.unlogged.filter { !named.contains($0) }
    }
    self.events = events
  }

  private static func period(of event: Event, showsDays: Bool) -> String {
    guard let period = Phrase.period(event.first, event.last, showsDay: showsDays) else {
      guard let failures = event.outage?.failures else { return "" }
      return "lines \(failures.first.line) to \(failures.last.line)"
    }
    return event.kind == .present ? "since " + period : period
  }
}
