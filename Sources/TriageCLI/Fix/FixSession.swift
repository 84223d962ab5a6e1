import Analysis
import ComposePatch
import Diagnosis
import Findings
import Live
import Monitoring
import Platform
import Redaction
import Remedies
import ReportModel

#if canImport(FoundationEssentials)
import FoundationEssentials
#else
import Foundation
#endif

/// `fix --apply`: shows the repair, asks, edits, runs the commands and waits for the result.
struct FixSession {
  let source: FixSource
  let commandContext: CommandContext
  let needsConfirmation: Bool
  /// Seconds to wait for the result.
  let timeout: Double
  /// What could not be written while the command ran.
  var output = ""

  private static let pauseSeconds = 2.0

  mutating func apply(_ diagnosis: FixDiagnosis) -> CommandLineProgram.Outcome {
    var redactor = diagnosis.redactor
    do {
      let status = try run(diagnosis)
      return (output, "", status.rawValue)
    } catch {
      return (output, "error: \(redactor.redact(error.reason))\n", error.status.rawValue)
    }
  }

  private mutating func run(_ diagnosis: FixDiagnosis) throws(FixFailure) -> ExitStatus {
    let site = try ProjectSite(diagnosis.containers, commandContext.environment)
    printLine(FixScript(diagnosis).text)
    guard !diagnosis.assessment.remedies.isEmpty else {
      return diagnosis.isBroken ? .found : .nothingFound
    }
    let remedies = applicable(diagnosis)
    guard !remedies.isEmpty else {
      printLine("NOT APPLIED  Nothing was changed.")
      return .found
    }
    var calls: [[String]] = []
    for call in remedies.flatMap(\.steps).flatMap(\.operation.calls) where !calls.contains(call) {
      calls.append(call)
    }
    _ = try files(of: remedies, site)
    guard try isAgreed(remedies, site) else {
      printLine("NOT APPLIED  Nothing was changed.")
      return .found
    }
    // The files are compared again, since the prompt may have waited a long time.
    try edit(try files(of: remedies, site), calls, site)
    var redactor = diagnosis.redactor
    for call in calls {
      let line = redactor.redact("docker compose -p \(site.name) " + Self.shellText(call))
      printLine("running \(line)")
      let result = site.run(call)
      guard result.status != 0 else { continue }
      printLine("NOT REPAIRED  \(redactor.redact(result.lastLine))")
      if remedies.contains(where: { !$0.files.isEmpty }) { printLine(Self.undoHint) }
      return .found
    }
    return wait(for: remedies)
  }

  // MARK: Before the change

  /// The automatic remedies whose edits fit together.
  private mutating func applicable(_ diagnosis: FixDiagnosis) -> [Remedy] {
    var chosen: [Remedy] = []
    for remedy in diagnosis.assessment.remedies {
      if !remedy.isAutomatic {
        printLine("\nnot applied: \(remedy.cause): its steps need your decision")
      } else if Self.merged(chosen + [remedy]) == nil {
        printLine("\nnot applied: \(remedy.cause): another fix edits the same line")
      } else {
        chosen.append(remedy)
      }
    }
    return chosen
  }

  /// One edit of each file for all remedies; nil where two contradict each other.
  private static func merged(_ remedies: [Remedy]) -> [Remedy.EditedFile]? {
    let groups = Dictionary(grouping: remedies.flatMap(\.files), by: \.path)
    let files = groups.sorted { $0.key < $1.key }.compactMap { path, versions in
      LineChange.merge(versions.map(\.after), of: versions[0].before).map {
        Remedy.EditedFile(path: path, before: versions[0].before, after: $0)
      }
    }
    return files.count == groups.count ? files : nil
  }

  private func files(of remedies: [Remedy], _ site: ProjectSite) throws(FixFailure)
    -> [FixJournal.Entry.File]
  {
    var files: [FixJournal.Entry.File] = []
    for file in Self.merged(remedies) ?? [] {
      guard let resolvedPath = site.resolvedPath(of: file.path) else {
        throw FixFailure(reason: "\(file.path) lies outside of \(site.folder)", kind: .notApplied)
      }
      guard FixJournal.contents(resolvedPath) == Data(file.before) else {
        throw FixFailure(
          reason: "\(file.path) has changed since the analysis; nothing was changed, run it again",
          kind: .notApplied)
      }
      files.append(.init(path: resolvedPath, before: Data(file.before), after: Data(file.after)))
    }
    return files
  }

  private func isAgreed(_ remedies: [Remedy], _ site: ProjectSite) throws(FixFailure) -> Bool {
    guard needsConfirmation else { return true }
    guard commandContext.terminal.inputIsTerminal, commandContext.writeOutput != nil else {
      throw FixFailure(reason: "there is no terminal to ask on; use --yes", kind: .usage)
    }
    let causes = remedies.map(\.cause).joined(separator: ", ")
    CommandLineProgram.writeError(SanitizedText.lines("\nApply \(causes) to \(site.name)? [y/N] "))
    return ["y", "yes"].contains(readLine()?.lowercased())
  }

  // MARK: The change

  private mutating func edit(
    _ files: [FixJournal.Entry.File], _ calls: [[String]], _ site: ProjectSite
  ) throws(FixFailure) {
    guard !files.isEmpty else { return }
    let journal = FixJournal(commandContext.environment)
    let entry = FixJournal.Entry(
      project: site.name, folder: site.folder, files: files,
      commands: calls.filter { ["up", "restart"].contains($0.first) }.map {
        Self.shellText(["docker"] + site.compose + $0)
      })
    let copies = try journal.write(entry)
    let check = site.run(["config", "--quiet"])
    guard check.status == 0 else {
      let state = journal.restore(entry, at: copies) ? "were restored" : "are saved in \(copies)"
      throw FixFailure(
        reason: "compose does not accept the project (\(check.lastLine)); the files \(state)",
        kind: .notApplied)
    }
    printLine("\n" + files.map { "edited \($0.path)" }.joined(separator: "\n"))
  }

  // MARK: The result

  private static let undoHint = "logtriage fix --undo restores the files."

  private mutating func wait(for remedies: [Remedy]) -> ExitStatus {
    let start = ContinuousClock.now
    var progress = RepairProgress(since: .systemTime, timeout: timeout)
    let started = Set(remedies.flatMap(\.steps).flatMap(\.operation.calls).joined())
    var summary = "The engine does not answer."
    var outcome: RepairProgress.Outcome?
    printLine("waiting for the result, at most \(Int(timeout)) s")
    while outcome == nil {
      Poller.sleep(seconds: Self.pauseSeconds)
      let seconds = (ContinuousClock.now - start) / .seconds(1)
      let diagnosis = try? source.diagnose()
      if let shown = diagnosis?.shown {
        summary = shown.summary + (shown.causes.first.map { " [\($0.id)]" } ?? "")
      }
      var assessment = diagnosis?.assessment
      // A server that is still starting logs no error, and has not shown that it works.
      if diagnosis?.isBroken == false,
        let name = diagnosis?.notListening.intersection(started).min()
      {
        summary = "\(name) does not listen on its published port yet."
        assessment = nil
      }
      outcome = progress.observe(assessment, after: seconds)
    }
    let hint = remedies.contains { !$0.files.isEmpty } ? "\n" + Self.undoHint : ""
    switch outcome {
    case .repaired:
      printLine("REPAIRED  \(summary)")
      return .nothingFound
    case .notRepaired:
      printLine("NOT REPAIRED  \(summary)\(hint)")
      return .found
    case .notShownYet, nil:
      printLine("NOT SHOWN YET  \(summary)\nTry what failed once more, then run logtriage.\(hint)")
      return .incomplete
    }
  }

  private static func shellText(_ words: [String]) -> String {
    words.map { $0.hasPrefix("-") ? $0 : ShellWord.quoted($0) ?? "''" }.joined(separator: " ")
  }

  private mutating func printLine(_ text: String) {
    let lines = SanitizedText.lines(text.hasSuffix("\n") ? text : text + "\n")
    guard let writeOutput = commandContext.writeOutput else { return output += lines }
    _ = writeOutput(Array(WorkflowCommands.defused(lines).utf8))
  }
}
