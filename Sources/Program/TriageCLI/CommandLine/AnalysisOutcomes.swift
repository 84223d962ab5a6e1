import Analysis
import Diagnosis
import EvidenceFiles
import Intake
import ReportModel
import Templates
import WeaviateTriage

extension TriageKnowledge {
  /// Analyses some sources, with a line of progress where standard error is a terminal.
  ///
  /// With `yieldsToAnswers`, the line ends once standard input is followed.
  func analyze(
    _ sources: [EvidenceSource], _ options: AnalysisOptions = AnalysisOptions(), terminal: Terminal,
    yieldsToAnswers: Bool = false
  ) throws(AnalysisError) -> BundleReading {
    var options = options
    options.temporaryFolder = terminal.environment["TMPDIR"]
    let line = ProgressLine(columns: terminal.width, show: CommandLineProgram.writeError)
    defer { line.finish() }
    if terminal.errorsAreTerminal, terminal.environment["TERM"] != "dumb" {
      options.progress = { [input = options.input] in
        if !yieldsToAnswers || !input.pace.isFollowed { line.update($0) }
      }
    }
    return try analyze(sources, options, product: WeaviateAnalyzer())
  }
}

extension [String] {
  /// The messages as lines for standard error.
  var warningLines: String { map { "warning: \($0)\n" }.joined() }
}

extension AnalysisError {
  var status: ExitStatus {
    if case .invalidSelection = self { .usage } else { .incomplete }
  }

  var outcome: CommandLineProgram.Outcome {
    ("", messages.map { "error: \($0)\n" }.joined(), status.rawValue)
  }
}

extension BundleReading {
  var status: ExitStatus {
    guard outcome.problems.isEmpty else { return .incomplete }
    return outcome.report.assessment.isBroken ? .found : .nothingFound
  }
}

extension MinedLogs {
  /// The error where no record was read: an empty list would look like a result.
  var noRecordsOutcome: CommandLineProgram.Outcome? {
    if let selectionError { return selectionError.outcome }
    guard lines.messages.miner.messages == 0 else { return nil }
    return AnalysisError.noEvidence(problems.isEmpty ? ["no record in it"] : problems).outcome
  }

  var status: ExitStatus { problems.isEmpty ? .nothingFound : .incomplete }
}
