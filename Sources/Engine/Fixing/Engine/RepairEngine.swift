import Essentials
import Basics
import Diagnosis
import Findings
import Redaction
import Remedies

/// The one loop of `fix --apply`: plan, ask, review, record, write, run, prove, keep or roll back.
///
/// An ordinary repair is one attempt, a revert several, and a cluster's one without a rollback.
package final class RepairEngine {
  /// An attempt that was begun, and is neither kept nor rolled back yet.
  struct Attempt {
    var remedy: Remedy
    var record: FixJournal.Record
    let proof: RepairProof
    /// Whether a container may have changed.
    var hasRun: Bool = false
    /// Whether all operations have succeeded.
    var isComplete: Bool = false
    /// Whether its build has passed, in a project that had no container to lose.
    var hasPassedFirstBuild: Bool = false
    /// Whether work that succeeded before it fails now.
    var isHarmful: Bool = false
    /// The engine's time when its operations had finished.
    var deployed: Timestamp?
    /// The Compose configurations of the services that it recreates, from before its edit.
    var previousSettings: [PreviousSettings] = []
  }

  let site: any RepairSite
  let user: any RepairUser
  let journal: FixJournal
  /// Seconds to wait for a result; nil waits longer while a service is starting.
  let timeout: Double?
  /// The `fix` command that diagnoses the same input.
  let command: String
  /// The diagnosis whose remedy is being applied.
  private(set) var diagnosis: FixDiagnosis
  private(set) var session: String = UUID().uuidString
  /// The newest is last.
  var open: [Attempt] = []
  /// What was done so far; the outcome is set at the end.
  var result: RepairResult = RepairResult(.notApplied)
  private(set) var tried: [Remedy] = []
  /// The remedies that were rolled back before another author was asked.
  var withdrawn: [Remedy] = []
  /// The snapshots that the next attempt needs.
  var protection: DataProtection = DataProtection()
  /// The services and servers whose snapshot this run has taken, or the user has waived.
  var settledSnapshots: Set<String> = []
  /// Whether the user has given `--no-backup`.
  package var waivesSnapshots: Bool = false
  /// The databases before the present attempt, until they are compared.
  var countedStores: [CountedStore] = []
  /// What the last comparison of rows has covered, and a loss that nobody has accepted.
  var rowSentences: [String] = []
  var lostRows: [String] = []
  /// The line of a step that is shown only once the step does something.
  var pendingStep: (number: String, task: String)?
  /// The author of `--patch` or `--ask`; nil where only the rules propose.
  package var proposer: (any Proposer)?

  private static let maxRepairs = 8

  package init(
    _ diagnosis: FixDiagnosis, site: any RepairSite, user: any RepairUser, journal: FixJournal,
    timeout: Double?, command: String
  ) {
    (self.diagnosis, self.site, self.user, self.journal) = (diagnosis, site, user, journal)
    (self.timeout, self.command) = (timeout, command)
  }

  /// Repairs one fault after the other.
  package func run() -> RepairResult {
    var lock: AnyObject?
    defer { withExtendedLifetime(lock) {} }
    var end: RepairResult
    result.isPreventive =
      proposer?.followsRules != false && !diagnosis.isBroken
      && diagnosis.assessment.remedies.contains(where: diagnosis.isSafeguard)
    do throws(FixFailure) {
      lock = try journal.lock(site.folder)
      if let restore = SnapshotStore(journal.environment).unfinishedRestore(in: site.name) {
        throw FixFailure(reason: restore, kind: .notApplied)
      }
      let unfinished = journal.records(of: site.folder, suffix: FixJournal.openSuffix)
      if let record = unfinished.first(where: \.canUndo) {
        user.show("UNFINISHED", redacted(record.unfinishedNote))
        // This run builds on that edit, so one `--undo` has to restore both.
        session = record.entry.session ?? session
      }
      end = try repairAll()
      if [.repaired, .workedAround, .noRemedy(isBroken: false)].contains(end.outcome) {
        for record in unfinished { journal.finish(record) }
      }
    } catch {
      // A signal also ends the engine's commands, whose failure then says nothing.
      end =
        site.isInterrupted
        ? RepairResult(.interrupted) : RepairResult(.failed(error.kind), [error.reason])
    }
    if end.outcome == .notShown, open.last?.remedy.isFinal == false {
      result.unverified = openProof
    }
    switch end.outcome {
    case .notRepaired: while !open.isEmpty { abandon(keepsProven: true) }
    case .interrupted, .failed: while !open.isEmpty { abandon(keepsProven: false) }
    case .notApplied where proposer != nil: while !open.isEmpty { abandon(keepsProven: true) }
    default: keep()
    }
    (result.outcome, result.sentences) = (end.outcome, end.sentences.map(redacted))
    result.hasLostRows = !lostRows.isEmpty
    (result.otherFault, result.continuation) = (end.otherFault, end.continuation)
    result.undoCommand =
      journal.records(of: site.folder).first { $0.entry.session == session && $0.canUndo }?
      .undoCommand
    if result.undoCommand != nil { result.isRolledBack = false }
    if result.isRolledBack, end.outcome != .repaired { result.repairs = [] }
    if result.isRolledBack, tried.contains(where: mayChangeData), !diagnosis.stores().isEmpty,
      !result.hasLostRows
    {
      result.notes.append("The rollback did not restore any data that the edited code has changed.")
    }
    return result
  }

  private func repairAll() throws(FixFailure) -> RepairResult {
    var rule = proposer?.followsRules == false ? nil : diagnosis.nextRemedy()
    if proposer?.followsRules == false, !canPropose {
      let reason =
        "The logs show no current failure, so the patch could not be verified. "
        + "Repeat the request or pipe the build that fails into logtriage, then run this command again."
      return RepairResult(.notApplied, [reason])
    }
    guard rule != nil || canPropose else { return refusal() }
    var end = RepairResult(.notApplied)
    while let remedy = try nextProposal(preferring: rule.take()) {
      let earlierAttempts = open.count
      let verdict = try pursue(remedy)
      end = verdict.end
      let hasOtherAuthor = canPropose && !remedy.isFinal && lostRows.isEmpty
      switch end.outcome {
      case .nextFault:
        rule = verdict.fresh.flatMap(nextRemedy)
        guard let fresh = verdict.fresh, rule != nil || hasOtherAuthor else { return end }
        let sentences =
          remedy.author == .rule
          ? ["The previous fault (\(remedy.cause)) is fixed, but the stack has another one."]
          : end.sentences
        advance(to: fresh, after: remedy, redacted(sentences.joined(separator: "\n")))
      case .notRepaired where hasOtherAuthor:
        let isOpen = open.count > earlierAttempts
        guard prepareNextAttempt(after: remedy, verdict, isOpen: isOpen) else { return end }
      case .notApplied where hasOtherAuthor && remedy.author == .rule: continue
      default: return end
      }
    }
    noteProposedCommands()
    return end
  }

  /// Goes on with the fault that an attempt has uncovered.
  func advance(to fresh: FixDiagnosis, after remedy: Remedy, _ sentence: String) {
    user.show("")
    user.show("NEXT FAULT", sentence)
    proposer?.note(fresh.headline, of: remedy, isRolledBack: false)
    (diagnosis, result.hasProgress) = (fresh, true)
  }

  /// Tries a remedy, and notes it among the repairs if its fault is gone.
  private func pursue(_ remedy: Remedy) throws(FixFailure) -> Verdict {
    let earlierAttempts = tried.count
    var (end, fresh) = try repair(remedy)
    if [.repaired, .notShown, .nextFault, .partlyRepaired].contains(end.outcome),
      tried.count > earlierAttempts, let attempt = tried.last, let root = remedy.incident
    {
      // The numbers of pseudonyms hold for one report only.
      let title = Placeholder.masking(redacted(attempt.title)).text
      let workaround = attempt.effect.isWorkaround ? " (a workaround)" : ""
      let doubt = end.outcome == .notShown ? " (not verified at the time)" : ""
      result.repairs.append((root, title + workaround + doubt))
    }
    guard end.outcome == .repaired else { return (end, fresh) }
    if let warning = overwrittenEdit { return (RepairResult(.partlyRepaired, [warning]), nil) }
    if hasWorkedAround { return (RepairResult(.workedAround, end.sentences), nil) }
    if remedy.author != .rule {
      end.sentences.append(
        "logtriage checked logs and status codes, not the content of responses.")
    }
    return (end, fresh)
  }

  /// Makes the attempts of one remedy until one helps.
  private func repair(_ remedy: Remedy) throws(FixFailure) -> Verdict {
    var end = RepairResult(.notApplied)
    var restarted = jobs(of: remedy).union(diagnosis.beyondRestart)
    var withheld: Remedy?
    for (number, planned) in remedy.attempts.enumerated() {
      guard !site.isInterrupted else { return (RepairResult(.interrupted), nil) }
      // The first refusal says how to continue; more of them would hide it.
      guard withheld == nil || diagnosis.permits(planned) else { continue }
      introduce(planned, number: number, of: remedy.attempts.count)
      _ = try files(of: planned)
      guard diagnosis.permits(planned), isClear(planned) else {
        withheld = withheld ?? planned
        continue
      }
      guard try user.agrees(to: planned, in: site.name) else { break }
      // The question may have waited long, and an earlier trial may have replaced containers.
      let trial = try site.review(planned)
      let further = trial.effect.concerns.filter { !planned.effect.concerns.contains($0) }
      for concern in further { user.show("", redacted(concern.text)) }
      guard diagnosis.permits(trial), isClear(trial) else {
        withheld = withheld ?? trial
        continue
      }
      if !further.isEmpty, try !user.agrees(to: trial, in: site.name) { break }
      let prepared = try prepare(trial)
      site.holdSignals()
      // Ctrl-C is held since the wait for a start, or since an earlier attempt.
      guard !site.isInterrupted else { return (RepairResult(.interrupted), nil) }
      if !trial.effect.isNamedByError, let restart = prepared.restart(without: restarted) {
        restarted.formUnion(restart.activated)
        let counted = countedStores
        if let healed = try healing(by: restart) { return (healed, nil) }
        countedStores = counted
      }
      tried.append(trial)
      let verdict = try attempt(prepared)
      end = verdict.end
      guard lostRows.isEmpty else { return verdict }
      guard end.outcome == .notRepaired, number + 1 < remedy.attempts.count else {
        guard end.outcome == .notRepaired, withheld != nil else { return verdict }
        break
      }
      user.show("Still failing.", redacted(end.sentences.joined(separator: " ")))
      abandon(keepsProven: false)
      guard result.leftovers.isEmpty, result.rollbackLoss == nil else { break }
    }
    if let refusal = withheld.flatMap(diagnosis.refusal(of:)) { user.show("", redacted(refusal)) }
    end.continuation = withheld.map(continuation)
    return (end, nil)
  }

  /// Restarts with the user's text, since a revert would get the credit for its own restart.
  private func healing(by restart: Remedy) throws(FixFailure) -> RepairResult? {
    user.show("Your change may not be the cause, so a plain restart is tried first.")
    var end = try attempt(restart).end
    // Beside another fault, an attempt is kept if it has ended its own incident.
    let isKept = open.isEmpty
    abandon(keepsProven: false)
    guard lostRows.isEmpty else { return end }
    guard end.outcome == .repaired || isKept else {
      if end.outcome == .interrupted { return end }
      user.show("Nothing shows that the restart has helped.")
      return nil
    }
    end.sentences.insert("A restart fixed the fault, so your change was kept.", at: 0)
    return end
  }

  /// The next remedy that neither repeats an attempt of this run nor reverts its edit.
  func nextRemedy(in fresh: FixDiagnosis) -> Int? {
    guard tried.count < Self.maxRepairs else { return nil }
    return fresh.nextRemedy { next in
      !tried.contains { earlier in
        let isElsewhere =
          !next.edits.isEmpty
          && !next.edits.contains { edit in
            earlier.edits.contains { $0.file == edit.file && $0.line == edit.line }
          }
        let isSameCause = fresh.assessment.cause(of: next).map(earlier.repairedCause.matches)
        return isSameCause != false && !isElsewhere
          || next.files.contains { earlier.files.map(\.before).contains($0.after) }
      }
    }
  }

  var hasWorkedAround: Bool {
    tried.count(where: \.effect.isWorkaround) > withdrawn.count(where: \.effect.isWorkaround)
  }

  /// The services that neither a rollback nor a mere restart may start.
  func jobs(of remedy: Remedy) -> Set<String> {
    diagnosis.jobs.union(remedy.effect.concerns.compactMap(\.job))
  }

  /// A warning if an editor has saved its old text over the last edit while the repair waited.
  private var overwrittenEdit: String? {
    guard let file = open.last?.record.entry.files.first(where: \.isOverwritten) else { return nil }
    return "The containers work, but \(file.path) was saved again without the edit, so their next "
      + "start will fail. Make the edit above once more."
  }

  // MARK: Before the change

  private func introduce(_ trial: Remedy, number: Int, of count: Int) {
    user.show("")
    if count > 1 { user.show("TRIAL \(number + 1) of at most \(count)", redacted(trial.title)) }
    // The plan has shown the first diff.
    if number > 0, let patch = trial.patch { user.show(redacted(patch.text)) }
    for warning in diagnosis.warnings(about: trial) + site.warnings(about: trial) {
      user.show("", redacted(warning))
    }
    if let path = trial.fileThatOnlyCatches {
      user.show(
        "",
        redacted("The diff only catches errors in \(path), and leaves the failing code as it is."))
    }
    planSnapshots(before: trial)
  }

  /// Whether the user has accepted all obstacles; the others are shown.
  func isClear(_ remedy: Remedy) -> Bool {
    let obstacles = remedy.obstacles.filter { !diagnosis.accepted.contains($0.kind) }
    for one in obstacles {
      user.show("not tried:", redacted("\(one.warning) \(one.kind.decision)."))
    }
    return obstacles.isEmpty
  }

  /// Says for each remedy what keeps it from being applied, and how to continue.
  private func refusal() -> RepairResult {
    user.show(FixScript(diagnosis).outline)
    guard !diagnosis.assessment.remedies.isEmpty else {
      return RepairResult(.noRemedy(isBroken: diagnosis.isBroken))
    }
    for index in diagnosis.leadingRemedies {
      let remedy = diagnosis.shown.remedies[index]
      user.show("\nnot applied: \(remedy.cause)")
      if remedy.isApplicable {
        for line in diagnosis.wayOn(toRemedy: index, by: command + " --apply") {
          user.show("  " + line)
        }
      } else if remedy.effect.kind == .irreversible {
        user.show("  " + (remedy.effect.warning ?? ""))
      } else {
        let step = remedy.steps.firstIndex { $0.kind == .manual }.map { $0 + 1 }
        user.show(
          step.map {
            "  Step \($0) needs your decision or has to be run by you; follow the steps above."
          }
            ?? "  Read the steps above, and run them yourself if you agree.")
        user.show("  To get them as a script: \(command)")
      }
    }
    if diagnosis.isBroken { result.nextSteps.append((howToCheck, [])) }
    return RepairResult(.notApplied)
  }

  func redacted(_ text: String) -> String { diagnosis.redactor.redact(text) }
}
