import Analysis
import Diagnosis
import Findings
import Redaction
import Rendering
import ReportModel

/// The faults that a pipe has shown; a reading or an edit that explained one is gone at its end.
struct ShownFaults {
  private struct Entry {
    let roots: [String]
    let gist: [String]
    let time: Timestamp
    let text: String
    let isOfProject: Bool
    var isOver = false
  }

  private var entries: [Entry] = []
  private var dropped = 0

  private static let maxEntries = 20

  /// Takes an answer as it is shown; it replaces what the lines alone said of the same fault.
  mutating func take(_ reading: BundleReading, at time: Timestamp) {
    let assessment = reading.outcome.report.assessment
    guard assessment.isBroken else {
      for index in entries.indices { entries[index].isOver = true }
      return
    }
    // The secrets are hidden now, while the settings still have them.
    var redactor = Redactor()
    redactor.naming = { _, kind, _ in "<\(kind.rawValue)>" }
    redactor.keep(reading.outcome.report.meaningfulNames)
    reading.learn(into: &redactor)
    let text = reading.outcome.report.redacted(by: &redactor).faultSummary
    let isOfProject = !reading.outcome.containers.isEmpty
    var since = time
    while isOfProject, let last = entries.last, !last.isOver, !last.isOfProject {
      since = entries.removeLast().time
    }
    let gist = reading.outcome.gist
    guard !entries.contains(where: { !$0.isOver && $0.gist == gist }) else { return }
    let roots = assessment.incidents.map(\.root)
    entries.append(
      Entry(roots: roots, gist: gist, time: since, text: text, isOfProject: isOfProject))
    guard entries.count > Self.maxEntries else { return }
    entries.removeFirst()
    dropped += 1
  }

  /// A sentence for each fault, apart from those that the last report has as present ones.
  func notes(beside assessment: Assessment) -> [String] {
    let present = Set(assessment.incidents.map(\.root))
    let past = entries.filter { entry in
      entry.isOver || !assessment.isBroken || !present.isSuperset(of: entry.roots)
    }
    return (dropped > 0 ? ["Not listed: \(Phrase.count(dropped, "earlier answer"))."] : [])
      + past.map { "Shown at \(WatchPage.clock($0.time)) UTC: \($0.text)" }
  }
}
