import Fixing
import Analysis
import Basics
import Intake
import Live
import Collecting
import Platform
import Redaction
import ReportModel

/// The argument `target` of a call: a path inside the server's folders, or a name of containers.
struct ToolTarget {
  /// One analysis of the target.
  struct Reading {
    /// With its secrets.
    let bundle: BundleReading
    /// Without secrets.
    let report: TriageReport
    /// What limits the analysis, without secrets.
    let warnings: [String]
    /// The folder that has the input's files; nil for an archive, and outside of the server's folders.
    let folder: String?
    /// It knows the secrets of the settings, and the placeholders of the server's other calls.
    var redactor: Redactor
    /// Nil unless an earlier analysis of these containers saw a fault.
    var repairStatus: RepairStatus?
  }

  /// An absolute path, or the name.
  let operand: String
  private let stack: RunningStack?
  /// Whether the call names no target; a project is then described even without containers.
  private let isDefault: Bool
  private let call: ToolCall

  init(_ word: String?, _ call: ToolCall) throws {
    self.call = call
    let environment = call.commandContext.environment
    let limit = ReadableFolders(environment)
    let folders = limit.paths ?? []
    isDefault = word == nil
    let word = word ?? "."
    var project = folders.first.flatMap {
      FolderProject.isProject($0) ? ProjectChoice(folder: $0) : nil
    }
    if AnalyzeInput.isService(word, of: project, call.commandContext.terminal) {
      project?.service = word
      (operand, stack) = (word, project.map { RunningStack($0, environment) })
      return
    }
    let candidates = word.hasPrefix("/") ? [word] : folders.map { "\($0)/\(word)" }
    if let path = candidates.first(where: { limit.contains($0) && FileSystem.kind(of: $0) != nil })
    {
      operand = ReadableFolders.resolved(path)
      guard [.file, .folder].contains(FileSystem.kind(of: operand)) else {
        throw ToolCall.Failure("`\(word)` is neither a file nor a folder")
      }
      stack = nil
    } else if !word.hasPrefix("-"), AnalyzeInput.mayBeName(word),
      let named = try RunningStack(named: [word], environment)
    {
      (operand, stack) = (word, named)
    } else {
      // The same words whether or not a file outside exists.
      throw ToolCall.Failure(
        "`\(word)` is not a container, a service, a project or a path in \(folders.listed(max: 5))")
    }
  }

  /// Whether the server may read the compose files of the named containers.
  var isInsideFolders: Bool {
    (stack?.composeFolders ?? []).allSatisfy(
      ReadableFolders(call.commandContext.environment).contains)
  }

  /// Analyses the target as `analyze` does; the folder of a project means its containers, if any.
  func read(awaitsStart: Bool = false, _ body: (inout Reading) throws -> ToolAnswer) throws
    -> ToolAnswer
  {
    let terminal = call.commandContext.terminal
    let knowledge = try TriageKnowledge(
      terminal.environment, adding: call.options.all("--patterns"),
      inputs: stack.map { .running($0.composeFolders) } ?? [operand])
    var warnings = knowledge.problems
    if !isInsideFolders {
      warnings.append("the project's files are outside of the server's folders and were not read")
    }
    func answer(_ live: Terminal.Look?, despite failure: DockerProgram.Failure? = nil) throws
      -> ToolAnswer
    {
      var bundle =
        try live?.reading
        ?? knowledge.analyze(
          SavedLogProject.sources([operand], terminal.environment, in: operand.folderPrefix),
          terminal: terminal)
      if let failure { bundle.lead(with: failure) }
      if live != nil { bundle.keepIncidents(terminal.environment) }
      if live != nil, isInsideFolders {
        bundle.reviewRemedies(terminal.environment, isStrict: false)
      }
      let repairStatus = live == nil ? nil : bundle.trackRepair(terminal.environment)
      bundle.withholdRecovery(for: repairStatus)
      bundle.outcome.report.noteFolder()
      var redactor = Redactor(keeping: bundle.outcome.report.meaningfulNames, hidesAddresses: true)
      if let salt = terminal.environment[PlaceholderTable.saltVariable] {
        redactor.pseudonyms.naming =
          PlaceholderTable(folder: call.folder.folderPrefix, salt: salt).name
      }
      bundle.learnForReport(into: &redactor)
      let report = bundle.outcome.report.redacted(by: &redactor)
      let all = warnings + (live?.problems ?? []) + bundle.outcome.problems + bundle.outcome.notices
      let shown = all.map { redactor.redact($0) }
      let folder = (live == nil ? operand : bundle.outcome.report.folder).flatMap {
        FileSystem.kind(of: $0) == .folder && ReadableFolders(terminal.environment).contains($0)
          ? FileSystem.resolved($0) : nil
      }
      var reading = Reading(
        bundle: bundle, report: report, warnings: shown, folder: folder, redactor: redactor)
      reading.repairStatus = repairStatus
      return try body(&reading)
    }
    let project =
      FolderProject.isProject(operand)
      ? RunningStack(.init(folder: operand), terminal.environment) : nil
    guard var running = stack ?? project else { return try answer(nil) }
    (running.allowsExec, running.acceptsUnstarted) = (call.options.has("--exec"), isDefault)
    // An assistant cannot look for itself, so a busy host must not cut the checks short.
    running.checkSeconds = 20
    let live: Terminal.Look
    do {
      live = try terminal.afterStart(isAwaited: awaitsStart) { terminal in
        let collected = try running.collect(analysingBy: Background { knowledge })
        let reading = try knowledge.analyze([.collected(collected)], terminal: terminal)
        return (reading, collected.problems)
      }
    } catch let failure as DockerProgram.Failure where stack == nil {
      let reason = failure.outage?.headline ?? "the engine shows no container of this folder"
      warnings.append("only files were read: \(reason)")
      return try answer(nil, despite: failure)
    }
    return try answer(live)
  }
}
