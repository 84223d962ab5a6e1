import Findings
import ReportModel

/// The sentences about an incident that follow the evidence of its cause.
struct IncidentFacts {
  private let incident: Incident
  private let statuses: [String: ServiceStatus]
  /// The service that the headline names.
  private let name: String

  /// The rows of the health table whose time is that of one event, not the start of a period.
  private static let eventRules: Set<ServiceStatus.Basis?> = [.crashed, .startFailed, .notRunning]
  private static let maxFaults = 4
  private static let errorWidth = 140

  init(_ incident: Incident, name: String?, statuses: [String: ServiceStatus]) {
    (self.incident, self.statuses, self.name) = (incident, statuses, name ?? incident.root)
  }

  /// The service to describe: the headline's if it fails by itself, else the root.
  private var subject: String {
    incident.affected.contains(name) && statuses[name]?.state != .blocked ? name : incident.root
  }

  /// What the service does, and since when; nil where that would repeat the evidence.
  ///
  /// - Parameters:
  ///   - isQuoted: Whether a line is quoted above.
  ///   - hasAPIFinding: Whether an API finding is shown above.
  /// - Returns: One sentence.
  func state(isQuoted: Bool, hasAPIFinding: Bool) -> String? {
    guard let status = statuses[subject], status.basis != .causeProven,
      status.faultTitle == nil || !hasAPIFinding && !isQuoted, !(isQuoted && status.why.isAboutLine)
    else { return nil }
    if countedWork?.covers(status) == true { return nil }
    // The reason of a failed start is the engine's message, which the quote has.
    let isQuote = status.basis == .startFailed && isQuoted
    let sentence = isQuote ? "\(subject) cannot be started" : status.sentence
    // An outage has one start, which its size states; an event has only its own time.
    let isEvent = Self.eventRules.contains(status.basis)
    let onset = incident.outage == nil ? status.since ?? incident.since : nil
    guard let time = isEvent ? status.since : onset, status.state != .recovering else {
      return sentence
    }
    let word = isEvent ? "at" : "since"
    return "\(sentence) (\(word) \(Phrase.zonedTime(time)))"
  }

  /// What ``sizes`` counts.
  var countedWork: CountedWork? {
    guard let outage = incident.outage, outage.kind == .failed, outage.countsRequests else {
      return nil
    }
    return CountedWork(service: outage.front, count: outage.failures.count)
  }

  /// How many requests have failed, and since when; each of several faults also names its error.
  var sizes: [String] {
    let faults = incident.byFault
    let sentences = faults.prefix(Self.maxFaults).compactMap { fault -> String? in
      guard let outage = fault.outage else { return nil }
      let since = outage.first.map { time in "Since \(Phrase.zonedTime(time)), " } ?? ""
      let size = since + fault.extent.joined(separator: ". ")
      guard faults.count > 1, let error = outage.line?.evidence.text else { return size }
      return "\(size): \(DecidingWords.of(error, keywords: [], width: Self.errorWidth))"
    }
    guard faults.count > 1 else { return sentences }
    return ["\(incident.root) has \(faults.count) separate faults"] + sentences
  }

  /// The other services of the incident.
  var spread: String? {
    let others = ([incident.root] + incident.affected).filter { $0 != subject && $0 != name }
    guard !others.isEmpty else { return nil }
    if let server = incident.server {
      return
        "\(Phrase.list([incident.root] + incident.affected, max: 5)) fail when they use \(server)"
    }
    let list = Phrase.list(others, max: 5)
    // The nodes of a cluster share one fault, and a service that is to be changed is no victim.
    let isShared = others.contains { statuses[$0].map { $0.state != .blocked } ?? false }
    if isShared || incident.affected.contains(name) { return "Also affected: \(list)" }
    // Without a dependency or an address, only the time links them.
    if others.contains(where: { statuses[$0]?.basis == .guessedLink }) {
      return "Also failing: \(list)"
    }
    if incident.outage?.keepsClientsWaiting == true {
      return "\(list) \(others.count == 1 ? "waits" : "wait") for \(incident.root)"
    }
    return "\(list) \(others.count == 1 ? "fails" : "fail") because of \(incident.root)"
  }
}
