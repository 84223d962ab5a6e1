import Basics
import Diagnosis
import Findings
import ReportModel

/// What a report has observed or proven, as the first lines of a briefing.
struct BriefingSummary {
  /// The verdict, the disclosures and every danger; they are never cut.
  let essential: [String]
  private var details: [String] = []

  private static let maxFaults = 3
  private static let maxErrors = 5
  private static let maxWidth = 300

  init(_ report: TriageReport, notes: [String]) {
    let answer = report.answer
    let faults = answer.faults.prefix(Self.maxFaults)
    let headlines = faults.map { fault in Self.headline(of: fault, in: report) }
    let dangers = report.assessment.remedies.compactMap(\.danger).filter { text in !text.isEmpty }
    let verdict = Wrapping.cut(
      "\(answer.verdictWord)  \(headlines.first ?? answer.headline)", width: Self.maxWidth)
    essential =
      [verdict] + report.disclosures.map { text in "note: " + SanitizedText.line(text) }
      + dangers.distinct().map { text in "danger: " + SanitizedText.line(text) }
    for (index, fault) in faults.enumerated() {
      if index > 0 { details.append("also: " + headlines[index]) }
      details += Self.observations(of: fault)
    }
    let caveats = answer.caveats.filter { caveat in !report.disclosures.contains(caveat) }
    details += (notes + caveats).distinct().map { note in "note: " + note }
    let log = UnnamedLog(in: report)
    details += report.errors.entries.prefix(Self.maxErrors).map { entry in
      let work = entry.work.isEmpty ? "" : " (\(entry.work.listed(max: 2)))"
      let count = (entry.isPartial ? "at least " : "") + entry.extent.count.counting("time")
      return "\(log.label(of: entry.service)) logged \(count)\(work): \(entry.error.text)"
    }
  }

  /// The first of the other lines that fit into some bytes.
  func details(within budget: Int) -> [String] {
    var size = 0
    return details.map { line in Wrapping.cut(SanitizedText.line(line), width: Self.maxWidth) }
      .prefix { line in
        size += line.utf8.count + 1
        return size <= budget
      }
  }

  /// The service's state stands in for a cause that is not confirmed.
  private static func headline(of fault: Fault, in report: TriageReport) -> String {
    guard let cause = fault.cause, cause.confidence != .confirmed,
      let status = report.assessment.services.first(where: { status in status.name == fault.root })
    else { return fault.headline }
    let state =
      status.faultTitle == nil ? status.sentence : "\(status.name) is \(status.state.rawValue)"
    return UnnamedLog(in: report).named(in: state)
  }

  private static func observations(of fault: Fault) -> [String] {
    var lines = fault.quotes.map { quote in "\(quote.citation): \(quote.text(width: 240))" }
    if fault.cause?.confidence ?? .confirmed == .confirmed { lines += fault.facts }
    lines += fault.effects.map(\.text).filter { text in !text.isEmpty }
    for change in fault.changes.prefix(2) {
      // Of an env file, only the excerpt knows which values may be shown.
      let setsVariables = change.lines.contains { line in
        line.text.assignment?.name.allSatisfy { character in character.isAlphanumeric(or: "_") }
          == true
      }
      let rows = setsVariables || change.name.contains("env") ? [] : change.rows
      lines += ["changed: " + change.sentence] + rows.map { row in "  " + row.text }
    }
    return lines
  }
}
