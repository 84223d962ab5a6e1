import Basics
import Diagnosis
import Fixing
import Platform
import Redaction
import Remedies
import ReportModel

/// The part of `fix --apply` that takes the user's changes back, one trial after another.
extension FixSession {
  /// Keeps the first trial that ends the fault; after each other one the user's text is restored.
  mutating func takeBack(remedy index: Int, of diagnosis: FixDiagnosis, _ site: ProjectSite)
    throws(FixFailure) -> ExitStatus
  {
    let trials = diagnosis.assessment.remedies[index].trials
    let root = diagnosis.cause(ofRemedy: index)?.incident ?? ""
    var site = site
    for (number, planned) in trials.enumerated() {
      if trials.count > 1 {
        printLine("\nTRIAL \(number + 1) of at most \(trials.count)  \(planned.title)")
      }
      if number > 0 {
        for change in diagnosis.changes where planned.takenBack.contains(change.place) {
          for line in change.lines {
            printLine("  \(line.isAdded ? "-" : "+") \(redactor.redact(line.text))")
          }
        }
        guard try isAgreed(planned, site) else { break }
        // The last trial may have replaced containers.
        let containers = try source.diagnose(isReviewed: false).containers
        site = try ProjectSite(containers, commandContext.environment)
      }
      let trial =
        number == 0
        ? diagnosis.assessment.remedies[index]
        : RepairReview(site, isStrict: true).reviewed([planned])[0]
      if let obstacle = trial.obstacles.first(where: { !diagnosis.accepted.contains($0.kind) }) {
        printLine("not tried: \(redactor.redact(obstacle.warning))")
        continue
      }
      guard !Interruption.isRequested else { return interrupted() }
      try edit(try files(of: trial, site), trial, site)
      let failure = run(trial.operations, site)
      let cause = RepairedCause(id: trial.cause, incident: root)
      let result = failure == nil ? wait(for: trial, cause, after: diagnosis) : nil
      guard !Interruption.isRequested else { return interrupted(failure == nil ? nil : trial) }
      let fresh = try source.diagnose(isReviewed: false)
      if let result, let status = keep(result, root: root, before: diagnosis, after: fresh) {
        printUndoHint()
        return status
      }
      printLine("That did not help: \(failure ?? result?.summary ?? "")")
      guard try restore(trial, fresh) else { return .found }
    }
    printLine("NOT REPAIRED  No trial has ended the fault. The files have your text again.")
    return .found
  }

  /// Prints the result of a trial that stays; nil if the fault goes on.
  private mutating func keep(
    _ result: (outcome: RepairProgress.Outcome, summary: String), root: String,
    before: FixDiagnosis, after: FixDiagnosis
  ) -> ExitStatus? {
    // A restart silences a fault that only requests show, whichever change was taken back.
    let open = after.changes.filter { !$0.hasWorkedSince && before.running.contains(root) }
    switch result.outcome {
    case .repaired where open.isEmpty:
      printLine("REPAIRED  \(result.summary)")
      return .nothingFound
    case .repaired, .notShownYet:
      printLine(
        "NOT SHOWN YET  The change is taken back, but nothing shows yet whether that helps.\n"
          + "Try what failed once more, then run logtriage.")
      return .incomplete
    case .notRepaired, .otherFault:
      guard !after.troubled.contains(root), after.running.contains(root),
        after.running.isSuperset(of: before.running)
      else { return nil }
      printLine("NEXT FAULT  \(root) works again. \(result.summary)\nRun logtriage once more.")
      return .found
    }
  }

  /// Gives the files and containers the user's text again, and returns whether that worked.
  private mutating func restore(_ trial: Remedy, _ now: FixDiagnosis) throws(FixFailure) -> Bool {
    let site = try ProjectSite(now.containers, commandContext.environment)
    // The containers of the trial may have got data meanwhile.
    let back = RepairReview(site, isStrict: true).reviewed([trial])[0]
    let loss = back.obstacles.first { $0.kind == .unsavedData && !now.accepted.contains($0.kind) }
    guard loss == nil, let last = journalled.last,
      last.entry.files.allSatisfy({ FixJournal.contents($0.path) == $0.after }),
      FixJournal(commandContext.environment).restore(last.entry, at: last.path)
    else {
      let reason = loss?.warning ?? "The files have changed, or cannot be written."
      printLine("NOT REPAIRED  Your text was not restored. \(redactor.redact(reason))")
      printUndoHint()
      return false
    }
    journalled.removeLast()
    for file in last.entry.files {
      done.append("restored \(file.path)")
      printLine("restored \(file.path)")
    }
    // With the user's text, the start may fail as it did before.
    if let failure = run(back.operations, site) { printLine(failure) }
    return true
  }
}
