import Basics
import Diagnosis
import Findings
import ReportModel

/// Chooses the options with which `view` prints the lines behind an answer.
enum ViewOptions {
  /// The seconds before and after a period that the command covers.
  private static let context: Int64 = 30

  /// The options for the present fault, the largest past one, or the errors; nil without any.
  static func of(_ report: TriageReport, quoting quote: Fault.Quote?) -> [String]? {
    let assessment = report.assessment
    // `view` reads the logs of containers, and a remembered build is none of them.
    guard quote?.evidence.source != Evidence.rememberedBuild else { return nil }
    // The lines of an incident that only the history shows are gone.
    let logged = assessment.recovered.filter { $0.sighting == nil || $0.outage != nil }
    let largest = logged.max {
      $0.outage?.failures.count ?? 0 < $1.outage?.failures.count ?? 0
    }
    let (incident, past) = (assessment.incidents.first, assessment.isBroken ? nil : largest)
    let (line, group) = (quote?.evidence ?? past?.outage?.line?.evidence, quote?.group)
    let hasOutage = (incident?.outage ?? past?.outage) != nil
    if !hasOutage, let group, let id = group.id, group.extent.count > 1, !group.isFromCompose {
      let service = assessment.services.count > 1 ? ["--service", group.service] : []
      let words = ownWords(of: group, among: report.errors.entries)
      return service + (words.map { ["--grep", $0] } ?? ["--where", "errorGroup=\(id)"]) + [
        "--context", "3",
      ]
    }
    if let start = incident?.since ?? past?.since, line?.line == nil || line?.time != nil {
      let times = [line?.time, group?.extent.first.time, incident?.outage?.first, past?.until]
        .compactMap { $0 }
      let since = ["--since", word(times.reduce(start, min).adding(seconds: -context))]
      return incident != nil
        ? since : since + ["--until", word(times.reduce(start, max).adding(seconds: context))]
    }
    if !hasOutage, let line, line.line != nil, let words = plainWords(of: line.text) {
      return ["--grep", words, "--context", "5"]
    }
    let hasErrors = report.answer.otherErrors.contains { !$0.isWarning && $0.remembered.isEmpty }
    return assessment.isBroken || past != nil || hasErrors ? ["--errors"] : nil
  }

  private static func word(_ time: Timestamp) -> String {
    time.description.prefix(19) + "Z"
  }

  /// Words that all records of a group have, and no other error of its service.
  private static func ownWords(of group: ErrorList.Entry, among all: [ErrorList.Entry]) -> String? {
    let siblings = all.filter { entry in entry.service == group.service && entry != group }
    let texts: [String] = siblings.flatMap { entry in [entry.error.text] + entry.error.outer }
    let others: String = texts.joined(separator: "\n").lowercased()
    // A colon may join a message and a field that stand apart in the record.
    let tokens: [Substring] = group.error.text.replacing(": ", with: " : ").split(separator: " ")
    func isValue(_ token: Substring) -> Bool {
      !token.allSatisfy { character in character.isLetter || character == "_" }
    }
    for run in tokens.prefix(16).split(whereSeparator: isValue) {
      let words: String = run.prefix(5).joined(separator: " ")
      let beginsWithType: Bool = group.error.type.map(words.hasPrefix) ?? false
      guard words.count > 12 || beginsWithType else { continue }
      if group.sample.text.contains(words), !others.contains(words.lowercased()) { return words }
    }
    return nil
  }

  /// The start of the longest run of letters and blanks, which no redaction or escape has changed.
  private static func plainWords(of line: String) -> String? {
    let runs = line.split { !$0.isLetter && $0 != " " }.map(\.trimmingBlanks)
    guard let longest = runs.max(by: { left, right in left.count < right.count }) else {
      return nil
    }
    let start = longest.prefix(40)
    let endOfWord = start.count < longest.count ? start.lastIndex(of: " ") : nil
    return start[..<(endOfWord ?? start.endIndex)].trimmingBlanks
  }
}
