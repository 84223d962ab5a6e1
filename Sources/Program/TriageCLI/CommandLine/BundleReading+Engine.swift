import Analysis
import Diagnosis
import Findings
import Live
import ReportModel

extension BundleReading {
  /// Makes an engine that cannot be asked the answer, unless the files show a fault by themselves.
  ///
  /// - Returns: Whether the report now says so.
  @discardableResult
  mutating func lead(with failure: DockerProgram.Failure) -> Bool {
    guard let outage = failure.outage, !outcome.report.assessment.isBroken else { return false }
    outcome.report.assessment.doubts.append(.noEngine(outage.headline, advice: outage.advice))
    outcome.report.notes.insert(outage.message, at: 0)
    // What a lone compose file lacks is of no interest before the engine answers.
    outcome.notices = []
    return true
  }
}
