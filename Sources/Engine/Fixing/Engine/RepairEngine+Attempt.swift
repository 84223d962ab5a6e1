import Diagnosis
import Findings
import Remedies
import StackModel

/// The part of a repair that changes files and containers, forward and back.
extension RepairEngine {
  /// How an attempt has ended, with the diagnosis of a next fault.
  typealias Verdict = (end: RepairResult, fresh: FixDiagnosis?)

  /// Records an attempt, carries it out and judges it; it stays open.
  func attempt(_ remedy: Remedy) throws(FixFailure) -> Verdict {
    let activation = remedy.activation(without: jobs(of: remedy)).operations
    let entry = FixJournal.Entry(
      project: site.name, folder: site.folder, files: try files(of: remedy),
      commands: (ContainerOperation.calls(of: activation, isAbsolute: true) ?? []).map(site.line),
      title: redacted(remedy.title), session: session,
      changesImage: remedy.changes.contains { $0.path == "image" }, isFinal: remedy.isFinal,
      targets: activation.filter(\.endsProcess).map(FixJournal.Entry.Target.init))
    open.append(Attempt(remedy: remedy, record: try journal.begin(entry)))
    let again = remedy.isFinal ? diagnosis.command(applying: remedy, by: command) : nil
    var place: [String] = []
    var check: OperationResult?
    for operation in remedy.plan where !site.isInterrupted {
      switch operation {
      case .step(_, let task): place = ["The repair stopped at this step: \(task)."]
      case .containers, .cluster: open[open.count - 1].hasRun = true
      case .writeEdits, .save: break
      }
      switch try perform(operation, of: remedy) {
      case .failed(let reason, let hasAdvice):
        guard !site.isInterrupted else { break }
        // The advice of a cluster command holds commands, which must not be wrapped.
        if hasAdvice { user.show(redacted(reason)) } else { place.append(reason) }
        return (RepairResult(.notRepaired, place, continuation: hasAdvice ? nil : again), nil)
      case .done: break
      case let verdict: check = verdict
      }
    }
    open[open.count - 1].isComplete = !site.isInterrupted
    guard !site.isInterrupted, let verdict = judge(remedy, check: check) else {
      return (RepairResult(.interrupted, place, continuation: again), nil)
    }
    return verdict
  }

  /// The edits of a remedy; it fails if one is outside the project, or no longer fits.
  func files(of remedy: Remedy) throws(FixFailure) -> [FixJournal.Entry.File] {
    var files: [FixJournal.Entry.File] = []
    for file in remedy.files {
      guard let path = site.resolvedPath(of: file.path) else {
        throw FixFailure(
          reason: "\(file.path) lies outside of \(site.folder); make the edit by hand",
          kind: .notApplied)
      }
      files.append(.init(path: path, before: file.isNew ? nil : file.before, after: file.after))
    }
    try FixJournal.requireUnchanged(files)
    return files
  }

  // MARK: Operations

  private func perform(_ operation: RepairOperation, of remedy: Remedy) throws(FixFailure)
    -> OperationResult
  {
    var failure: String?
    switch operation {
    case .step(let number, let task): user.show(number, redacted(task))
    case .writeEdits:
      let files = try files(of: remedy)
      try journal.write(files)
      for file in files { note("\(file.before == nil ? "created" : "edited") \(file.path)") }
      failure = site.accept(editsOf: remedy).map { "Compose does not accept the edit: \($0)" }
      // No node has seen these files, so even a cluster's repair can restore them.
      if failure != nil, remedy.isFinal { _ = try journal.restore(open.suffix(1).map(\.record)) }
    case .save(let copy): failure = save(copy)
    case .containers(let operations):
      failure = run(operations.filter { !$0.isRolling })
      for rolling in operations where rolling.isRolling && failure == nil {
        failure = roll(rolling, reloading: remedy.operations.filter(\.reloads))
      }
      // A proxy refuses a reload while its upstream is down, and then goes on as before.
      if operations.allSatisfy(\.reloads), !remedy.started.isEmpty, let refusal = failure.take() {
        user.show(redacted(refusal))
      }
    case .cluster(let call):
      let line = redacted(ShellWord.line(["logtriage"] + call.words) ?? "logtriage cluster")
      if !remedy.isFinal { user.show("running \(line)") }
      result.done.append("began \(line)")
      return site.run(cluster: call)
    }
    return failure.map { .failed($0, hasAdvice: false) } ?? .done
  }

  /// Returns the message of the first failure.
  func run(_ operations: [ContainerOperation]) -> String? {
    guard let calls = ContainerOperation.calls(of: operations, isAbsolute: true),
      let shown = ContainerOperation.calls(of: operations)
    else { return "A step cannot be run without a shell." }
    return run(calls, shownAs: shown)
  }

  func run(_ calls: [[String]], shownAs shown: [[String]]) -> String? {
    for (call, words) in zip(calls, shown) {
      let line = redacted(site.line(words))
      user.show("running \(line)")
      let failure = site.run(call)
      result.done.append((failure == nil ? "ran " : "began ") + line)
      if let failure { return failure }
    }
    return nil
  }

  /// Makes a copy outside of the project, where no commit or build picks it up.
  private func save(_ copy: ContainerOperation) -> String? {
    guard case .keepCopy(let path, let name) = copy.action else { return nil }
    let what = redacted("\(path ?? "all files") of \(copy.service.service)")
    var reason = "no folder can be made"
    if let folder = journal.savedFolder(of: session, project: site.name) {
      var copy = copy
      copy.action = .keepCopy(path: path, target: "\(folder)/\(name)")
      let call = ContainerOperation.calls(of: [copy])?.first
      guard let failure = call.map({ site.run($0) }) ?? "the container has no name" else {
        note("saved \(what) as \(folder)/\(name)")
        return nil
      }
      reason = redacted(failure)
    }
    let failure = "\(what) cannot be saved (\(reason))."
    guard diagnosis.accepted.contains(.unsavedData) else { return failure }
    user.show(failure)
    return nil
  }

  private func note(_ change: String) {
    result.done.append(change)
    user.show(change)
  }

  // MARK: Keeping and rolling back

  /// Keeps the edits of all open attempts.
  func keep() {
    for attempt in open { journal.finish(attempt.record) }
    open = []
  }

  /// Rolls back the newest open attempt, unless that is unsafe or the files prove its edit right.
  func abandon(keepsProven: Bool) {
    guard let attempt = open.popLast() else { return }
    guard attempt.record.canUndo else { return journal.finish(attempt.record) }
    if let reason = reason(toKeep: attempt, keepsProven: keepsProven) {
      result.leftovers.append(reason)
      // Its edit was made on top of the earlier ones.
      open.append(attempt)
      return keep()
    }
    do {
      try rollBack(attempt)
      journal.discard(attempt.record)
      result.isRolledBack = true
    } catch {
      // The records stay open, so that the next run names them even if this terminal is gone.
      result.leftovers.append("The rollback is incomplete: \(redacted(error.reason))")
      open = []
    }
  }

  private func reason(toKeep attempt: Attempt, keepsProven: Bool) -> String? {
    guard attempt.hasRun else { return nil }
    if attempt.record.entry.changesImage == true {
      return "The new image stays. " + FixJournal.imageDanger
    }
    guard keepsProven, attempt.isComplete, attempt.remedy.effect.isProvenByFiles, !attempt.isHarmful
    else { return nil }
    return "The edit stays, since the files alone prove it right."
  }

  /// Restores the files, and then the containers if they pass the review of any repair.
  private func rollBack(_ attempt: Attempt) throws(FixFailure) {
    var activation = attempt.remedy.activation(without: jobs(of: attempt.remedy))
    // After a broken-off recreation, compose itself spares the replicas that have the user's text.
    let isPartlyRecreated =
      !attempt.isComplete && activation.operations.contains(where: \.recreates)
    if isPartlyRecreated || site.isInterrupted { activation.stopRolling() }
    // The review compares the containers with the files, so it comes before those change.
    let reviewed = attempt.hasRun ? try? site.review(activation) : nil
    for change in try journal.restore([attempt.record]) { note(change) }
    guard attempt.hasRun else { return }
    func failure(_ reason: String) -> FixFailure {
      FixFailure(reason: "the files have your text, but the containers may not. \(reason)")
    }
    guard let reviewed else { throw failure("The engine does not answer.") }
    // After a broken-off attempt, a container may differ from the files by the edit itself.
    let isAsReviewed = (try? FixJournal.requireUnchanged(attempt.record.entry.files)) != nil
    let excused = diagnosis.accepted.union(
      !attempt.isComplete && isAsReviewed ? [.otherChanges] : [])
    if let obstacle = reviewed.obstacles.first(where: { !excused.contains($0.kind) }) {
      throw failure(obstacle.warning)
    }
    let agreed = attempt.remedy.effect.concerns
    if let concern = reviewed.effect.concerns.first(where: { !agreed.contains($0) }) {
      throw failure(concern.text)
    }
    for operation in reviewed.plan {
      guard case .failed(let reason, _) = try perform(operation, of: reviewed) else { continue }
      // With the user's text, a start may fail as it did before.
      guard case .containers(let operations) = operation,
        operations.contains(where: { diagnosis.unstartable.contains($0.service.service) })
      else { throw failure(reason) }
    }
  }
}
