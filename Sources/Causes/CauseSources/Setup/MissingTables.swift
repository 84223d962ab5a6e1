import Basics
import ComposeFile
import Diagnosis
import Docker
import FileMismatches
import Findings
import Health
import Intake
import Remedies
import StackModel

/// Leads a missing table or column to the client whose project has the command that creates it.
struct MissingTables: CauseSource {
  let stack: ObservedStack

  func candidates(for error: IncidentError) -> [Candidate] {
    guard let migrations = stack.workspace?.setup?.migrations, let line = error.line else {
      return []
    }
    // The database is the root where its client only passes the message on.
    let clients = migrations.keys.filter { client in
      stack.model.dependencies(of: client).contains(line.service) && stack.decisive[client] != nil
    }
    let service = migrations[line.service] == nil && clients.count == 1 ? clients[0] : line.service
    guard let migration = migrations[service], let title = title(for: line, migration) else {
      return []
    }
    var candidate = Candidate(
      .setup, link: .named, "failure/database-not-prepared", title,
      service: service, confidence: .likely, failureClass: .databaseNotPrepared)
    candidate.cause.objects = line.objects
    candidate.quote(line.evidence)
    let databases = stack.model.dependencies(of: service).filter { name in
      stack.model.service(named: name)?.product?.isDatabase == true
    }
    let isMounted = stack.model.service(named: service)?.volumes.compactMap(\.projectSource)
      .contains { folder in folder.isEmpty || migration.changedModel?.isWithin(folder) == true }
    candidate.advise(
      Remedy(
        writing: migration, of: service, isMounted: isMounted == true,
        isRunning: isRunning(service), in: stack.known)
        ?? Remedy(
          migration, of: service, database: databases.count == 1 ? databases.first : nil,
          isRunning: isRunning(service), in: stack.known))
    return [candidate]
  }

  private func title(for line: DecisiveLine, _ migration: SetupFacts.Migration) -> String? {
    if let column = LookupWording.missingColumn.values(in: line.evidence.text)?["name"] {
      return migration.changedModel.map { model in
        "\(model) has the column \(column), and no migration adds it"
      } ?? "The migration that adds the column \(column) has not run"
    }
    guard migration.changedModel == nil,
      let name = statedTable(in: line) ?? tableOfDatabase(behind: line)
    else { return nil }
    return "No migration has created \(name.isEmpty ? "its tables" : "the table \(name)")"
  }

  private func statedTable(in line: DecisiveLine) -> String? {
    guard let error = StatedError(line.evidence), error.kind == .table else { return nil }
    return error.name
  }

  /// The table that a database missed just when its client last failed without a reason.
  private func tableOfDatabase(behind line: DecisiveLine) -> String? {
    guard line.failureClass == nil, stack.trace(of: line) == nil,
      let failed = stack.lastError(of: line.service)
    else { return nil }
    let errors = stack.model.dependencies(of: line.service).sorted().flatMap { server in
      stack.errors[server] ?? []
    }
    return errors.firstResult { error in
      guard let table = MissingRelation(error.text), !table.isProbe, let time = error.time,
        abs(time.seconds(since: failed)) <= HealthPolicy.sameEvent
      else { return nil }
      return table.name
    }
  }

  private func isRunning(_ service: String) -> Bool {
    guard stack.findings.finding("container/crashes", about: .service(service)) == nil else {
      return false
    }
    if let state = stack.container(of: service)?.state {
      return state.isRunning && !state.isRestarting
    }
    guard let activity = stack.activities[service] else { return true }
    return activity.ends.last?.record != activity.records
  }
}
