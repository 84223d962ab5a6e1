package import Basics
package import ComposeFile
package import Docker
package import Findings
package import ReportModel
package import StackModel

/// All evidence on a stack except its logs, from files or from a running engine.
package struct StackEvidence {
  package var inputs: [TriageReport.Input] = []
  /// Messages on missing, unreadable or damaged input, which may make the report incomplete.
  package var problems: [String] = []
  /// Informational messages that do not affect the result.
  package var notices: [String] = []
  package var engine = EngineRecords()
  package var engineInfo: EngineInfo?
  @Indirect package var project: ComposeProject?
  /// The project as it was read, also if no service of it could be.
  @Indirect package var writtenProject: ComposeProject?
  @Indirect var workspace: Workspace?
  package var site: Site = Site()
  /// What stands in for the project at a site without files.
  @Indirect package var described: DescribedProject?
  /// The product analyzer, with the API responses that it has read.
  package var product: any ProductAnalyzer
  /// Compose's own output, by file.
  var composeOutput: [(path: String, bytes: [UInt8])] = []
  /// Reads files beside the compose file.
  package var readFile: ComposeProject.FileReader = { _ in nil }
  /// Gives up to so many of a log's last bytes; nil for a log that takes too long to read again.
  var readLog: (_ path: String, _ count: Int) -> [UInt8]? = { _, _ in nil }
  /// The paths of all files of the input.
  var paths: [String] = []
  /// The engine's current time, for a running stack.
  package var now: Timestamp?
  /// The line selection; nil if all lines are analysed.
  package var selection: TriageReport.Selection?
  /// Whether a stopped service that blocks no other is no fault: a watch sees people stop stacks.
  package var isStopExpected = false

  package init(product: any ProductAnalyzer) { self.product = product }
}
