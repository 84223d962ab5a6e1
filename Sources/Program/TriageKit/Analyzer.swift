import Analysis
import Basics
import Collecting
import Essentials
import Intake
import Platform
import Rendering
import ReportModel
import Rules
import Synchronization
import WeaviateTriage

/// Analyses logs, compose files and bundles, as `logtriage analyze` does.
///
/// One analyzer loads the patterns once and serves any number of analyses, also at the same time.
public struct Analyzer: Sendable {
  /// The options of one analysis.
  public struct Options: Sendable {
    /// Whether passwords, keys and tokens are replaced by placeholders.
    public var redacts: Bool = true
    /// Whether public IP addresses are replaced, too.
    public var redactsAddresses: Bool = true
    /// Findings and causes to accept, each as `ID` or `ID@SERVICE`.
    public var ignored: [String] = []
    /// Whether to add the rules of a `.logtriage` folder, as the command line does.
    ///
    /// The folder is looked for in or beside the inputs, else in the current folder. It comes with
    /// the input, so the commands in its fixes are not trusted: show them, and do not run them.
    public var usesProjectRules: Bool = false
    /// The folder of a compose project, whose files are read too if the logs lie in it and fit its services.
    public var projectFolder: String?
    /// Whether the HTML holds the log lines around each outage, for which the logs are read twice.
    public var includesLogLines: Bool = false
    /// Whether Markdown and HTML quote the project's files that the error leads to.
    public var includesExcerpts: Bool = false

    /// The default options.
    public init() {}
  }

  /// How far the reading of logs is.
  public struct Progress: Sendable {
    /// The bytes of all logs that were read so far.
    public let bytesRead: Int
    /// The sum of the log files' sizes; compressed files unpack to more.
    public let totalBytes: Int
  }

  /// A class, so that the size of an analyzer does not depend on internal types.
  ///
  /// An incremental build does not compile a client again when those change.
  private final class Patterns: Sendable {
    let sources: PatternSources
    let knowledge: TriageKnowledge

    init(_ sources: PatternSources) {
      (self.sources, knowledge) = (sources, TriageKnowledge(sources))
    }
  }

  private let patterns: Patterns

  /// Loads the built-in patterns and those of some folders; later folders override earlier ones.
  public init(patterns folders: [String] = []) throws(TriageError) {
    if let missing = folders.first(where: { PatternFolder.isFolder($0) == nil }) {
      throw .patternsNotFound("no folder of patterns at \(missing)")
    }
    do {
      patterns = Patterns(try PatternSources(named: nil, adding: folders))
    } catch {
      throw .patternsNotFound(error.reason)
    }
  }

  /// Analyses the files, folders and archives at some paths as the evidence of one stack.
  ///
  /// The work runs on a thread of its own, and ends early when the task is cancelled. It contacts
  /// neither an engine nor a server.
  ///
  /// - Parameters:
  ///   - paths: Logs, compose files, saved `docker inspect` output, or folders and bundles of them.
  ///   - options: Redaction, what to ignore, and what to read of a project.
  ///   - progress: Is called from several threads while logs are read.
  /// - Returns: The report. Inputs that are damaged in part are named in its `problems`.
  /// - Throws: ``TriageError/noEvidence(_:)`` or ``TriageError/cancelled``.
  public func analyze(
    _ paths: [String], options: Options = Options(), progress: (@Sendable (Progress) -> Void)? = nil
  ) async throws(TriageError) -> Report {
    let cancellation = Cancellation()
    let result: Result<Report, TriageError> = await withTaskCancellationHandler {
      await withCheckedContinuation { continuation in
        Threads.detach {
          continuation.resume(returning: report(on: paths, options, progress, cancellation))
        }
      }
    } onCancel: {
      cancellation.isRequested.store(true, ordering: .relaxed)
    }
    return try result.get()
  }

  private func report(
    on paths: [String], _ options: Options, _ progress: (@Sendable (Progress) -> Void)?,
    _ cancellation: Cancellation
  ) -> Result<Report, TriageError> {
    var sources = patterns.sources
    if options.usesProjectRules { RuleLocations.saved(paths).add(to: &sources) }
    let hasFolders = !sources.ofProject.isEmpty || !sources.ofSender.isEmpty
    var knowledge = hasFolders ? TriageKnowledge(sources) : patterns.knowledge
    knowledge.ignored = options.ignored
    var analysis = AnalysisOptions()
    analysis.temporaryFolder = ProcessInfo.processInfo.environment["TMPDIR"]
    analysis.isCancelled = { cancellation.isRequested.load(ordering: .relaxed) }
    analysis.progress = { progress?(Progress(bytesRead: $0.read, totalBytes: $0.total)) }
    do {
      let inputs = options.projectFolder.map { folder in
        SavedLogProject.sources(paths, [ReadableFolders.variable: folder], in: folder)
      }
      let reading = try knowledge.analyze(
        inputs ?? paths.map(EvidenceSource.path), analysis, product: WeaviateAnalyzer())
      var redaction = OutputRedaction(
        isOn: options.redacts, hidesAddresses: options.redactsAddresses)
      redaction.learn(from: reading)
      let report = redaction.redacted(reading.outcome.report)
      let outages = HTMLRenderer.outages(of: report)
      let hasExcerpts = options.includesExcerpts && report.hasErrors
      return .success(
        Report(
          report,
          lines: options.includesLogLines ? redaction.addingLines(to: outages, from: reading) : nil,
          briefing: hasExcerpts ? redaction.redacted(reading.briefing()) : nil,
          problems: redaction.redacted(lines: reading.outcome.problems),
          warnings: redaction.redacted(lines: knowledge.problems + reading.outcome.notices)))
    } catch .cancelled {
      return .failure(.cancelled)
    } catch {
      return .failure(.noEvidence(error.messages))
    }
  }
}

/// A task's cancellation, for threads that are no part of the task.
private final class Cancellation: Sendable {
  let isRequested = Atomic(false)
}
