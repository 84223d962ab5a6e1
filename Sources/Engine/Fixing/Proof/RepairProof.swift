import Basics
import Diagnosis
import Docker
import Findings
import Intake
import Redaction
import Remedies

/// What a stack has to show after a change: its failed work recovers, and its other work goes on.
///
/// `fix --apply` makes one before each attempt. ``ProofStore`` keeps one for changes that others make.
struct RepairProof: Codable {
  private var failed: FailedWork
  private(set) var earlier: EarlierWork
  /// The services that have to show that they work.
  private var services: [ServiceBaseline]
  /// Whether a running service failed after changes, so that a restart alone may silence it.
  private var doubtsChanges: Bool = false
  /// Whether the build passes only because one of its steps is gone or may fail.
  private var skipsBuildStep: Bool = false
  /// Whether the edit only catches the error, so that any log looks well; nil where it is not known.
  private var onlyCatchesError: Bool?

  init(of remedy: Remedy, before: FixDiagnosis) {
    let root = remedy.incident ?? ""
    let troubled = remedy.activated.intersection(before.troubled)
    let followsChanges = !remedy.takenBack.isEmpty && before.running.contains(root)
    failed = FailedWork(
      of: before.members(ofIncident: root).union(troubled), in: before,
      cause: before.assessment.causes.first(where: remedy.repairedCause.matches),
      followsChanges: followsChanges, isEdited: !remedy.files.isEmpty,
      editsProgram: remedy.author != .rule)
    let onset = before.assessment.incidents.first { incident in incident.root == root }?.since
    earlier = EarlierWork(
      changing: remedy.activated, beside: failed, since: onset, in: before,
      editsProgram: remedy.author != .rule)
    // Where only their clients failed, the services that were changed have to show their work.
    services = (troubled.isEmpty ? remedy.activated : troubled).sorted().map { name in
      ServiceBaseline(of: name, in: before, mayEditProgram: remedy.editsProgram)
    }
    doubtsChanges = followsChanges && !failed.hasRoutes
    skipsBuildStep = remedy.skipsBuildStep
    onlyCatchesError = remedy.fileThatOnlyCatches != nil
  }

  /// The proof for all incidents of a stack, whatever change follows.
  init(ofIncidentsIn before: FixDiagnosis) {
    let incidents = before.assessment.incidents
    let roots = Set(incidents.map(\.root)).intersection(before.containers.map(\.service))
    failed = FailedWork(
      of: roots.union(incidents.flatMap(\.affected)), in: before,
      cause: before.assessment.causes.first, followsChanges: false, isEdited: false,
      editsProgram: true)
    earlier = EarlierWork(
      changing: roots, beside: failed, since: incidents.compactMap(\.since).min(), in: before,
      editsProgram: true)
    services = roots.sorted().map { name in
      ServiceBaseline(of: name, in: before, mayEditProgram: true)
    }
  }

  var serviceNames: [String] { services.map(\.name) }

  /// The requests, jobs and tasks that failed.
  var failedNames: [String] { failed.names }

  /// Whether it leaves out successes of earlier code, which the log still has.
  var discountsEarlierCode: Bool { failed.discountsEarlierCode }

  /// The record that these failures are resolved by a change at a time.
  func resolution(at change: Timestamp) -> StackHistory.Resolution {
    StackHistory.Resolution(of: (serviceNames + failed.services).distinct(), until: change)
  }

  /// Judges one look at the stack.
  ///
  /// - Parameters:
  ///   - now: The look.
  ///   - change: The time from which successes count.
  ///   - settled: The time up to which a failure may stem from the restart itself.
  ///   - seconds: The time that has passed since the change.
  ///   - isConfirmed: Whether the user has said that it works.
  /// - Returns: What the look shows.
  func result(
    in now: FixDiagnosis, since change: Timestamp, settled: Timestamp, after seconds: Double,
    isConfirmed: Bool = false
  ) -> ProofResult {
    if let loss = earlier.loss(in: now, settled: settled) {
      return ProofResult(
        state: .harmed, sentences: [loss],
        isConclusive: earlier.hasBrokenRoute(in: now, settled: settled))
    }
    if let evasion = services.lazy.compactMap({ service in service.evasion(in: now) }).first {
      return ProofResult(state: .harmed, sentences: [evasion])
    }
    var result = failed.result(in: now, since: change, settled: settled, isConfirmed: isConfirmed)
    if let instruction = result.instruction,
      let others = earlier.instruction(in: now, since: change)
    {
      result.instruction = "\(others) \(instruction)"
    }
    guard result.state == .recovered else { return result }
    if onlyCatchesError == true {
      guard isConfirmed else {
        let doubt =
          "The edit only catches the error, so the log cannot show whether the result is right."
        return ProofResult(
          state: .untried, sentences: result.sentences + [doubt], doubt: .caughtError)
      }
      result.sentences.append(
        "You confirmed that it works, although the edit only catches the error.")
      result.hasProgress = true
    }
    if let gap = gap(in: now, after: seconds) {
      guard isConfirmed else { return ProofResult(state: .untried, sentences: [gap]) }
      if !result.hasProgress { result.sentences.append("You confirmed that it works.") }
      result.hasProgress = true
    }
    let others = earlier.sentences(in: now, since: change)
    let signs = services.compactMap { service in service.signOfWork(in: now) }
    result.sentences += others + signs
    result.hasUncheckedRoutes = !earlier.unconfirmed(in: now, since: change).isEmpty
    return result
  }

  /// Whether a service does more than run.
  func showsWork(of name: String, in now: FixDiagnosis) -> Bool {
    let known = services.first { service in service.name == name }
    let service = known ?? ServiceBaseline(of: name, in: now, mayEditProgram: false)
    return service.signOfWork(in: now) != nil
  }

  /// A sentence on what is missing although no route, job or task is.
  private func gap(in now: FixDiagnosis, after seconds: Double) -> String? {
    if seconds < failed.period, !now.jobs.isSuperset(of: serviceNames) {
      return "The fault took \(Int(failed.period)) s to appear, and that time has not passed yet."
    }
    if skipsBuildStep {
      return "The build passes without one of its steps, so the image may be incomplete."
    }
    let unproven = now.changes.first { change in doubtsChanges && !change.hasWorkedSince }
    let silent = services.first { service in service.signOfWork(in: now) == nil }
    guard let name = silent?.name ?? unproven?.service else { return nil }
    return "\(name) has not handled a request or a job yet."
  }

  // MARK: Between two commands

  /// Adds what a later look asks for; work that has failed in either has to recover.
  mutating func add(_ later: RepairProof) {
    failed.add(later.failed)
    earlier.add(later.earlier, beside: failed)
    doubtsChanges = later.doubtsChanges
    skipsBuildStep = skipsBuildStep || later.skipsBuildStep
    // A report that sees the fault again knows of no edit, and the error is no longer caught then.
    onlyCatchesError = later.onlyCatchesError.map { catches in catches || onlyCatchesError == true }
    services = (services + later.services).distinct(by: \.name)
  }

  /// Leaves out the services that a look does not have.
  mutating func keepServices(_ names: Set<String>) {
    failed.keepServices(names)
    earlier.keepServices(names)
    services.removeAll { service in !names.contains(service.name) }
  }

  mutating func redact(by redactor: inout Redactor) {
    failed.redact(by: &redactor)
    earlier.redact(by: &redactor)
  }
}
