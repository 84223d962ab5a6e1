import StackModel
import Analysis
import Basics
import Diagnosis
import Findings
import Live
import Fixing
import Platform
import Redaction
import Remedies
import ReportModel

#if canImport(FoundationEssentials)
import FoundationEssentials
#else
import Foundation
#endif

/// `fix --apply`: shows the repair of one cause, asks, edits, runs the operations and waits for the
/// result.
///
/// A fault that is then still there, or new, is offered next.
struct FixSession {
  let source: FixSource
  let commandContext: CommandContext
  let needsConfirmation: Bool
  /// Seconds to wait for the result; nil waits longer while a service is starting.
  let timeout: Double?
  /// Answers the question for each remedy in place of the terminal.
  var agreement: ((Remedy) -> Bool)?
  /// What could not be written while the command ran.
  var output = ""
  /// The changes so far, each as a phrase.
  var done: [String] = []
  /// The copies of the files that were edited, the newest last.
  var journalled: [(entry: FixJournal.Entry, path: String)] = []
  var redactor = Redactor()
  /// Marks the copies of one command, so that `--undo` restores them together.
  let id: String = UUID().uuidString

  private static let maxRepairs = 8

  mutating func apply(_ diagnosis: FixDiagnosis) -> CommandLineProgram.Outcome {
    do {
      let status = try run(diagnosis)
      return (output, "", status.rawValue)
    } catch {
      printUndoHint()
      return (output, "error: \(redactor.redact(error.reason))\n", error.status.rawValue)
    }
  }

  private mutating func run(_ first: FixDiagnosis) throws(FixFailure) -> ExitStatus {
    var diagnosis = first
    var tried: [RepairedCause] = []
    while true {
      redactor = diagnosis.redactor
      let site = try ProjectSite(diagnosis.containers, commandContext.environment)
      guard let index = Self.next(in: diagnosis, after: tried) else {
        printLine(FixScript(diagnosis).outline)
        return refuse(diagnosis)
      }
      let remedy = diagnosis.assessment.remedies[index]
      printLine(FixScript(diagnosis).plan(ofRemedy: index))
      _ = try files(of: remedy, site)
      guard try isAgreed(remedy, site) else {
        printLine("NOT APPLIED  Nothing \(done.isEmpty ? "" : "more ")was changed.")
        printUndoHint()
        return .found
      }
      if needsConfirmation { try requireSameObstacles(diagnosis, index, site) }
      // From here on Ctrl-C ends the command between two steps, with a word on what was done.
      Interruption.hold()
      guard !Interruption.isRequested else { return interrupted() }
      if !remedy.trials.isEmpty { return try takeBack(remedy: index, of: diagnosis, site) }
      // The files are compared again, since the prompt may have waited a long time.
      try edit(try files(of: remedy, site), remedy, site)
      let cause = RepairedCause(
        id: remedy.cause, incident: diagnosis.cause(ofRemedy: index)?.incident,
        repairedServices: remedy.operations.map(\.service.service))
      tried.append(cause)
      let failure = run(remedy.operations, site)
      guard !Interruption.isRequested else { return interrupted(failure == nil ? nil : remedy) }
      let result = failure == nil ? wait(for: remedy, cause, after: diagnosis) : nil
      guard !Interruption.isRequested else { return interrupted() }
      if let result, result.outcome == .repaired {
        printLine("REPAIRED  \(result.summary)")
        return .nothingFound
      }
      let fresh = try? source.diagnose(isReviewed: true)
      if result?.outcome == .otherFault, let fresh, tried.count < Self.maxRepairs,
        Self.next(in: fresh, after: tried) != nil
      {
        printLine("\nNEXT FAULT  \(remedy.cause) is repaired, and the stack has another fault.\n")
        diagnosis = fresh
        continue
      }
      if let result, result.outcome == .notShownYet {
        printLine(
          "NOT SHOWN YET  \(result.summary)\n"
            + "The change is made, but nothing shows yet whether it works.\n"
            + "Try what failed once more, then run logtriage.")
        printUndoHint()
        return .incomplete
      }
      printLine("NOT REPAIRED  \(failure ?? result?.summary ?? "")")
      let started = remedy.operations.filter(\.starts).map(\.service.service)
      let stopped = diagnosis.running.intersection(started).subtracting(fresh?.running ?? [])
      if fresh != nil, !stopped.isEmpty {
        goBack(from: remedy, stopped: stopped.sorted(), site)
      } else if let next = fresh?.shown.remedies.first, next.cause != remedy.cause {
        printLine("Next: \(next.title). \(source.commandLine) prints the steps.")
      }
      printUndoHint()
      return .found
    }
  }

  // MARK: Before the change

  /// The remedy to apply: the first automatic one of an incident that has not been tried.
  static func next(in diagnosis: FixDiagnosis, after tried: [RepairedCause]) -> Int? {
    // The other incidents may follow from a change, so that is taken back first.
    let leading = diagnosis.leadingRemedies
    return (leading.filter { !diagnosis.assessment.remedies[$0].trials.isEmpty } + leading).first {
      index in
      diagnosis.canApply(remedy: index)
        && !tried.contains { diagnosis.cause(ofRemedy: index).map($0.matches) ?? true }
    }
  }

  /// Says for each remedy what keeps it from being applied, and how to go on.
  private mutating func refuse(_ diagnosis: FixDiagnosis) -> ExitStatus {
    guard !diagnosis.assessment.remedies.isEmpty else {
      return diagnosis.isBroken ? .found : .nothingFound
    }
    for index in diagnosis.leadingRemedies {
      let remedy = diagnosis.shown.remedies[index]
      printLine("\nnot applied: \(remedy.cause)")
      if remedy.isApplicable {
        let lines = diagnosis.wayOn(toRemedy: index, by: source.commandLine + " --apply")
        for line in lines { printLine("  " + line) }
      } else {
        let step = remedy.steps.firstIndex { $0.kind == .manual }.map { $0 + 1 }
        printLine(
          step.map { "  Step \($0) is yours to decide or to run; follow the steps above." }
            ?? "  Read the steps above, and run them yourself if you agree.")
        printLine("  To get them as a script: \(source.commandLine)")
      }
    }
    printLine("NOT APPLIED  Nothing was changed.")
    return .found
  }

  func files(of remedy: Remedy, _ site: ProjectSite) throws(FixFailure)
    -> [FixJournal.Entry.File]
  {
    var files: [FixJournal.Entry.File] = []
    for file in remedy.files {
      guard let resolvedPath = site.resolvedPath(of: file.path) else {
        throw FixFailure(
          reason: "\(file.path) lies outside of \(site.folder); make the edit by hand",
          kind: .notApplied)
      }
      guard FixJournal.contents(resolvedPath) == Data(file.before) else {
        throw FixFailure(
          reason: "\(file.path) has changed since the analysis; it was not edited, run it again",
          kind: .notApplied)
      }
      files.append(.init(path: resolvedPath, before: Data(file.before), after: Data(file.after)))
    }
    return files
  }

  func isAgreed(_ remedy: Remedy, _ site: ProjectSite) throws(FixFailure) -> Bool {
    guard needsConfirmation else { return true }
    if let agreement { return agreement(remedy) }
    guard commandContext.terminal.inputIsTerminal, commandContext.writeOutput != nil else {
      throw FixFailure(reason: "there is no terminal to ask on; use --yes", kind: .usage)
    }
    CommandLineProgram.writeError(
      SanitizedText.lines("\nApply \(remedy.cause) to \(site.name)? [y/N] "))
    return ["y", "yes"].contains(readLine()?.lowercased())
  }

  /// Fails if files were edited, or data was written, while the question waited.
  private func requireSameObstacles(_ diagnosis: FixDiagnosis, _ index: Int, _ site: ProjectSite)
    throws(FixFailure)
  {
    let now = RepairReview(site, isStrict: true).reviewed([diagnosis.assessment.remedies[index]])
    if let new = now.flatMap(\.obstacles).first(where: { !diagnosis.accepted.contains($0.kind) }) {
      throw FixFailure(reason: "\(new.warning) The repair was not begun.", kind: .notApplied)
    }
  }

  // MARK: Output

  mutating func printUndoHint() {
    guard let project = journalled.last?.entry.project else { return }
    printLine("logtriage fix --undo \(ShellWord.quoted(project) ?? ".") restores the files.")
  }

  /// Says what was done before Ctrl-C, and which commands finish a remedy that was begun.
  mutating func interrupted(_ begun: Remedy? = nil) -> ExitStatus {
    printLine("\nINTERRUPTED  " + (done.isEmpty ? "Nothing was changed." : "This was done:"))
    for change in done { printLine("  " + change) }
    if let command = begun.flatMap({ ContainerOperation.command(of: $0.operations) }) {
      printLine("To finish the repair, in the project's folder:")
      for line in command.split(separator: "\n") { printLine("  " + redactor.redact(String(line))) }
    }
    printUndoHint()
    return .incomplete
  }

  mutating func printLine(_ text: String) {
    let lines = SanitizedText.lines(text.hasSuffix("\n") ? text : text + "\n")
    guard let writeOutput = commandContext.writeOutput else { return output += lines }
    _ = writeOutput(Array(WorkflowCommands.defused(lines).utf8))
  }
}
