import Basics
import Diagnosis
import Docker
import Findings
import Health
import StackModel

/// The table that says which operations `--yes` covers, and what the others may lose.
///
/// `--yes` may start, restart or recreate a failing service that is down or holds no data, and give
/// an empty folder to its user. Every other operation has a concern, which a person must answer.
struct OperationTable {
  private typealias Concern = RemedyEffect.Concern

  let evidence: RemedyEvidence

  /// The programs in a container that do no more than its restart.
  private static let reloads = [["nginx", "-s", "reload"]]

  /// The remedy and its trials, each with the concerns and obstacles of its operations.
  func judged(_ planned: Remedy) -> Remedy {
    // The repair of a cluster has its own consent, and its commands guard the data.
    guard !planned.isClusterRepair else { return planned }
    var remedy = planned
    for operation in planned.operations {
      for concern in concerns(of: operation, in: planned) { remedy.effect.add(concern) }
    }
    let saved = planned.operations.filter(\.savesData).map(\.service.service)
    let ended = planned.operations.filter(\.endsProcess).map(\.service.service).distinct()
    remedy.obstacles += ended.filter { !saved.contains($0) }.compactMap(unsavedData)
    remedy.trials = planned.trials.map(judged)
    return remedy
  }

  /// Whether a service that is down may be started without a question.
  func mayStart(_ name: String) -> Bool { starting(name).isEmpty }

  private func concerns(of operation: ContainerOperation, in remedy: Remedy) -> [Concern] {
    let service = operation.service
    let name = service.service
    switch operation.action {
    case .recreate, .restart, .stop, .moveVolume:
      return isUp(name) ? interrupting(name, in: remedy) : starting(name)
    case .start, .create:
      // Compose starts what the service depends on, too.
      let dependencies = service.dependencies.subtracting(service.finishedJobs).sorted()
      return ([name] + dependencies).filter { !isUp($0) }.flatMap(starting)
    case .unpause:
      return isNeeded(name) ? [] : [Concern("Somebody has paused \(name), perhaps for a backup.")]
    case .changeOwner, .changeMode:
      let own = remedy.operations.filter { $0.service.service == name }
      let paths = own.compactMap(Self.filledPath).distinct().joined(separator: ", ")
      guard !paths.isEmpty else { return [] }
      let text =
        "This changes the owner or mode of all files in \(paths) of \(name). Other programs may "
        + "lose access to them, and fix --undo cannot restore that."
      return [Concern(text)]
    case .run(let words):
      if Self.reloads.contains(words) { return [] }
      return [Concern("This changes what \(name) has stored, which fix --undo cannot restore.")]
    case .useVolumes:
      let all = remedy.operations.filter { $0.action == .useVolumes }.map(\.service.service)
      return [
        Concern(
          "This reads or changes the data in the volumes of \(all.distinct().listed(max: 5)).")
      ]
    // Only a command for a person updates a whole project; the others change nothing.
    case .update, .copyOut, .keepCopy, .verify: return []
    }
  }

  /// The path whose owner or mode an operation changes, unless that is an empty mount.
  private static func filledPath(of operation: ContainerOperation) -> String? {
    switch operation.action {
    case .changeOwner(_, let path), .changeMode(_, let path):
      let mounts = operation.service.mounts.filter { $0.target.isWithin(path) }
      let isEmptyMount = mounts.contains { $0.target == path } && mounts.allSatisfy(\.isEmpty)
      return isEmptyMount ? nil : path
    default: return nil
    }
  }

  // MARK: Rows

  private func starting(_ name: String) -> [Concern] {
    if let job = repeating(name) { return [job] }
    guard state(of: name) == .stopped, hasRun(name), !isNeeded(name) else { return [] }
    return [Concern("\(name) may have been stopped on purpose, and no failing service needs it.")]
  }

  private func interrupting(_ name: String, in remedy: Remedy) -> [Concern] {
    if evidence.clusterNodes.contains(name) {
      let text = "This interrupts nodes of the cluster that run; requests fail meanwhile."
      return [Concern(text, kind: .interruptsCluster)]
    }
    if evidence.model.holdsState(name) {
      let text =
        "Interrupting \(name) ends its sessions. Open transactions, and data that is only in "
        + "memory, are lost."
      return [Concern(text)]
    }
    if let job = repeating(name) { return [job] }
    guard isBystander(name, of: remedy) else { return [] }
    return [Concern("\(name) does not fail, and loses the work that it has in progress.")]
  }

  private func repeating(_ name: String) -> Concern? {
    let isKnownServer = evidence.userChanges.servers.contains(name)
    guard state(of: name) == .completed || evidence.model.mayBeJob(name) && !isKnownServer
    else { return nil }
    return Self.concern(repeating: name)
  }

  static func concern(repeating job: String) -> RemedyEffect.Concern {
    Concern("\(job) has run before. If it is a job, it repeats what it has done so far.", job: job)
  }

  /// The obstacle that is known of a running server, beyond what any interruption may lose.
  private func unsavedData(in name: String) -> Remedy.Obstacle? {
    guard evidence.health[name]?.isDown != true else { return nil }
    let transactions = evidence.model.openTransactions(in: name)
    guard transactions > 0 || evidence.model.savesNothing(name) else { return nil }
    let warning =
      transactions > 0
      ? "\(name) has \(transactions.counting("open transaction")), which a restart rolls back; wait for the end."
      : "\(name) keeps its data in memory only; a restart deletes it."
    return Remedy.Obstacle(.unsavedData, service: name, warning, isDestructive: true)
  }

  // MARK: Facts

  private func state(of name: String) -> ServiceStatus.State? {
    evidence.health[name]?.status.state
  }

  private func hasRun(_ name: String) -> Bool {
    evidence.containers(of: name).contains { $0.state.started != nil }
  }

  /// Whether a container of the service runs, and not merely between two crashes.
  private func isUp(_ name: String) -> Bool {
    let containers = evidence.containers(of: name)
    let isInCrashLoop = evidence.health[name]?.isLooping == true
    return containers.contains { $0.state.status == "running" || $0.state.isPaused }
      && !(isInCrashLoop && containers.count == 1)
  }

  /// Whether another service is in trouble that needs this one, or is its peer in a cluster.
  private func isNeeded(_ name: String) -> Bool {
    if evidence.clusterNodes.contains(name), evidence.clusterNodes.contains(where: isUp) {
      return true
    }
    return evidence.health.contains { client, health in
      let needs = evidence.model.dependencies(of: client).union(health.status.dependsOn)
      return client != name && ![.healthy, .completed, .stopped].contains(health.status.state)
        && (health.incident == name || needs.contains(name))
    }
  }

  /// Whether a service works, and is renewed only because it shares a setting with one that fails.
  private func isBystander(_ name: String, of remedy: Remedy) -> Bool {
    let others = remedy.operations.filter { $0.endsProcess && $0.service.service != name }
    return state(of: name) == .healthy && !isNeeded(name)
      && others.contains { state(of: $0.service.service) != .healthy }
      && !others.contains { $0.service.sharers.contains(name) }
  }
}
