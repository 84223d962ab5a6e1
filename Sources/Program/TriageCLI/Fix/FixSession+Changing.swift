import StackModel
import Collecting
import Diagnosis
import Findings
import Live
import Fixing
import Platform
import Redaction
import Remedies

/// The part of `fix --apply` that changes files and containers, and waits for the result.
extension FixSession {
  private static let pauseSeconds = 2.0
  /// The longest time without a line of progress.
  private static let silentSeconds = 10.0

  mutating func edit(_ files: [FixJournal.Entry.File], _ remedy: Remedy, _ site: ProjectSite)
    throws(FixFailure)
  {
    guard !files.isEmpty else { return }
    let journal = FixJournal(commandContext.environment)
    let calls = ContainerOperation.calls(of: Self.activating(remedy), isAbsolute: true) ?? []
    var entry = FixJournal.Entry(
      project: site.name, folder: site.folder, files: files,
      commands: calls.compactMap { ShellWord.line(["docker"] + $0) })
    entry.session = id
    entry.changesImage = remedy.changes.contains { $0.path == "image" }
    let copies = try journal.write(entry)
    if let refusal = site.refusal(of: remedy.operations) {
      let state = journal.restore(entry, at: copies) ? "were restored" : "are saved in \(copies)"
      throw FixFailure(
        reason: "compose does not accept the project (\(refusal)); the files \(state)",
        kind: .notApplied)
    }
    journalled.append((entry, copies))
    done += files.map { "edited \($0.path)" }
    printLine("\n" + done.suffix(files.count).joined(separator: "\n"))
  }

  /// The operations that bring the files into effect, whichever text they have.
  private static func activating(_ remedy: Remedy) -> [ContainerOperation] {
    remedy.operations.filter { $0.recreates || $0.action == .restart }
  }

  /// Runs operations until one fails or Ctrl-C comes, and returns the message of a failure.
  mutating func run(_ operations: [ContainerOperation], _ site: ProjectSite) -> String? {
    // Copies come first, so that nothing is recreated if one fails.
    for copy in operations where copy.keepsCopy {
      guard let failure = save(copy, site) else { continue }
      guard source.accepted.contains(.unsavedData) else {
        return failure + "; no container was changed"
      }
      printLine(failure)
    }
    let operations = operations.filter { !$0.keepsCopy }
    guard let calls = ContainerOperation.calls(of: operations, isAbsolute: true),
      let shown = ContainerOperation.calls(of: operations)
    else { return "a step cannot be run without a shell" }
    for (call, words) in zip(calls, shown) {
      guard !Interruption.isRequested else { return "it was interrupted" }
      let line = redactor.redact(ShellWord.line(["docker"] + words) ?? "docker")
      printLine("running \(line)")
      let result = site.run(call)
      done.append((result.status == 0 ? "ran " : "began ") + line)
      if result.status != 0 { return redactor.redact(result.lastLine) }
    }
    return nil
  }

  /// Makes a copy outside of the project, where no commit or build picks it up; returns its failure.
  private mutating func save(_ copy: ContainerOperation, _ site: ProjectSite) -> String? {
    guard case .keepCopy(let path, let name) = copy.action,
      let folder = FixJournal(commandContext.environment).savedFolder(of: id)
    else { return "no folder for saved files can be made" }
    var copy = copy
    copy.action = .keepCopy(path: path, target: "\(folder)/\(name)")
    let what = redactor.redact("\(path ?? "all files") of \(copy.service.service)")
    let result = ContainerOperation.calls(of: [copy])?.first.map { site.run($0) }
    guard result?.status == 0 else {
      return "\(what) cannot be saved (\(redactor.redact(result?.lastLine ?? "")))"
    }
    let line = "saved \(what) as \(folder)/\(name)"
    done.append(line)
    printLine(line)
    return nil
  }

  /// Restores the files and containers of a remedy after which services no longer run.
  mutating func goBack(from remedy: Remedy, stopped: [String], _ site: ProjectSite) {
    let problem = "\(stopped.joined(separator: ", ")) ran before the repair, and does not now."
    guard !remedy.files.isEmpty, let last = journalled.last else { return printLine(problem) }
    if last.entry.changesImage == true { return printLine("\(problem)\n\(FixJournal.imageDanger)") }
    printLine("\(problem) Going back.")
    guard last.entry.files.allSatisfy({ FixJournal.contents($0.path) == $0.after }),
      FixJournal(commandContext.environment).restore(last.entry, at: last.path)
    else { return printLine("NOT TAKEN BACK  The files have changed, or cannot be written.") }
    journalled.removeLast()
    for file in last.entry.files { printLine("restored \(file.path)") }
    if let failure = run(Self.activating(remedy), site) {
      return printLine("NOT TAKEN BACK  The files are as before, but \(failure)")
    }
    printLine("TAKEN BACK  The files are as before, and the containers run with them again.")
  }

  /// Analyses the stack until the result is known; nil after Ctrl-C.
  mutating func wait(for remedy: Remedy, _ cause: RepairedCause, after before: FixDiagnosis)
    -> (outcome: RepairProgress.Outcome, summary: String)?
  {
    let start = ContinuousClock.now
    var progress = RepairProgress(
      of: cause, since: .systemTime, timeout: timeout ?? 60, startTimeout: timeout ?? 300)
    let started = Set(remedy.operations.filter(\.starts).map(\.service.service))
    // Where only their clients failed, the services that were started have to show their work.
    let failed = started.intersection(before.troubled)
    let judged = (failed.isEmpty ? started : failed).sorted()
    var summary = "The engine does not answer."
    var lastLine = 0.0
    printLine("waiting for the result")
    while !Interruption.isRequested {
      Poller.sleep(seconds: Self.pauseSeconds)
      let seconds = (ContinuousClock.now - start) / .seconds(1)
      let diagnosis = try? source.diagnose(isReviewed: false)
      if let shown = diagnosis?.shown {
        summary = shown.summary + (shown.causes.first.map { " [\($0.id)]" } ?? "")
      }
      // A server that is still starting logs no error, and has not shown that it works.
      let starting = diagnosis.flatMap { $0.starting.intersection(started).min() }
      if let starting { summary = "\(starting) is still starting." }
      let silent = judged.first { diagnosis?.work(of: $0) == nil }
      if let silent, starting == nil, diagnosis?.isBroken == false {
        summary = "\(silent) logs no error, and shows no sign of work."
      }
      if let outcome = progress.observe(
        diagnosis?.assessment, isStarting: starting != nil,
        hasCrashed: diagnosis?.crashed.isDisjoint(with: started) == false,
        showsWork: silent == nil, after: seconds)
      {
        let proof = ["No fault is left."] + judged.compactMap { diagnosis?.work(of: $0) }
        return (outcome, outcome == .repaired ? proof.joined(separator: "\n          ") : summary)
      }
      if seconds - lastLine >= Self.silentSeconds {
        printLine("  after \(Int(seconds)) s: \(summary)")
        lastLine = seconds
      }
    }
    return nil
  }
}
