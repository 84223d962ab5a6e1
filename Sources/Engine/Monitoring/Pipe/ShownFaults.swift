import Analysis
import CauseSources
import Diagnosis
import Findings
import Redaction
import Rendering
import ReportModel

/// The faults that a pipe has shown; a reading or an edit that explained one is gone at its end.
struct ShownFaults {
  private struct Entry {
    let roots: [String]
    /// The causes that a reading or a setting showed.
    let causes: [String]
    let time: Timestamp
    let summary: (text: String, change: String?)
    let isOfProject: Bool
    var isOver = false
  }

  private var entries: [Entry] = []
  private var dropped = 0

  private static let maxEntries = 20
  /// The seconds after the last failure of an outage in which it may still be shown.
  private static let maxDelay = 15.0

  /// Takes an answer as it is shown; it replaces what the lines alone said of the same fault.
  mutating func take(_ reading: BundleReading, at time: Timestamp) {
    let assessment = reading.outcome.report.assessment
    guard assessment.isBroken else {
      for index in entries.indices { entries[index].isOver = true }
      return
    }
    // The secrets are hidden now, while the settings still have them.
    var redactor = Redactor(isNumbered: false)
    redactor.keep(reading.outcome.report.meaningfulNames)
    reading.learnForReport(into: &redactor)
    let summary = reading.outcome.report.redacted(by: &redactor).faultSummary
    let isOfProject = !reading.outcome.containers.isEmpty
    var since = time
    while isOfProject, let last = entries.last, !last.isOver, !last.isOfProject {
      since = entries.removeLast().time
    }
    let roots = assessment.incidents.map(\.root)
    let causes = assessment.causes.filter { $0.isMeasured || $0.mismatch != nil }.map(\.id)
    let open = entries.filter { !$0.isOver }
    let isKnown =
      !open.isEmpty && Set(open.flatMap { $0.roots + $0.causes }).isSuperset(of: roots + causes)
      && (summary.change == nil || open.contains { $0.summary.change != nil })
    guard !isKnown else { return }
    entries.append(
      Entry(roots: roots, causes: causes, time: since, summary: summary, isOfProject: isOfProject))
    guard entries.count > Self.maxEntries else { return }
    entries.removeFirst()
    dropped += 1
  }

  /// A sentence for each fault, with only what the last report does not tell itself.
  func notes(beside assessment: Assessment) -> [String] {
    let present = Set(assessment.incidents.map(\.root))
    let past = entries.filter { entry in
      entry.isOver || !assessment.isBroken || !present.isSuperset(of: entry.roots)
    }
    return (dropped > 0 ? ["Not listed: \(Phrase.count(dropped, "earlier answer"))."] : [])
      + past.compactMap { note(on: $0, beside: assessment) }
  }

  private func note(on entry: Entry, beside assessment: Assessment) -> String? {
    let isRecalled = assessment.recovered.contains { incident in
      incident.sighting != nil && entry.roots.contains(incident.root)
        && incident.overlaps(entry.time.adding(seconds: -Int64(Self.maxDelay)), entry.time)
    }
    guard !isRecalled else { return nil }
    let told = assessment.recovered.filter {
      $0.outage?.overlaps(entry.time, nil, within: Self.maxDelay) == true
    }
    let isTold =
      !told.isEmpty && entry.roots.allSatisfy { root in told.contains { $0.root == root } }
      && (entry.summary.change != nil || Set(told.map(\.cause.id)).isSuperset(of: entry.causes))
    let (clock, change) = (Phrase.zonedTime(entry.time), entry.summary.change)
    if isTold { return change.map { "Changed before the fault shown at \(clock): \($0)" } }
    return "Shown at \(clock): \(entry.summary.text)"
      + (change.map { "; changed: " + $0 } ?? "")
  }
}
