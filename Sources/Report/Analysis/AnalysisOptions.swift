package import Intake
package import EvidenceFiles
package import Templates

/// The options of one analysis.
package struct AnalysisOptions {
  /// The cause or service that `--explain` names.
  package var explained: String?
  /// The templates of a healthy run, to compare with.
  package var baseline: TemplateBaseline?
  /// How many threads read logs.
  package var threads: Int = LogReading.processors
  /// The line filter; nil for all lines.
  package var selection: LineSelection?
  /// The number of context lines around each quoted line.
  package var linesAround: Int = 0
  package var temporaryFolder: String?
  /// What `-` reads.
  package var input: PipeSource = PipeSource()
  /// Whether an env file that a single bundle lacks is looked for beside it.
  package var looksBesideBundle: Bool = false
  /// Whether a service that has just started counts as starting; a loop that follows it need not.
  package var judgesStarts: Bool = true
  /// Is called from the reading threads after each block of a log.
  package var progress: (@Sendable (ReadingProgress.Step) -> Void)?
  package var isCancelled: @Sendable () -> Bool = { false }

  /// Finds the files of the project to which the piped lines belong; `tail` has the last of them.
  package var projectOfPipe: (@Sendable (EvidenceIntake, _ tail: [UInt8]) -> CollectedStack?)?

  package init() {}
}
