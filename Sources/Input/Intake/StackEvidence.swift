package import FileMismatches
package import Basics
package import ComposeFile
package import Docker
package import Findings
package import StackModel

/// All evidence on a stack except its logs, from files or from a running engine.
package struct StackEvidence {
  package var inputs: [InputSummary] = []
  /// Messages on missing, unreadable or damaged input, which may make the report incomplete.
  package var problems: [String] = []
  /// Informational messages that do not affect the result.
  package var notices: [String] = []
  /// The services whose logs are missing, or could not be read.
  package var unreadLogs: Set<String> = []
  package var engine = EngineRecords()
  package var engineInfo: EngineInfo?
  @Indirect package var project: ComposeProject?
  /// The project as it was read, also if no service of it could be.
  @Indirect package var writtenProject: ComposeProject?
  @Indirect package var workspace: Workspace?
  package var site: Site = Site()
  /// What earlier looks at the running stack have kept.
  package var history: StackHistory = StackHistory()
  /// Whether the user has chosen that by its time, so that old incidents are told in full too.
  package var isHistorySelected: Bool = false
  /// What stands in for the project at a site without files.
  @Indirect package var described: DescribedProject?
  /// The build with whose failure an output ends.
  @Indirect package var failedBuild: FailedBuild?
  /// Compose's own output, by file; of a failed build, only the line of its error.
  package var composeOutput: [(path: String, bytes: [UInt8])] = []
  /// Reads files beside the compose file.
  package var readFile: ComposeProject.FileReader = { _ in nil }
  /// Gives up to so many of a log's last bytes; nil for a log that takes too long to read again.
  package var readLog: (_ path: String, _ count: Int) -> [UInt8]? = { _, _ in nil }
  /// The paths of all files of the input.
  package var paths: [String] = []
  /// The engine's current time, for a running stack.
  package var now: Timestamp?
  /// The line selection; nil if all lines are analysed.
  package var selection: SelectionSummary?
  /// Whether a stopped service that blocks no other is no fault: a watch sees people stop stacks.
  package var isStopExpected = false

  package init() {}

  /// A file of the input, or a changed file of a running project that is no evidence otherwise.
  package func editableFile(_ path: String) -> [UInt8]? {
    workspace?.difference?.texts[path].map { Array($0.utf8) } ?? readFile(path)
  }
}
