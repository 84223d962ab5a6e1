import Basics
import ComposeFile
import Diagnosis
import Docker
import Findings
import StackModel

/// What restarts and new containers would lose or change, as far as saved evidence shows it.
struct RecreationRisk {
  let project: ComposeProject
  let evidence: RemedyEvidence

  /// The obstacles to the operations of one remedy; `edited` is the project after its edits.
  func obstacles(to operations: [ContainerOperation], edited: ComposeProject) -> [Remedy.Obstacle] {
    let saved = Set(operations.filter(\.savesData).map(\.service.service))
    let restarted = operations.filter { $0.action == .restart }.flatMap(\.service.sharers)
    let ended = operations.filter { $0.endsProcess && $0.action != .stop }.map(\.service.service)
    let recreated = operations.filter(\.recreates).map(\.service.service)
    let losses = (ended + restarted).distinct().filter { !saved.contains($0) }.compactMap { name in
      let warning = edited[service: name].flatMap { service in
        inMemory(service) ?? (recreated.contains(name) ? inContainer(service) : nil)
      }
      return warning.map { Remedy.Obstacle(.unsavedData, service: name, $0, isDestructive: true) }
    }
    let renewed = operations.filter { $0.recreates || $0.action == .update }.map(\.service)
      .distinct(by: \.service)
    let downgrades = renewed.compactMap { evidence.containers(of: $0.service).first }
      .flatMap { PendingChanges(of: $0, in: edited).obstacles }.filter { $0.kind == .olderImage }
    return downgrades + losses + renewed.compactMap(otherChanges)
  }

  /// A warning if the data is on a tmpfs.
  private func inMemory(_ service: ComposeService) -> String? {
    guard evidence.stack[service.name]?.dataLoss.isInMemory == true else { return nil }
    return "\(service.name) keeps its data in memory only; a restart deletes it."
  }

  /// A warning if a new container would lose the data, or not find it.
  private func inContainer(_ service: ComposeService) -> String? {
    let loss = evidence.stack[service.name]?.dataLoss
    if let data = loss?.exposed, data.isMountWritten { return data.warning }
    if let path = loss?.lostPath {
      return "A new container of \(service.name) loses the data in \(path)."
    }
    return lostName(of: service)
  }

  /// A warning for a server that finds its data by a node name, which defaults to the container's id.
  func lostName(of service: ComposeService) -> String? {
    let variable = ["rabbitmq": "RABBITMQ_NODENAME", "weaviate": "CLUSTER_HOSTNAME"]
    guard let name = variable[evidence.stack[service.name]?.product ?? ""],
      service.hostname == nil, service[environment: name] == nil
    else { return nil }
    return "\(service.name) has no fixed host name, so a new container does not find its data."
  }

  /// What else a new container would pick up from the files.
  private func otherChanges(_ known: DeployedService) -> Remedy.Obstacle? {
    // The analysed files say nothing about a container that was made from others.
    let isComparable = known.invocation.flatMap { evidence.stack.invocation?.hasSameFiles(as: $0) }
    let hasVariables =
      known.invocation?.environmentFiles?.count ?? 0 <= project.environmentFiles.count
    guard isComparable ?? true, hasVariables,
      let container = evidence.containers(of: known.service).first
    else {
      return nil
    }
    return PendingChanges(of: container, in: project).obstacles.first { $0.kind == .otherChanges }
  }
}
