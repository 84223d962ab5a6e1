import Basics
import BuiltInPatterns
import Diagnosis
import Findings
import Health
import ReportModel

/// Gives each incident its title, its period and its line, in the order of time.
///
/// A past incident is named as a present one is: by its cause, or else by its error.
struct StoryChoice {
  private typealias Event = Story.Event

  let report: TriageReport
  let faults: [Fault]

  /// A bundle may have thousands of failing services.
  private static let maxPresent = 12
  private static let abandonedStatus = 499
  private static let headlineErrorWidth = 160
  private static let maxErrorAfterCause = 80
  /// The causes that say no more than the error itself.
  private static let generalCauses: Set<String> = FailureID.all.union(["app/unhandled-error"])
  /// The fields that a server appends to its error, after a comma.
  private static let appendedFields: [String] = BuiltInPatterns.words("failures/visitor-fields")
    .filter { field in field.hasPrefix(", ") }

  private var errors: [ErrorList.Entry] { report.errors.entries }

  var story: Story {
    let assessment = report.assessment
    let past = assessment.recovered.reversed().map(event(ofPast:))
    let present = assessment.incidents.prefix(Self.maxPresent).flatMap(events(ofPresent:))
    let apart = (past + assessment.interruptions.map(Self.interruption) + present).sorted {
      Self.order(of: $0) < Self.order(of: $1)
    }
    var story = IncidentErrors.story(of: apart, dividing: errors)
    let timeline = DeploymentTimeline(report: report)
    let events = timeline.joiningDeployments(story.events)
    let days = Set((events.compactMap(\.first) + events.compactMap(\.last)).map(Phrase.day))
    // The summary of a recovered stack has the day of its outages.
    let showsDays =
      days.count > 1
      || assessment.verdict == .recovered && !past.contains { $0.outage?.countsRequests == true }
    let unnamed = UnnamedLog(in: report)
    var namedLogs: Set<String> = []
    story.events = events.map { event in
      var told = event
      told.size = size(of: event).map(unnamed.named(inFact:))
      told.period = Self.period(of: event, showsDays: showsDays)
      told.missingLogs = Self.missingLogs(of: event).filter { name in
        namedLogs.insert(name).inserted
      }
      let title = Self.title(of: event, since: timeline.occasion(of: event, among: events))
      if event.fault == nil { told.headline = unnamed.named(inFact: title) }
      return told
    }
    story.steps = timeline.steps(around: story)
    return story
  }

  // MARK: Titles

  private func event(ofPast incident: Incident) -> Event {
    let (root, cause) = (incident.root, incident.cause)
    let isRootKnown = incident.outage == nil ? !root.isEmpty : incident.basis != .unknown
    let title =
      cause.isTitle && isRootKnown ? "\(root): \(Prose.continuing(cause.text))" : cause.text
    var event = Event(kind: .past, incident: incident, headline: title)
    quote(
      incident.sighting?.line ?? (incident.outage?.line == nil ? error(during: incident) : nil),
      in: &event)
    guard event.line?.service == root, event.group?.isWarning == false, !event.isLineInHeadline,
      let lead = Self.leadOfError(in: incident),
      let error = event.lineText(width: Self.headlineErrorWidth)
    else { return event }
    // A line that an earlier report has kept may begin with the header of its logger.
    let start = event.group.flatMap { group in
      incident.outage == nil ? error.firstRange(of: group.error.text)?.lowerBound : nil
    }
    event.headline = "\(lead): \(error[(start ?? error.startIndex)...])"
    event.isLineInHeadline = !error.contains("…")
    return event
  }

  /// The words before the error; nil where the cause or the period says more than that error.
  private static func leadOfError(in incident: Incident) -> String? {
    if incident.cause.id == Incident.crashID { return incident.cause.text }
    // A server that its clients name says best itself what is wrong, unless it was being stopped.
    let isNamed =
      incident.basis == .named && incident.outage?.restarted.contains(incident.root) == false
    let isOwnFault = incident.outage == nil || incident.basis == .logged || isNamed
    let isGeneral =
      generalCauses.contains(incident.cause.id)
      || isNamed && incident.cause.id == incident.outage?.id
    guard isGeneral, isOwnFault else { return nil }
    return incident.root + (incident.kind == .down ? " crashed" : " failed")
  }

  /// The answer quotes one error of a root; its other faults are told by their own lines.
  private func events(ofPresent incident: Incident) -> [Event] {
    let fault = faults.first { fault in fault.root == incident.root }
    guard fault != nil || incident.outage != nil else { return [] }
    let (parts, quoted) = (incident.byFault, fault?.quotes.first)
    return parts.map { part in
      var event = Event(kind: .present, incident: part, headline: "\(part.root) is failing")
      let group = (part.outage?.line).flatMap(errors.group)
      if parts.count > 1, group == nil || group != quoted?.group, let outage = part.outage {
        event.headline = "\(part.root) \(part.stateOfRoot(in: outage))"
      } else if let fault {
        (event.headline, event.fault, event.group) = (fault.headline, fault, quoted?.group)
        let line = (quoted?.evidence ?? part.sighting?.line).map { evidence in
          DecisiveLine(
            service: quoted?.group?.service ?? writer(of: evidence, in: part), evidence: evidence)
        }
        event.line = line ?? part.outage?.line
        return event
      }
      quote(part.sighting?.line, in: &event)
      return event
    }
  }

  private static func interruption(_ incident: Incident) -> Event {
    let started = Phrase.list(incident.outage?.restarted ?? [], max: 3)
    let front = incident.outage?.front ?? incident.root
    let server = incident.root == front ? "a service behind \(front)" : incident.root
    let reason = started.isEmpty ? "\(server) was not accepting connections" : "\(started) started"
    let headline = "A short interruption of service while \(reason)"
    return Event(kind: .interruption, incident: incident, headline: headline)
  }

  /// The headline of a past incident with what came just before it, and the error that it lacks.
  private static func title(of event: Event, since occasion: String?) -> String {
    guard event.kind == .past else { return event.headline }
    // The client and the host of one request say nothing about the incident.
    let fields = appendedFields.compactMap { field in event.headline.firstRange(of: field) }
    var title = String(
      event.headline[..<(fields.map(\.lowerBound).min() ?? event.headline.endIndex)])
    let root = event.incident.root
    if let occasion, title.hasPrefix(root + " ") || title.hasPrefix(root + ":") {
      let rest = title.dropFirst(root.count).trimmingPrefix(/\sfailed(?=:)/)
      title = "\(root), since \(occasion)\(rest.first == ":" ? "" : ",")\(rest)"
    }
    guard !event.isLineInHeadline, let error = errorBesideTitle(of: event), !title.contains(error)
    else { return title }
    return "\(title) (\(error))"
  }

  /// The short error that says which user, file or server a title is about.
  private static func errorBesideTitle(of event: Event) -> String? {
    let incident = event.incident
    guard let line = event.line else { return nil }
    let error = (event.ownError ?? event.group)?.error
    let failureClass = incident.outage?.line?.failureClass
    // A proxy that checks its servers says once which one is down, and why.
    if line.service == incident.root, incident.root == incident.outage?.front,
      !incident.cause.isTitle, failureClass?.isAboutPeer == true, event.group?.isWarning == true
    {
      let text = event.lineText(width: headlineErrorWidth)
      return text.map { text in String(text.drop { character in !character.isLetter }) }
    }
    guard incident.cause.isTitle, let error else { return nil }
    if line.service == incident.root, error.type != nil, error.text.count <= maxErrorAfterCause {
      return error.text
    }
    guard line.service == incident.root || failureClass == .wrongCredentials else { return nil }
    let messages = error.message.split(separator: ": ")
    let named = messages.lastIndex { message in message.contains(/\w ["'][^"'\s]+["']/) }
    let text = named.map { start in messages[start...].joined(separator: ": ").trimmingBlanks }
    return text.flatMap { text in text.count <= maxErrorAfterCause ? text : nil }
  }

  // MARK: Sizes

  private func size(of event: Event) -> [String] {
    if event.outage == nil, let stated = event.incident.sighting?.statedSize { return stated }
    if event.kind == .past, event.outage == nil, event.incident.kind == .failed,
      let error = event.ownError, !error.isWarning, WorkSign.job.isIn(error.sample.text)
    {
      let attempts = Phrase.count(error.extent.count, "job attempt")
      return ["\(error.isPartial ? "At least " : "")\(attempts) failed"]
    }
    var whole = event.incident
    whole.outage = event.outage
    var sentences = whole.extent
    if event.kind == .past, let statuses = statuses(of: event) { sentences[0] += " (\(statuses))" }
    return sentences
  }

  /// `61 × 500, 14 × 502`; nil unless the status of each failed request is known.
  private func statuses(of event: Event) -> String? {
    guard let own = event.incident.outage, own.failedRequests != nil, own.measure == .work,
      let row = report.activity.rows.first(where: { row in row.service == own.front })
    else { return nil }
    var counts: [Int: Int] = [:]
    for outage in [own] + event.deployments {
      let within = row.failedResponses.filter { responses in
        (responses.status < 500) == outage.consistsOfRefusals
          && outage.overlaps(responses.requests.first.time, responses.requests.last.time, within: 0)
      }
      if outage.abandoned > 0 { counts[Self.abandonedStatus, default: 0] += outage.abandoned }
      if let status = within.first?.status, within.allSatisfy({ $0.status == status }) {
        counts[status, default: 0] += outage.failures.count - outage.abandoned
      } else {
        for responses in within { counts[responses.status, default: 0] += responses.requests.count }
      }
    }
    guard counts.values.reduce(0, +) == event.outage?.failures.count else { return nil }
    return counts.sorted { ($0.value, $1.key) > ($1.value, $0.key) }
      .map { status, count in "\(Phrase.number(count)) × \(status)" }.joined(separator: ", ")
  }

  // MARK: Lines

  /// Gives an event a line, or else that of its outage, and shortens it in the headline.
  private func quote(_ own: Evidence?, in event: inout Event) {
    let line = own.map { [incident = event.incident] evidence in
      DecisiveLine(service: writer(of: evidence, in: incident), evidence: evidence)
    }
    event.line = line ?? event.outage?.line
    // A report and a pipe may have kept the same error in two logs.
    event.group = event.line.flatMap { line in
      let id = line.evidence.errorKey?.id
      return errors.group(of: line)
        ?? errors.first { entry in entry.service == line.service && id != nil && entry.id == id }
    }
    if let text = event.outage?.line?.evidence.text, event.headline.hasSuffix(": " + text) {
      let error = DecidingWords.of(text, keywords: [], width: Self.headlineErrorWidth)
      event.headline = event.headline.dropLast(text.count) + error
      event.isLineInHeadline = !error.contains("…")
    } else if let text = event.lineText(width: .max) {
      event.isLineInHeadline = event.headline.contains(text)
    }
  }

  /// The service whose log has a line; an earlier report may have kept that of a client or a server.
  private func writer(of line: Evidence, in incident: Incident) -> String {
    let id = line.errorKey?.id
    let ofError = errors.filter { entry in id != nil && entry.id == id }
    let ofLog = ofError.filter { entry in entry.sample.source == line.source }
    let ofOutage = incident.outage?.line.flatMap { own in
      id != nil && own.evidence.errorKey?.id == id ? own.service : nil
    }
    let writers = (ofLog.isEmpty ? ofError : ofLog).map(\.service)
    return writers.contains(incident.root)
      ? incident.root : ofOutage ?? writers.first ?? incident.root
  }

  /// An error that the root of a failure has logged only then.
  private func error(during incident: Incident) -> Evidence? {
    guard [.failed, .down].contains(incident.kind), let start = incident.since,
      let end = incident.until
    else { return nil }
    return errors.first { entry in
      guard entry.service == incident.root, entry.id != nil, !entry.isWarning,
        let first = entry.extent.first.time, let last = entry.extent.last.time
      else { return false }
      return min(first.seconds(since: start), end.seconds(since: last)) >= -1
    }?.sample
  }

  /// The services whose logs begin after a past outage that no error of its root explains.
  private static func missingLogs(of event: Event) -> [String] {
    guard event.kind == .past, let outage = event.outage, event.incident.sighting?.line == nil
    else { return [] }
    let hasOwnLine =
      outage.line?.service == event.incident.root && outage.line?.failureClass?.isAboutPeer != true
    return hasOwnLine ? [] : outage.unlogged
  }

  // MARK: Periods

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
