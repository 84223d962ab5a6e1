import Basics
import Diagnosis
import Findings
import Remedies
import ReportModel

extension BundleReading {
  private static let maxErrors = 3
  /// Reading a log again must not slow its analysis down.
  private static let maxWholeBytes = 4 << 20

  /// Finds what the log itself advises beside each error for which no rule has a fix.
  mutating func findInstructions() {
    let report = outcome.report
    guard report.assessment.isBroken else { return }
    let reader = PassageReader(reading: self, maxWholeBytes: Self.maxWholeBytes)
    let unadvised = FaultSelection(report).faults.filter { fault in fault.remedy == nil }
    outcome.report.instructions = unadvised.prefix(Self.maxErrors).compactMap { fault in
      guard let quote = fault.quotes.first, quote.evidence.line != nil else { return nil }
      // A notice of deprecation has an instruction too, which is about no failure.
      let logged = (reader.passage(around: quote.evidence)?.message ?? []).filter { line in
        !line.contains("deprecat")
      }
      let lines = logged + [quote.evidence.text] + (quote.group?.error.outer ?? [])
      if let sentence = lines.firstResult(LoggedAdvice.instruction) {
        return LoggedInstruction(beside: quote.evidence, sentence, isLink: false)
      }
      return lines.firstResult(LoggedAdvice.link).map { link in
        LoggedInstruction(beside: quote.evidence, link, isLink: true)
      }
    }
  }
}
