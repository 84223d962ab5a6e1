import Collecting
import Diagnosis
import Essentials
import Findings
import Platform
import Remedies
import StackModel

/// The part of a repair that changes files and containers.
extension RepairEngine {
  /// How an attempt has ended, with the diagnosis of a next fault.
  typealias Verdict = (end: RepairResult, fresh: FixDiagnosis?)

  /// Records an attempt, carries it out and judges it; it stays open.
  func attempt(_ planned: Remedy) throws(FixFailure) -> Verdict {
    let remedy = planned.withGeneratedSecrets
    var entry = FixJournal.Entry(
      project: site.name, folder: site.folder, files: try files(of: remedy),
      title: redacted(remedy.title), session: session,
      changesImage: remedy.changes.contains { $0.path == "image" },
      isFinal: remedy.isFinal || remedy.dataMove != nil)
    noteCommands(of: remedy, in: &entry)
    var proof = RepairProof(of: remedy, before: diagnosis)
    // An outside edit that is still open has yet to show the work that failed before it.
    if let earlier = open.last, earlier.remedy.author != .rule { proof.add(earlier.proof) }
    open.append(Attempt(remedy: remedy, record: try journal.begin(entry), proof: proof))
    if let move = remedy.dataMove { return try carryOut(move, of: remedy) }
    keepImages(replacedBy: remedy)
    keepSettings(replacedBy: remedy)
    let counted = countedStores
    var verdict = try carryOut(remedy.plan, of: remedy)
    // Mounted code may have run although an operation has failed.
    guard verdict.end.outcome == .interrupted || acceptsRows(askingAbout: nil) else {
      if !open.isEmpty { open[open.count - 1].isHarmful = true }
      return (RepairResult(.notRepaired, lostRows + verdict.end.sentences), nil)
    }
    if verdict.end.outcome == .notRepaired {
      countedStores = counted
      verdict = try restartAfterReload(remedy) ?? verdict
      countedStores = []
      guard lostRows.isEmpty else { return (RepairResult(.notRepaired, lostRows), nil) }
    }
    if [.repaired, .notShown, .nextFault].contains(verdict.end.outcome), !counted.isEmpty {
      verdict.end.sentences += rowSentences
    }
    return verdict
  }

  /// Notes how the files are brought into effect, with the edit and after `--undo`.
  func noteCommands(of remedy: Remedy, in entry: inout FixJournal.Entry) {
    let check: String = remedy.steps.first(where: \.isDataCheck)?.command.map { "\($0) && " } ?? ""
    func lines(_ remedy: Remedy) -> [String] {
      // Only its own commands check the data of a cluster's node.
      let guarded: [String] = remedy.steps.flatMap { $0.clusterCalls ?? [] }.compactMap { call in
        guard let folder = ShellWord.quoted(site.folder), let line = call.line else { return nil }
        return "(cd \(folder) && \(line))"
      }
      let plain = remedy.steps.filter { $0.clusterCalls == nil }.flatMap(\.operations)
      let calls: [[String]] = ContainerOperation.calls(of: plain, isAbsolute: true) ?? []
      return guarded + calls.map { call in check + site.line(call) }
    }
    let activation = remedy.activation(without: jobs(of: remedy))
    entry.commands = lines(activation)
    entry.commandsWithoutBuild = lines(activation.withoutBuilds)
    entry.targets = activation.operations.filter(\.endsProcess).map(FixJournal.Entry.Target.init)
  }

  /// Tags the images that run, since the engine may delete one whose name a build takes.
  private func keepImages(replacedBy remedy: Remedy) {
    guard !remedy.built.isEmpty, !remedy.files.isEmpty else { return }
    let images = journal.images.keep(imagesOf: remedy.built, in: site.name)
    for case (let name, let tag?) in images.map({ image in (image.name, image.tag) }) {
      user.show(redacted("kept the image \(name) as \(tag)"))
    }
    journal.update(&open[open.count - 1].record) { entry in entry.keep(images) }
  }

  private func keepSettings(replacedBy remedy: Remedy) {
    // The commands for a cluster read the project's files themselves.
    guard !remedy.files.isEmpty,
      remedy.steps.allSatisfy({ step in step.clusterCalls == nil || step.isDataCheck })
    else { return }
    let invocations = Set(remedy.operations.filter(\.recreates).compactMap(\.invocation))
    open[open.count - 1].previousSettings = invocations.compactMap { invocation in
      site.configuration(of: invocation).map { text in
        PreviousSettings(invocation: invocation, text: text)
      }
    }
  }

  private func noteBuiltImages() {
    guard var images = open.last?.record.entry.images else { return }
    for index in images.indices {
      images[index].successor = journal.images.id(of: images[index].name)
    }
    journal.update(&open[open.count - 1].record) { entry in entry.images = images }
  }

  /// Runs operations of the newest attempt, and judges it.
  func carryOut(_ plan: [RepairOperation], of remedy: Remedy) throws(FixFailure) -> Verdict {
    let again = remedy.isFinal ? diagnosis.command(applying: remedy, by: command) : nil
    var place: [String] = []
    var check: OperationResult?
    for operation in plan where !site.isInterrupted {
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
      case .done:
        if case .containers(let done) = operation, done.contains(where: \.builds),
          diagnosis.containers.isEmpty
        {
          open[open.count - 1].hasPassedFirstBuild = true
        }
      case let verdict: check = verdict
      }
    }
    if !site.isInterrupted { showSkippedStep() }
    open[open.count - 1].isComplete = !site.isInterrupted
    noteBuiltImages()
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
          reason: "\(file.path) is outside of \(site.folder); make the edit by hand",
          kind: .notApplied)
      }
      let present = file.isSaved ? file.after : file.isNew ? nil : file.before
      var entry = FixJournal.Entry.File(
        path: path, before: present, after: file.isRemoved ? nil : file.after)
      if let renamed = file.isRemoved ? path : file.formerPath.flatMap(site.resolvedPath),
        let metadata = try? FileMetadata(path: renamed)
      {
        entry.mode = UInt16(metadata.mode & 0o777)
      }
      files.append(entry)
    }
    try FixJournal.requireUnchanged(files)
    return files
  }

  // MARK: Operations

  func perform(_ operation: RepairOperation, of remedy: Remedy) throws(FixFailure)
    -> OperationResult
  {
    var failure: String?
    switch operation {
    case .step(let number, let task):
      showSkippedStep()
      pendingStep = (number, redacted(task))
      if !remedy.isSummarized { showPendingStep() }
    case .writeEdits:
      let files = try files(of: remedy)
      try journal.write(files)
      for file in files where file.before != file.after {
        let verb = file.before == nil ? "created" : file.after == nil ? "removed" : "edited"
        showPendingStep()
        result.done.append("\(verb) \(file.path)")
        if !remedy.isSummarized { user.show("\(verb) \(file.path)") }
      }
      failure = site.accept(editsOf: remedy).map { "Compose does not accept the edit: \($0)" }
      // No node has seen these files, so even a cluster's repair can restore them.
      if failure != nil, remedy.isFinal { _ = try journal.restore(open.suffix(1).map(\.record)) }
    case .save(let copy): failure = save(copy)
    case .containers(let operations):
      showPendingStep()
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
      return site.run(cluster: call, announce: remedy.isSummarized ? showPendingStep : nil)
    }
    return failure.map { .failed($0, hasAdvice: false) } ?? .done
  }

  private func showPendingStep() {
    if let (number, task) = pendingStep.take() { user.show(number, task) }
  }

  /// Accounts for a step that has ended without doing or saying anything.
  private func showSkippedStep() {
    if let (number, _) = pendingStep.take() { user.show(number, "Nothing to do") }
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

  func note(_ change: String) {
    result.done.append(change)
    user.show(change)
  }
}
