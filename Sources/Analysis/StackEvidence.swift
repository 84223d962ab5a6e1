package import ComposeFile
package import Docker
package import Findings
package import ReportModel

/// Everything of a stack but its logs: what was read of files, or asked of a running engine.
package struct StackEvidence {
  package var inputs: [TriageReport.Input] = []
  /// Missing, unreadable or damaged input: the answer may be incomplete.
  package var problems: [String] = []
  /// Worth knowing, without harm to the answer.
  package var notices: [String] = []
  package var engine = EngineRecords()
  package var project: ComposeProject?
  /// What the product with an analyzer of its own has said through its API.
  package var product: any ProductAnalyzer
  /// What compose itself printed, by the file it stands in.
  var composeOutput: [(path: String, bytes: [UInt8])] = []
  /// Reads files beside the compose file.
  package var readFile: ComposeProject.FileReader = { _ in nil }
  /// The paths of all files of the input.
  var paths: [String] = []
  /// The engine's time, where it is asked while things happen.
  package var now: Timestamp?
  /// What of the logs was chosen; nil where all of them count.
  package var selection: TriageReport.Selection?
  /// Whether a stopped service that blocks no other is no fault: a watch sees people stop stacks.
  package var isStopExpected = false

  package init(product: any ProductAnalyzer) { self.product = product }
}
