import Diagnosis
import Findings
import ReportModel

/// Chooses the few errors that a short report lists beside its answer.
struct OtherErrors {
  private let report: TriageReport
  private let faults: [Fault]

  private static let maxCount = 2
  /// The list is ranked, and a bundle may have thousands of errors.
  private static let maxCompared = 100
  /// A warning that came less often is mostly a notice of a start.
  private static let minWarnings = 5

  init(_ report: TriageReport, _ faults: [Fault]) { (self.report, self.faults) = (report, faults) }

  /// Those that still occur and are no part of a shown one.
  var entries: [ErrorList.Entry] {
    let listed = Array(report.errors.entries.prefix(Self.maxCompared))
    let past = report.assessment.recovered.compactMap { incident in incident.outage?.line }
    var known = faults.flatMap(\.errors) + past.compactMap(listed.group)
    var chosen: [ErrorList.Entry] = []
    for entry in listed.filter(stillOccurs) where chosen.count < Self.maxCount {
      guard !known.contains(entry), !entry.isFragment else { continue }
      // A proxy and its server both log each failed request.
      let isRepeated = known.contains { other in
        entry.isPart(of: other)
          || entry.responseStatus == other.responseStatus && entry.identity == other.identity
            && entry.extent.count == other.extent.count
      }
      if !isRepeated, !isTold(entry) { chosen.append(entry) }
      known.append(entry)
    }
    return chosen
  }

  private func stillOccurs(_ entry: ErrorList.Entry) -> Bool {
    guard entry.status != .startup, !entry.isBackground, !entry.isKnownNoise else { return false }
    guard !faults.isEmpty else {
      return !endedWithIncident(entry)
        && (!entry.isWarning || entry.extent.count >= Self.minWarnings)
    }
    guard !entry.isWarning, entry.status == .current || !belongsToPastIncident(entry) else {
      return false
    }
    let shown = faults[0].errors.first
    if let shown, entry.id != nil, entry.service == shown.service {
      return entry.extent.last.record > shown.extent.first.record
        || entry.status == .current && entry.extent.last.time != nil
          && entry.endedDuring(shown)
    }
    guard entry.status != .current else { return true }
    guard let start = shown?.extent.first.time ?? report.assessment.incidents.first?.since,
      let last = entry.extent.last.time
    else { return false }
    return entry.id != nil && entry.extent.count > 1 && last > start
  }

  /// Whether it came last in an incident that is over, or in a log that is gone.
  private func belongsToPastIncident(_ entry: ErrorList.Entry) -> Bool {
    guard let time = entry.extent.last.time else { return false }
    return entry.bursts.isEmpty && !entry.remembered.isEmpty
      || report.assessment.recovered.contains { incident in
        incident.outage?.overlaps(time, time, within: 1) == true
      }
  }

  /// Whether it has not come since the last incident ended, or came last in an interruption.
  private func endedWithIncident(_ entry: ErrorList.Entry) -> Bool {
    let assessment = report.assessment
    guard let time = entry.extent.last.time else { return !assessment.recovered.isEmpty }
    let end = assessment.recovered.compactMap(\.until).max()
    return end.map(time.seconds(since:)) ?? .infinity <= 1
      || assessment.interruptions.contains { $0.outage?.overlaps(time, time, within: 1) == true }
  }

  /// Whether a note or a quote passes it on, or the size of an incident counts these failed responses.
  private func isTold(_ entry: ErrorList.Entry) -> Bool {
    let notes = faults.isEmpty ? report.assessment.services.flatMap(\.notes) : []
    let quotes = faults.flatMap(\.quotes)
    let texts = notes + quotes.map(\.evidence.text) + quotes.compactMap(\.details)
    let isQuoted = texts.map(ErrorIdentity.init(message:)).contains { shown in
      shown.includes(entry.identity) || entry.identity.passesOn(shown)
    }
    if isQuoted { return true }
    guard entry.responseStatus != nil else { return false }
    return faults.contains { fault in
      fault.services.contains(entry.service) && (fault.countedWork != nil || fault.errors.isEmpty)
    }
  }
}
