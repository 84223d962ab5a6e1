import Basics
import Diagnosis
import Findings
package import Redaction
import ReportModel

extension BundleReading {
  /// Teaches all that a report has to hide: the recognised secrets, the unknown values of env files,
  /// and for other people the unknown literals.
  ///
  /// A repair needs those values in its edits and commands, so it only calls `learn(into:)`.
  package func learnForReport(into redactor: inout Redactor) {
    learnLiterals(into: &redactor)
    learn(into: &redactor)
    guard var values = EnvironmentValues(intake) else { return }
    let report = outcome.report
    let assessment = report.assessment
    let incidents =
      assessment.incidents + assessment.recovered + assessment.interruptions + report.olderIncidents
    for change in report.changes + incidents.compactMap(\.sighting?.change) {
      values.add(change.lines.map(\.text), of: change.name)
    }
    values.learn(into: &redactor)
    values.learn(proposed: proposedLines(ofFiles: values.covers), into: &redactor)
    for setting in (outcome.composeSettings ?? []) + (outcome.runningSettings ?? []) {
      let name = String(setting.path.split(separator: ".").last ?? "")
      values.learn(setting: name, value: setting.value, into: &redactor)
    }
  }

  /// The lines that some files would have after the report's corrections and remedies.
  private func proposedLines(ofFiles isWanted: (String) -> Bool) -> [String] {
    let report = outcome.report
    let places = report.decisive.flatMap(\.places) + report.assessment.causes.flatMap(\.places)
    var lines = places.filter { place in isWanted(place.file) }.compactMap(\.replacement)
    for remedy in report.assessment.remedies {
      for edit in remedy.edits where isWanted(edit.file) {
        lines.append(edit.replacement ?? edit.new)
      }
      for file in remedy.files where isWanted(file.path) {
        lines += file.after.splitAtLineFeeds().map { line in String(decoding: line, as: UTF8.self) }
      }
    }
    return lines
  }
}
