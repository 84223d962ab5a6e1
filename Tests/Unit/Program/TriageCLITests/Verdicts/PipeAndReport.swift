import Analysis
import Diagnosis
import Findings
import Intake
import ReportModel
import TestSupport
import Testing
import WeaviateTriage

@testable import Monitoring
@testable import TriageCLI

/// Compares the verdict of a followed pipe with that of a report on the same lines.
enum PipeAndReport {
  static func expectAgreement(on log: String, every step: Int) throws {
    let knowledge = try TriageKnowledge([:], adding: [])
    let lines = log.split(separator: "\n").map { line in line + "\n" }
    let folder = try TemporaryFolder()
    for count in stride(from: 60, through: lines.count, by: step) {
      var piped = LiveLogs(knowledge.index)
      piped.readsAsAnalysis = true
      for chunk in lines.prefix(count) + [""] {
        Array(chunk.utf8).withUnsafeBytes { bytes in piped.takeCombined(bytes) }
      }
      var evidence = StackEvidence()
      piped.describe(in: &evidence)
      let live = TriageConclusion(knowledge).outcome(
        of: evidence, piped.pass, product: WeaviateAnalyzer())
      try folder.write("saved.log", lines.prefix(count).joined())
      let saved = AnalyzeCommand.run(arguments: [folder.path + "/saved.log"])
      let verdict = live.report.assessment.verdict.rawValue.uppercased()
      #expect(saved.output.hasPrefix(verdict), "after \(count) lines")
    }
  }
}
