import ReportModel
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
    /// The block of the answer that tells a present incident.
    var fault: Fault?
    /// The error group of its line.
    var group: ErrorList.Entry?
    /// How much work it affected.
    var size: [String] = []
    /// Whether the headline has its whole error.
    var isLineInHeadline = false

    var first: Timestamp? { incident.since }
    var last: Timestamp? { incident.until }
    var outage: Outage? { incident.outage }
    var id: String? { kind == .past ? incident.cause.id : nil }

    fileprivate var extent: [String] {
      outage == nil ? incident.sighting?.statedSize ?? incident.extent : incident.extent
    }

    /// The slow routes, and what limits the knowledge of its cause.
    var details: [String] {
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

    /// The line that shows the cause; an interruption has none.
    var line: DecisiveLine? {
      guard kind != .interruption else { return nil }
      let quoted = fault?.quotes.first?.evidence ?? incident.sighting?.line
      return quoted.map { DecisiveLine(service: group?.service ?? incident.root, evidence: $0) }
        ?? outage?.line
    }

    /// The deciding words of its line; of a long line, only the exception.
    func lineText(width: Int) -> String? {
      guard let text = line?.evidence.text else { return nil }
      if let error = group?.error, error.type != nil, text.count > width {
        return DecidingWords.of(error, width: width)
      }
      return DecidingWords.of(text, keywords: [], width: width)
    }

    /// Reduces the log line in its headline to the error.
    fileprivate mutating func shortenHeadline() {
      guard let text = outage?.line?.evidence.text, headline.hasSuffix(": " + text) else { return }
      let error = DecidingWords.of(text, keywords: [], width: Story.headlineErrorWidth)
      headline = headline.dropLast(text.count) + error
      isLineInHeadline = !error.contains("…")
    }

    /// Failed work is graver than work that waits; then the size decides.
    var gravity: (rank: Int, size: Int) {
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

  let events: [Event]
  /// The events without the interruptions; links and anchors have their positions.
  let incidents: [Event]

  var interruptions: [Event] { events.filter { event in event.kind == .interruption } }

  /// The one sentence that the interruptions share beside incidents; nil without any.
  var interruptionsNote: String? {
    guard !interruptions.isEmpty else { return nil }
    let failed = interruptions.compactMap(\.outage?.failedRequests).reduce(0, +)
    let count = Phrase.count(interruptions.count, "interruption")
    return "Starting or deploying services also caused \(count)"
      + (failed > 0 ? ", with \(Phrase.count(failed, "failed request"))." : ".")
  }

  /// The events that a chart shades.
  var periods: [Event] { events.filter { $0.kind != .present || $0.outage != nil } }

  /// A bundle may have thousands of failing services.
  private static let maxPresent = 12

  private static let maxRoutes = 3
  private static let headlineErrorWidth = 160

  init(_ report: TriageReport) {
    let assessment = report.assessment
    let faults = report.answer.faults
    let past = assessment.recovered.map { incident in
      let (root, cause) = (incident.root, incident.cause)
      let isRootKnown = incident.outage == nil ? !root.isEmpty : incident.basis != .unknown
      let headline =
        cause.isTitle && isRootKnown ? "\(root): \(Prose.continuing(cause.text))" : cause.text
      return Event(kind: .past, incident: incident, headline: headline)
    }
    let interruptions = assessment.interruptions.map { incident in
      let started = Phrase.list(incident.outage?.restarted ?? [], max: 3)
      let front = incident.outage?.front ?? incident.root
      let server = incident.root == front ? "a service behind \(front)" : incident.root
      let reason =
        started.isEmpty ? "\(server) was not accepting connections" : "\(started) started"
      let headline = "A short interruption of service while \(reason)"
      return Event(kind: .interruption, incident: incident, headline: headline)
    }
    let present = assessment.incidents.prefix(Self.maxPresent).flatMap { incident in
      let fault = faults.first { fault in fault.root == incident.root }
      return Self.events(ofPresent: incident, fault, report.errors.entries)
    }
    var events = (past.reversed() + interruptions + present).sorted {
      Self.order(of: $0) < Self.order(of: $1)
    }
    let days = Set((events.compactMap(\.first) + events.compactMap(\.last)).map(Phrase.day))
    // The summary of a recovered stack has the day of its outages.
    let showsDays =
      days.count > 1
      || assessment.verdict == .recovered && !past.contains { $0.outage?.countsRequests == true }
    let unnamed = UnnamedLog(in: report)
    for index in events.indices {
      events[index].size = events[index].extent.map(unnamed.named(inFact:))
      if events[index].fault == nil {
        events[index].headline = unnamed.named(inFact: events[index].headline)
      }
      events[index].period = Self.period(of: events[index], showsDays: showsDays)
      guard events[index].fault == nil else { continue }
      events[index].group = events[index].line.flatMap(report.errors.entries.group)
      events[index].shortenHeadline()
      guard events[index].kind == .past else { continue }
      guard let outage = events[index].outage, events[index].incident.sighting?.line == nil else {
        continue
      }
      let hasOwnLine =
        outage.line?.service == events[index].incident.root
        && outage.line?.failureClass?.isAboutPeer != true
      let named = events[..<index].flatMap(\.missingLogs)
      events[index].missingLogs = hasOwnLine ? [] : outage.unlogged.filter { !named.contains($0) }
    }
    self.events = events
    incidents = events.filter { event in event.kind != .interruption }
  }

  /// The answer quotes one error of a root; its other faults are told by their own lines.
  private static func events(
    ofPresent incident: Incident, _ fault: Fault?, _ errors: [ErrorList.Entry]
  ) -> [Event] {
    guard fault != nil || incident.outage != nil else { return [] }
    let parts = incident.byFault
    let quotedGroup = fault?.quotes.first?.group
    return parts.map { part in
      let group = (part.outage?.line).flatMap(errors.group)
      if parts.count > 1, group == nil || group != quotedGroup, let outage = part.outage {
        let headline = "\(part.root) \(part.stateOfRoot(in: outage))"
        return Event(kind: .present, incident: part, headline: headline, group: group)
      }
      let headline = fault?.headline ?? "\(part.root) is failing"
      return Event(
        kind: .present, incident: part, headline: headline, fault: fault, group: quotedGroup)
    }
  }

  /// A present fault without a period comes last.
  private static func order(of event: Event) -> Int64 {
    event.kind == .present && event.outage == nil ? .max : event.first?.nanoseconds ?? .min
  }

  private static func period(of event: Event, showsDays: Bool) -> String {
    guard let period = Phrase.period(event.first, event.last, showsDay: showsDays) else {
      guard let failures = event.outage?.failures else { return "" }
      return "lines \(failures.first.line) to \(failures.last.line)"
    }
    if event.kind == .past, !event.incident.isPeriodExact {
      return "seen " + period
    }
    return event.kind == .present ? "since " + period : period
  }
}
