import Analysis
import Basics
import Collecting
import Diagnosis
import Docker
import Essentials
import Findings
import Remedies
import StackModel

/// The part of a repair that copies the stored data before code runs whose effect nobody can predict.
extension RepairEngine {
  /// Whether a remedy runs outside code or a migration.
  func mayChangeData(_ remedy: Remedy) -> Bool {
    remedy.author != .rule
      || diagnosis.assessment.cause(of: remedy)?.failureClass == .databaseNotPrepared
  }

  /// Plans the snapshots, and says before the confirmation what they interrupt and lack.
  func planSnapshots(before remedy: Remedy) {
    protection = DataProtection()
    guard mayChangeData(remedy) else { return }
    let containers = storingContainers(for: remedy)
    let (changed, servers) = Self.services(reachedBy: remedy, among: containers, diagnosis)
    let paths = remedy.files.compactMap { file in site.resolvedPath(of: file.path) }
    protection = SnapshotPlanner(containers, editing: paths, on: site).protection(
      changed: changed.subtracting(settledSnapshots), servers: servers.subtracting(settledSnapshots)
    )
    let outside = OutsideStores(
      project: site.name, changed: containers.filter { changed.contains($0.service) }, ask: ask)
    let stack = diagnosis.reading?.outcome.proposalPlanner?.stack(after: remedy.files)
    protection.uncopied += outside.all(usedBy: changed, in: stack).filter { store in
      !settledSnapshots.contains(store.owner)
    }
    let warning =
      "A rollback does not restore data. If this change alters stored data, only a backup brings it back."
    user.show("", redacted(([warning] + protection.sentences).joined(separator: "\n")))
  }

  /// The project's containers, and those that Compose would make for the other services of a remedy.
  private func storingContainers(for remedy: Remedy) -> [ContainerInspection] {
    let existing = diagnosis.containers.filter { container in !container.isOneOff }
    let absent = Set(remedy.operations.flatMap { [$0.service.service] + $0.startedIfDown })
      .subtracting(existing.map(\.service))
    let decoder = JSONDecoder()
    decoder.keyDecodingStrategy = .convertFromSnakeCase
    guard !absent.isEmpty, let options = invocation(of: remedy)?.options(isAbsolute: true),
      let text = ask(["compose"] + options + ["config", "--format", "json"]),
      let configuration = try? decoder.decode(ComposeConfiguration.self, from: Data(text.utf8))
    else { return existing }
    let volumes = ask(["volume", "ls", "--quiet"])?.split(separator: "\n").map(String.init) ?? []
    return existing
      + absent.sorted().compactMap { service in
        configuration.container(of: service, existingVolumes: Set(volumes))
      }
  }

  private func ask(_ call: [String]) -> String? {
    site.output(of: call, variables: [:], seconds: ProjectSite.commandSeconds)
  }

  private func invocation(of remedy: Remedy) -> ComposeInvocation? {
    remedy.operations.compactMap(\.invocation).first ?? diagnosis.planned
  }

  /// The services that get the new code, the servers that they use, and all running databases.
  ///
  /// Code may name any host, so a database counts without a known connection.
  private static func services(
    reachedBy remedy: Remedy, among containers: [ContainerInspection], _ diagnosis: FixDiagnosis
  ) -> (changed: Set<String>, servers: Set<String>) {
    let started = remedy.dependencyStep.map { index in remedy.steps[index].operations } ?? []
    let operated = remedy.operations.filter { operation in !started.contains(operation) }
    let edited = remedy.files.compactMap { file in
      diagnosis.containers.first?.invocation?.absolute(file.path)
    }
    // A development server loads a mounted file without any operation.
    let mounting = containers.filter { container in
      container.state.status == "running"
        && container.mounts.contains { mount in edited.contains { $0.isWithin(mount.source) } }
    }
    let changed = Set(operated.map(\.service.service) + mounting.map(\.service))
    let named = containers.filter { container in changed.contains(container.service) }
      .flatMap(\.assignments).flatMap { _, value in
        value.split { character in !character.isAlphanumeric(or: "_-") }.map(String.init)
      }
    let used = Set(changed.flatMap { name in diagnosis.status(of: name)?.dependsOn ?? [] } + named)
    let starting = Set(remedy.operations.flatMap(\.startedIfDown))
    let servers = containers.filter { container in
      guard let store = DataStore(container) else { return false }
      let isUp = ["running", "restarting", "paused"].contains(container.state.status)
      return starting.contains(container.service)
        || isUp && (store.isDatabase || used.contains(container.service))
    }
    return (changed, Set(servers.map(\.service)))
  }

  /// Takes the planned snapshots; for data that none holds, the change needs a waiver.
  func takeSnapshots(before remedy: Remedy) throws(FixFailure) {
    // No service is interrupted for a change that another one's obstacle then stops.
    for data in protection.uncopied {
      if !waivesSnapshots,
        let command = data.manualDump.flatMap({ dumpCommand($0, of: data.owner) })
      {
        user.show("This command makes a dump of \(data.owner):\n  \(command)")
      }
      try requireWaiver(of: data.title, data.reason, before: remedy)
    }
    var wanted: [Snapshot] = []
    for plan in protection.plans where try isWanted(plan, before: remedy) {
      wanted.append(plan.snapshot)
    }
    for snapshot in wanted where !site.isInterrupted { try take(snapshot, before: remedy) }
    settledSnapshots.formUnion(
      protection.plans.map(\.snapshot.title) + protection.uncopied.map(\.owner))
  }

  private func take(_ planned: Snapshot, before remedy: Remedy) throws(FixFailure) {
    var snapshot = planned
    site.holdSignals()
    user.show("taking a snapshot of \(snapshot.title)")
    snapshot.invocation = snapshot.invocation ?? invocation(of: remedy)
    snapshot.settings = snapshot.invocation.flatMap(site.configuration)
    snapshot.notes["lacks"] = protection.lacks(of: snapshot.title).map { redacted($0) + "\n" }
      .joined()
    let taken = site.take(snapshot)
    if let command = taken.restoreCommand { result.restores.append((snapshot.title, command)) }
    if snapshot.method == .stop, !site.isInterrupted { try restartEndedClients(of: snapshot.title) }
    guard let failure = taken.failure, !site.isInterrupted else { return }
    guard taken.restoreCommand == nil else {
      throw FixFailure(reason: "\(redacted(failure)) No file was edited.", kind: .notApplied)
    }
    user.show("", redacted("The snapshot of \(snapshot.title) failed. \(failure)"))
    try requireWaiver(of: snapshot.title, "its snapshot failed", before: remedy)
  }

  private func isWanted(_ plan: SnapshotPlan, before remedy: Remedy) throws(FixFailure) -> Bool {
    let service = plan.snapshot.title
    let reason: String
    if let stopReason = plan.stopReason {
      let question = "Stop \(service) to take its snapshot?"
      if user.answer(question, byDefault: plan.isStopSurveyed) == true { return true }
      reason = "\(stopReason), and it is only stopped if you confirm that in a terminal"
    } else {
      let question = "Take a snapshot of \(service) first (recommended)?"
      if let answer = user.answer(question, byDefault: true) { return answer }
      guard plan.isLarge else { return true }
      reason = "it holds more than 1 GB, which is only copied if you confirm that in a terminal"
    }
    try requireWaiver(of: service, reason, before: remedy)
    return false
  }

  private func requireWaiver(of data: String, _ reason: String, before remedy: Remedy)
    throws(FixFailure)
  {
    let missing = redacted("no snapshot of \(data): \(reason)")
    let question = redacted("Apply the change without a snapshot of \(data)?")
    if waivesSnapshots || user.answer(question, byDefault: false) == true {
      result.notes.append("There is \(missing).")
      return
    }
    result.nextSteps.append(
      (
        "Once you have a backup of your own, this applies the change and copies only what it can:",
        [continuation(of: remedy) + " --no-backup"]
      ))
    throw FixFailure(
      reason: "the change was not applied, because there is \(missing)", kind: .notApplied)
  }

  /// A command that writes a private file outside of the build context, and replaces no earlier one.
  func dumpCommand(_ dump: [String], of service: String) -> String? {
    ShellWord.quoted("\(service).dump").map { file in
      "(umask 077; \(site.line(dump)) > ~/\"$(date +%s)\"-\(file))"
    }
  }
}
