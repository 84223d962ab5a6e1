import Diagnosis
import Fixing
import Platform
import Redaction
import Rendering
import ReportModel

#if canImport(FoundationEssentials)
import FoundationEssentials
#else
import Foundation
#endif

/// `fix --apply` for a Weaviate cluster: the steps of its script, without a shell.
///
/// Nothing is taken back after a failure: nodes with their old settings would split again.
extension FixSession {
  static let clusterOption = OptionSyntax(
    "--repair-cluster", summary: "with --yes: agree to stop a Weaviate cluster and move its data")

  /// Carries out the repair of a cluster if that comes first; nil leaves the diagnosis to `apply`.
  mutating func repairCluster(_ diagnosis: FixDiagnosis, hasConsent: Bool) throws
    -> CommandLineProgram.Outcome?
  {
    let remedies = diagnosis.assessment.remedies
    let isRefused: Bool = !needsConfirmation && !hasConsent
    guard let index = diagnosis.leadingRemedies.first(where: { remedies[$0].isClusterRepair }),
      !diagnosis.untrusted.contains(remedies[index].cause),
      Self.next(in: diagnosis, after: []).map({ index < $0 && !isRefused }) ?? true
    else { return nil }
    redactor = diagnosis.redactor
    let site = try ProjectSite(diagnosis.containers, commandContext.environment)
    printLine(FixScript(diagnosis).plan(ofRemedy: index))
    _ = try files(of: remedies[index], site)
    let obstacles = diagnosis.obstacles(toRemedy: index).map(\.kind)
    let options: [String] =
      Set(diagnosis.accepted.union(obstacles).map(\.option)).subtracting([""]).sorted()
      + (needsConfirmation ? [] : ["--yes", Self.clusterOption.name])
    let again: String = ([source.commandLine, "--apply"] + options).joined(separator: " ")
    printLine(
      "\nThis repair may stop the cluster and its clients, and move data.\nfix --undo cannot take it back."
    )
    if let obstacle = obstacles.first { printLine(obstacle.decision + ".") }
    guard obstacles.isEmpty, !isRefused, try !needsConfirmation || isClusterAgreed(site) else {
      printLine("NOT APPLIED  Nothing was changed. To go on:\n  \(again)")
      return (output, "", ExitStatus.found.rawValue)
    }
    let status = try runSteps(of: remedies[index], site, again: again)
    return (output, "", status.rawValue)
  }

  private func isClusterAgreed(_ site: ProjectSite) throws -> Bool {
    guard commandContext.terminal.inputIsTerminal, commandContext.writeOutput != nil else {
      throw FixFailure(
        reason: "there is no terminal to ask on; use --yes \(Self.clusterOption.name)", kind: .usage
      )
    }
    CommandLineProgram.writeError(
      SanitizedText.lines("Type yes to repair the cluster of \(site.name): "))
    return readLine()?.lowercased() == "yes"
  }

  private mutating func runSteps(of remedy: Remedy, _ site: ProjectSite, again: String) throws
    -> ExitStatus
  {
    // The commands keep their journal and archives in the project's folder.
    let origin = FileManager.default.currentDirectoryPath
    guard FileManager.default.changeCurrentDirectoryPath(site.folder) else {
      throw FixFailure(reason: "\(site.folder) cannot be entered; nothing was changed")
    }
    defer { _ = FileManager.default.changeCurrentDirectoryPath(origin) }
    Interruption.holdEverySignal()
    let steps = remedy.steps.filter { $0.kind != .optional }
    var lastWord = ""
    for (index, step) in steps.enumerated() {
      let place = "\(index + 1) of \(steps.count)"
      printWrapped(place, redactor.redact(step.task))
      if index == steps.firstIndex(where: \.appliesEdits) ?? 0 {
        try write(files(of: remedy, site))
      }
      var failure: String? = step.kind == .automatic ? run(step.operations, site) : nil
      for call in step.clusterCalls ?? [] where failure == nil {
        let outcome = runCommand(call)
        lastWord = outcome.output
        // A repair that ends with a loss is over, whatever its status.
        if outcome.status != 0, !lastWord.hasPrefix("warning") { failure = outcome.errors }
        if !lastWord.isEmpty, index < steps.count - 1 { printLine(lastWord) }
      }
      guard failure != nil || Interruption.isRequested else { continue }
      printLine(failure ?? "")
      let state = Interruption.isRequested ? "INTERRUPTED" : "NOT REPAIRED"
      printLine("\(state)  The repair stopped at step \(place). To go on:\n  \(again)")
      return Interruption.isRequested ? .incomplete : .found
    }
    let isWhole = !lastWord.hasPrefix("warning")
    printWrapped(isWhole ? "REPAIRED" : "PARTLY REPAIRED", lastWord)
    guard let fresh = try? source.diagnose(isReviewed: false), fresh.isBroken,
      isWhole
    else { return isWhole ? .nothingFound : .found }
    printWrapped("NEXT FAULT", "\(fresh.shown.summary) See \(source.commandLine).")
    return .found
  }

  private func runCommand(_ call: [String]) -> CommandLineProgram.Outcome {
    guard let (command, rest) = CommandRegistry.find(call), command is any RepairCommand.Type else {
      return ExitStatus.usage.error("the step is no command of a repair")
    }
    let limit: [String] = timeout.map { ["--timeout", "\(Int($0))"] } ?? []
    return command.run(arguments: limit + rest, commandContext)
  }

  /// Edits the files without an entry for `--undo`.
  private func write(_ files: [FixJournal.Entry.File]) throws {
    let host = LocalRepairHost(commandContext: commandContext, composeFiles: [], isQuiet: false)
    for file in files { try host.replace(file.path, Array(file.before), by: Array(file.after)) }
  }

  private mutating func printWrapped(_ label: String, _ text: String) {
    let indent = String(repeating: " ", count: label.count + 2)
    let lines = Wrapping.lines(
      text.filter { !$0.isNewline }, width: commandContext.terminal.width - indent.count)
    printLine("\(label)  " + lines.joined(separator: "\n" + indent))
  }
}
