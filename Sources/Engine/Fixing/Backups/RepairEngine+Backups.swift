import Basics
import Collecting
import Diagnosis
import Docker
import Findings
import Platform
import StackModel

/// The part of a repair that saves the databases before code runs whose effect nobody can predict.
extension RepairEngine {
  /// A larger dump could fill the disk or hold up a script, so only a person can ask for it.
  private static let maxUnaskedBytes = 1 << 30
  private static let surveySeconds = 30.0

  /// Whether a remedy runs outside code or a migration.
  func mayChangeData(_ remedy: Remedy) -> Bool {
    remedy.author != .rule
      || diagnosis.assessment.cause(of: remedy)?.failureClass == .databaseNotPrepared
  }

  /// Warns before the confirmation, and prints the backup commands that logtriage does not run.
  func warnAboutData(before remedy: Remedy) {
    guard mayChangeData(remedy) else { return }
    let reached = stores(reachedBy: remedy)
    let place = reached.isEmpty ? "a database or a volume" : reached.map(\.service).listed(max: 4)
    user.show(
      "",
      "A rollback does not restore data. If this change alters data in \(place), only a backup brings it back."
    )
    for store in reached where store.procedure == nil { showBackupCommand(of: store) }
  }

  /// The stores that the operated services depend on, and all databases, since code may name any host.
  func stores(reachedBy remedy: Remedy) -> [DataStore] {
    let operated = remedy.operations.map(\.service.service)
    let needed = operated + operated.flatMap { name in diagnosis.status(of: name)?.dependsOn ?? [] }
    let starting = remedy.dependencyStep.map { index in
      remedy.steps[index].operations.map(\.service.service)
    }
    return diagnosis.stores(including: starting ?? []).filter { store in
      store.isDatabase || needed.contains(store.service)
    }
  }

  /// The databases to dump, each with whether a person has asked for that.
  func chooseBackups(before remedy: Remedy) -> [(store: DataStore, isRequested: Bool)] {
    guard mayChangeData(remedy) else { return [] }
    return stores(reachedBy: remedy).compactMap { store in
      guard store.procedure != nil, !backedUp.contains(store.service) else { return nil }
      let question = "Back up the databases of \(store.service) first (recommended)?"
      let answer = user.answer(question, byDefault: true)
      return answer == false ? nil : (store, answer == true)
    }
  }

  func backupCommand(of store: DataStore) -> String? {
    guard let dump = store.manualDump,
      let file = ShellWord.quoted("\(store.container).\(store.backupEnding)")
    else { return nil }
    // The file is private, outside of the build context, and never replaces an earlier backup.
    return "(umask 077; \(site.line(dump)) > ~/\"$(date +%s)\"-\(file))"
  }

  private func showBackupCommand(of store: DataStore) {
    guard let command = backupCommand(of: store) else { return }
    user.show(
      "logtriage makes no backup of \(store.service). This command makes one:\n  \(command)")
  }

  /// Makes a backup; if that fails, the repair goes on only where nobody has asked for one.
  func backUp(_ store: DataStore, isRequested: Bool, usedBy operated: [String]) throws(FixFailure) {
    guard let procedure = store.procedure else { return }
    user.show("backing up \(store.service)")
    // The dump gives a better reason than the survey if the server refuses both.
    let survey = site.output(of: procedure.survey, seconds: Self.surveySeconds).map(
      StoreSurvey.init)
    guard isRequested || survey?.bytes ?? .max <= Self.maxUnaskedBytes else {
      let reason = survey == nil ? "does not answer logtriage's login" : "holds more than 1 GiB"
      user.show("", "\(store.service) \(reason).")
      return showBackupCommand(of: store)
    }
    let obstacle: String?
    do {
      obstacle = try save(store, procedure, obstacles: survey?.obstacles, usedBy: operated)
    } catch {
      let failure = "the backup of \(store.service) failed (\(redacted(error.reason)))"
      guard isRequested || site.isInterrupted else { return user.show("", failure) }
      throw FixFailure(
        reason: "\(failure), so the change was not applied; back it up yourself, then run this "
          + "command again and decline the backup", kind: .notApplied)
    }
    backedUp.insert(store.service)
    guard let obstacle else { return }
    user.show(
      "", redacted("That dump is not a backup that logtriage can restore, because \(obstacle)."))
    guard user.answer("Apply the change anyway?", byDefault: false) == false else { return }
    throw FixFailure(
      reason:
        "the change was not applied; back up \(store.service) with an administrator's account or "
        + "its own tools, then run this command again and decline the backup", kind: .notApplied)
  }

  /// Writes the dump, its accounts and its restore script, or returns why it can only be a dump.
  private func save(
    _ store: DataStore, _ procedure: DataStore.Procedure, obstacles: [String]?,
    usedBy operated: [String]
  ) throws(FixFailure) -> String? {
    let unwritable = FixFailure(reason: "the state folder cannot be written")
    guard let folder = journal.savedFolder(of: session, project: site.name) else {
      throw unwritable
    }
    let stem = "\(Timestamp.systemTime.nanoseconds / 1_000_000_000)-\(store.container)"
    let script = RestoreScript(
      procedure: procedure, engine: site.line([]), dump: "\(stem).\(store.backupEnding)",
      accounts: "\(stem)-accounts.\(store.backupEnding)",
      clients: clients(of: store, including: operated))
    let dumpPath = "\(folder)/\(script.dump)"
    if let reason = site.run(procedure.dump, savingOutputAs: dumpPath) {
      throw FixFailure(reason: reason)
    }
    let reasons = obstacles ?? ["the rights of the account could not be checked"]
    guard reasons.isEmpty else {
      user.show("saved a dump of \(store.service) as \(dumpPath)")
      return reasons.listed(max: 3)
    }
    if let reason = site.run(procedure.accounts, savingOutputAs: "\(folder)/\(script.accounts)") {
      throw FixFailure(reason: reason)
    }
    let scriptPath = "\(folder)/\(stem)-restore.sh"
    guard let quoted = ShellWord.quoted(scriptPath),
      (try? NewFile.write(script.text.utf8, to: scriptPath, isPrivate: true)) != nil
    else { throw unwritable }
    user.show("saved a backup of \(store.service) as \(dumpPath)")
    result.restores.append((store.service, "sh \(quoted)"))
    return nil
  }

  private func clients(of store: DataStore, including operated: [String]) -> [String] {
    let services = diagnosis.services { status in status.dependsOn.contains(store.service) }
      .union(operated).subtracting([store.service])
    return diagnosis.containers.filter { container in
      services.contains(container.service) && ShellWord.isSafe(container.name)
    }.map(\.name)
  }
}

extension FixDiagnosis {
  /// The stores that accept connections, and those among some services that are about to start.
  func stores(including starting: [String] = []) -> [DataStore] {
    containers.compactMap(DataStore.init).distinct(by: \.service).filter { store in
      let isRunning = container(of: store.service)?.state.status == "running"
      return isRunning && listens(store.service) != false || starting.contains(store.service)
    }
  }
}
