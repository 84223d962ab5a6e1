import Diagnosis
package import Findings

/// What happened, in the order of time: the past faults, the interruptions and the present outages.
package struct Story: Sendable {
  package struct Event: Sendable {
    package enum Kind: Sendable {
      case past, interruption, present
    }

    package let kind: Kind
    package let incident: Incident
    /// `02:00:01 to 02:19:59`, or `lines 101 to 200`; empty if neither is known.
    package var period: String = ""
    package var headline: String
    /// The interruptions by the deployments that began and ended it; its period and size include them.
    package var deployments: [Outage] = []
    /// The services whose logs begin after it and might explain it; a story names each once.
    package var missingLogs: [String] = []
    /// The block of the answer that tells a present incident.
    package var fault: Fault?
    /// The line that shows the cause; an interruption has none.
    package var line: DecisiveLine?
    /// The error group of its line.
    package var group: ErrorList.Entry?
    /// Its errors with their counts in its period, the decisive one first.
    package var errors: [ErrorList.Entry] = []
    /// How much work it affected.
    package var size: [String] = []
    /// Whether the headline has its whole error.
    package var isLineInHeadline: Bool = false

    package var first: Timestamp? { deployments.isEmpty ? incident.since : outage?.first }
    package var last: Timestamp? { deployments.isEmpty ? incident.until : outage?.last }

    /// Its outage together with those of its deployments.
    package var outage: Outage? {
      guard var whole = incident.outage, !deployments.isEmpty else { return incident.outage }
      for deployment in deployments {
        whole.failures.add(deployment.failures)
        if whole.failures.first.seconds(since: deployment.failures.first) ?? 0 > 0 {
          whole.failures.first = deployment.failures.first
        }
      }
      (whole.requests, whole.route) = (nil, nil)
      return whole
    }

    package var id: String? { kind == .past ? incident.cause.id : nil }

    package init(kind: Kind, incident: Incident, headline: String) {
      (self.kind, self.incident, self.headline) = (kind, incident, headline)
    }

    /// The error of its line, with the count and the values of its period.
    package var ownError: ErrorList.Entry? {
      errors.first { error in
        error.id != nil && error.id == group?.id && error.service == group?.service
      }
    }

    /// The slow routes, and what limits the knowledge of its cause.
    package var details: [String] {
      guard let outage else { return [] }
      let names = Phrase.list(missingLogs, max: 3)
      let gap =
        missingLogs.count == 1 ? "The log of \(names) begins" : "The logs of \(names) begin"
      let untried =
        outage.isRouteUntried ? ["No such \(outage.unit) has succeeded since; try one"] : []
      let cut =
        outage.isCut
        ? ["That log begins during the outage, so the outage may have started earlier"] : []
      let routes = outage.slowWork.prefix(Story.maxRoutes).map { work in
        (work.service == outage.front ? "" : work.service + ": ") + work.comparison("took")
      }
      return routes + cut + untried
        + (missingLogs.isEmpty ? [] : [gap + " only after this outage"])
    }

    /// The deciding words of its line; of a long line, only the exception.
    package func lineText(width: Int) -> String? {
      guard let text = line?.evidence.text else { return nil }
      if let group {
        // The group has the whole of a message that goes on in further lines.
        let isBegun = group.sample.text == text && group.error.message.count > text.count
        if isBegun || group.error.type != nil && text.count > width {
          return DecidingWords.of(group.error, width: width)
        }
      }
      return DecidingWords.of(text, keywords: [], width: width)
    }

    /// Failed work is graver than work that waits; then the size decides.
    package var gravity: (rank: Int, size: Int) {
      let size = outage?.failures.count ?? incident.sighting?.statedFailures ?? 0
      guard kind != .interruption else { return (-1, size) }
      guard
        kind == .present || outage?.countsRequests == true || incident.sighting != nil
          || incident.kind == .down
      else {
        return (0, size)
      }
      return switch incident.kind {
      case .slow: (1, size)
      case .stalled: (2, size)
      case .failed, .down: (3, size)
      }
    }
  }

  /// An edit, a deployment or a start.
  package struct Step: Sendable {
    package let time: Timestamp
    package let text: String
    package let change: RecentChange?

    package init(at time: Timestamp, _ text: String, change: RecentChange? = nil) {
      (self.time, self.text, self.change) = (time, text, change)
    }
  }

  package var events: [Event]
  /// What was done to the stack, in the order of time; empty without a past incident.
  package var steps: [Step] = []
  /// The errors of no incident, and what is left of the others.
  package let background: [ErrorList.Entry]

  /// The events without the interruptions; links and anchors have their positions.
  package var incidents: [Event] { events.filter { event in event.kind != .interruption } }

  package var past: [Event] { events.filter { event in event.kind == .past } }

  package var interruptions: [Event] { events.filter { event in event.kind == .interruption } }

  /// The one sentence that the interruptions share beside incidents; nil without any.
  package var interruptionsNote: String? {
    guard !interruptions.isEmpty else { return nil }
    let failed = interruptions.compactMap(\.outage?.failedRequests).reduce(0, +)
    let count = Phrase.count(interruptions.count, "interruption")
    return "Starting or deploying services also caused \(count)"
      + (failed > 0 ? ", with \(Phrase.count(failed, "failed request"))." : ".")
  }

  /// The events that a chart shades.
  package var periods: [Event] { events.filter { $0.kind != .present || $0.outage != nil } }

  private static let maxRoutes = 3

  package init(events: [Event] = [], background: [ErrorList.Entry] = []) {
    (self.events, self.background) = (events, background)
  }
}
