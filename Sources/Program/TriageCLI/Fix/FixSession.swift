import Collecting
import Diagnosis
import Findings
import Fixing
import Intake
import Platform
import Rendering
import ReportModel

/// The terminal's side of `fix --apply`: it shows the progress, asks, and words the result.
final class FixSession: RepairUser {
  private let source: FixSource
  private var commandContext: CommandContext
  /// Answers each question in place of the terminal.
  var agreement: ((Remedy) -> Bool)?
  /// What could not be written while the command ran.
  private var output = ""
  private var proposer: (any Proposer)?

  init(_ source: FixSource, _ commandContext: CommandContext) {
    (self.source, self.commandContext) = (source, commandContext)
  }

  /// Takes the author of `--patch` or `--ask`, if the command line has one.
  func chooseProposer(_ words: CommandWords) throws {
    let terminal = commandContext.terminal
    guard words.all("--patch").count + words.all("--ask").count <= 1 else {
      throw UsageError("give one --patch, or one --ask")
    }
    if let ask = try AskOptions(words, terminal.environment) {
      let dialogue = ask.dialogue(terminal, isInterrupted: commandContext.isInterrupted)
      dialogue.announce = { [weak self] line in self?.show(SanitizedText.line(line)) }
      proposer = ModelProposer(dialogue, budget: ask.budget)
    }
    guard let path = words["--patch"] else { return }
    if path == "-", terminal.inputIsTerminal {
      CommandLineProgram.writeError("paste the diff or the answer, and press Ctrl-D\n")
    }
    proposer = try PatchProposer(path: path)
    if path == "-", terminal.outputIsTerminal {
      commandContext.terminal.inputIsTerminal = FileDescriptor.attachInputToTerminal()
    }
  }

  func apply(_ first: FixDiagnosis, timeout: Double?) throws(FixFailure) -> RepairResult {
    var diagnosis = first
    let unverified = UnverifiedRepair(in: diagnosis, commandContext.environment)
    if proposer == nil, let unverified, unverified.awaitsConfirmation, confirmsLastRepair() {
      unverified.confirm()
      diagnosis = try source.firstDiagnosis()
    }
    let site = try LocalRepairSite(diagnosis, source, commandContext, user: self, timeout: timeout)
    let engine = RepairEngine(
      diagnosis, site: site, user: self, journal: FixJournal(commandContext.environment),
      timeout: timeout, command: source.commandLine
    )
    (engine.proposer, engine.waivesSnapshots) = (proposer, source.waivesSnapshots)
    var result = engine.run()
    result.wayBack = site.wayBack
    HistoryKeeper(of: diagnosis.containers, commandContext.environment).note(
      repairs: result.repairs)
    unverified?.record(result)
    return result
  }

  func agrees(to remedy: Remedy, in project: String) throws(FixFailure) -> Bool {
    if let agreement { return agreement(remedy) }
    guard source.consent == .asked else { return true }
    guard commandContext.canAsk else {
      let wayOn =
        remedy.effect.options.map { "use " + $0.joined(separator: " ") }
        ?? "run this command in a terminal, or carry out the steps yourself"
      throw FixFailure(reason: "confirmation needs a terminal; \(wayOn)", kind: .usage)
    }
    // The diff must have been on the screen, and not in a file or a pipe.
    if case .model = remedy.author, !commandContext.terminal.outputIsTerminal {
      throw FixFailure(
        reason: "you have to review a model's diff in a terminal; do not redirect the output",
        kind: .usage)
    }
    if remedy.effect.kinds.contains(.interruptsCluster) {
      return Self.answer("Type yes to interrupt the cluster of \(project): ") == "yes"
    }
    return switch remedy.effect.kind {
    case .needsAnswer where remedy.dataMove != nil: Self.confirms("\(remedy.title) in \(project)?")
    case .needsAnswer where remedy.effect.isWorkaround:
      Self.confirms("Apply this workaround to \(project)?")
    case .corrects, .needsAnswer, .interruptsCluster:
      Self.confirms("Apply this \(remedy.author == .rule ? "repair" : "diff") to \(project)?")
    case .reverts: Self.confirms("Revert that change in \(project)?")
    case .movesData: Self.answer("Type yes to repair the cluster of \(project): ") == "yes"
    case .irreversible: false
    }
  }

  var canAnswer: Bool {
    agreement == nil && source.consent == .asked && commandContext.canAsk
  }

  func answer(_ question: String, byDefault: Bool) -> Bool? {
    guard canAnswer else { return nil }
    guard byDefault else { return Self.confirms(question) }
    return !["n", "no"].contains(Self.answer(question + " [Y/n] ")?.filter(\.isLetter))
  }

  private static let verdictQuestion = "Does it work now? [y/n/skip] "

  func askWhetherItWorks(after explanation: String) -> Bool {
    guard canAnswer else { return false }
    show("", explanation)
    CommandLineProgram.writeError(Self.verdictQuestion)
    return true
  }

  func pendingAnswer() -> UserVerdict? {
    guard Self.hasInput else { return nil }
    switch readLine()?.lowercased().filter(\.isLetter) {
    case "y", "yes": return .works
    case "n", "no": return .fails
    case "s", "skip", nil: return .skipped
    default:
      CommandLineProgram.writeError(Self.verdictQuestion)
      return nil
    }
  }

  func withdrawQuestion() {
    // A late answer must not confirm the next change.
    if Self.hasInput { _ = readLine() }
    CommandLineProgram.writeError("\n")
  }

  private static var hasInput: Bool {
    !Poller.wait(reading: [.standardInput], timeout: .milliseconds(1)).isEmpty
  }

  private func confirmsLastRepair() -> Bool {
    show("The last repair has not been verified.")
    guard canAnswer else { return false }
    guard ["y", "yes"].contains(Self.answer(Self.verdictQuestion)) else {
      show("To roll it back, run logtriage fix --undo.")
      return false
    }
    show("You confirmed that the last repair works.")
    return true
  }

  static func confirms(_ question: String) -> Bool {
    ["y", "yes"].contains(answer(question + " [y/N] "))
  }

  private static func answer(_ question: String) -> String? {
    CommandLineProgram.writeError(SanitizedText.lines(question))
    // After a first attempt Ctrl-C is held, and must still end the question.
    while Poller.wait(reading: [.standardInput], timeout: .milliseconds(200)).isEmpty {
      if Interruption.isRequested { return nil }
    }
    return readLine()?.lowercased()
  }

  // MARK: Output

  /// Says what is known after Ctrl-C has ended the wait for a start; a script gets only comments.
  func concludeInterruption(of diagnosis: FixDiagnosis, isScript: Bool)
    -> CommandLineProgram.Outcome
  {
    let known = diagnosis.shown.summary
    var result = RepairResult(.interrupted, [known])
    result.wayBack = diagnosis.wayBack
    guard isScript else { return conclude(result) }
    let script = FixScript(diagnosis, fixCommand: source.commandLine).interruption
    return (script, "", ExitStatus.incomplete.rawValue)
  }

  /// Prints the last word on a repair.
  func conclude(_ result: RepairResult) -> CommandLineProgram.Outcome {
    let text = result.sentences.joined(separator: "\n")
    var (status, errors) = (ExitStatus.found, "")
    switch result.outcome {
    case .noRemedy(let isBroken): status = isBroken ? .found : .nothingFound
    case .notApplied:
      show("NOT APPLIED", "\(text)\nNothing \(result.done.isEmpty ? "" : "more ")was changed.")
      if result.isPreventive { status = .nothingFound }
    case .repaired:
      show("REPAIRED", text)
      status = result.otherFault == nil ? .nothingFound : .found
    case .workedAround:
      show("WORKED AROUND", "\(text)\nThe symptom is gone, but its cause remains.")
    case .partlyRepaired: show("PARTLY REPAIRED", text)
    case .nextFault: show("NEXT FAULT", "\(text)\nRun \(source.commandLine) for the next step.")
    case .notShown:
      show(
        "NOT SHOWN YET",
        "\(text)\nThe change is applied, but not verified. Repeat the failed request or job, then run logtriage."
      )
      status = .incomplete
    case .notRepaired: show("NOT REPAIRED", text)
    case .interrupted:
      let state = result.done.isEmpty ? "Nothing was changed." : "This was done:"
      show("")
      show("INTERRUPTED", text + "\n" + state)
      for change in result.done { show("  " + change) }
      status = .incomplete
    case .failed(let kind): (status, errors) = (kind.status, "error: \(text)\n")
    }
    if let fault = result.otherFault {
      show("NEXT FAULT", "\(fault) Run \(source.commandLine) for the next step.")
    }
    if result.isRolledBack, status != .nothingFound {
      let restored = "The edits were rolled back, and your files are as they were before."
      show("TAKEN BACK", ([restored] + result.rollbackSigns).joined(separator: "\n"))
    }
    if let loss = result.rollbackLoss {
      show(
        "WORSE THAN BEFORE",
        "The stack did not recover after the rollback. \(loss) Run logtriage to see why.")
    }
    for reason in result.leftovers { show("NOT TAKEN BACK", reason) }
    for note in result.notes { show("note:", note) }
    for step in result.nextSteps {
      show("next:", step.text)
      for command in step.commands { show("  " + command) }
    }
    if result.hasLostRows {
      show(
        "next:",
        result.restores.isEmpty
          ? "This repair took no snapshot. Get the rows from a backup of your own."
          : "The rows have not been restored. The script below does that, and keeps the present data too."
      )
    }
    for (service, command) in result.restores {
      show("To restore \(service) from its backup: \(command)")
    }
    if let command = result.undoCommand { show("\(command) restores the files.") }
    if let command = result.continuation { show("To continue:\n  \(command)") }
    if let line = result.wayBack?.line {
      if errors.isEmpty { show(line) } else { errors += SanitizedText.line(line) + "\n" }
    }
    return (output, errors, status.rawValue)
  }

  func show(_ text: String) {
    let lines = SanitizedText.lines(text.hasSuffix("\n") ? text : text + "\n")
    guard let writeOutput = commandContext.writeOutput else { return output += lines }
    _ = writeOutput(Array(WorkflowCommands.defused(lines).utf8))
  }

  func show(quoting paragraph: String) {
    let margin = "  | "
    let lines = Wrapping.lines(paragraph, width: commandContext.terminal.width - margin.count)
    for line in lines { show(margin + line) }
  }

  func show(_ label: String, _ text: String) {
    let isListNumber: Bool = label.first?.isNumber == true && label.last == "."
    let start = label.isEmpty ? "" : label + (isListNumber ? " " : "  ")
    let lines = text.split(separator: "\n").flatMap {
      Wrapping.lines(String($0), width: commandContext.terminal.width - start.count)
    }
    show(start + lines.joined(separator: "\n" + String(repeating: " ", count: start.count)))
  }
}

extension CommandContext {
  /// Whether a person sees the output as it comes, and can answer.
  var canAsk: Bool { terminal.inputIsTerminal && writeOutput != nil }
}
