import Basics
import ComposeFile
import Diagnosis
import Docker
import Findings
import StackModel
import Weaviate
import WeaviateAdmin

/// Keeps the steps that would delete data outside volumes out of a report.
struct UnmountedData {
  /// The nodes whose container may hold data in its own file system or on a tmpfs.
  private var services: [String] = []

  /// The nodes with data for which the compose file now has another data path or mount.
  private var remounted: [String] = []

  /// The nodes that were started with `--rm`.
  private var removedAtStop: [String] = []

  /// Whether any container keeps its data there, even if it has none yet.
  private var hasUnmountedPath: Bool = false

  /// By service, the change that mounts a new volume at its data path.
  private var newVolumes: [String: SettingChange] = [:]

  private static let findingID: String = "compose/weaviate/data-path-not-on-volume"

  private static let recreatingVerbs: Set<ClusterVerb> = [
    .restart, .setAside, .start, .copyRaft, .rebuildIndex,
  ]

  init() {}

  init(
    _ found: FindingSet, _ cluster: ClusterView, containers: [ContainerInspection],
    project: ComposeProject?
  ) {
    let onTmpfsVolume: [String] = project.map(Self.nodesOnTmpfsVolumes) ?? []
    let unmounted: [ContainerInspection] = containers.filter { container in
      if onTmpfsVolume.contains(container.service) { return container.state.isRunning }
      guard found.finding(Self.findingID, about: .service(container.service)) != nil else {
        return false
      }
      return container.weaviateDataPath.map(container.place(of:))?.storage.outlivesContainer != true
    }
    func mayHoldData(_ container: ContainerInspection) -> Bool {
      if let schema = cluster.view(ofService: container.service)?.localSchema {
        return !schema.isEmpty || RepairNode.storesAccess(container.variable)
      }
      return found.finding("weaviate/startup/serving", about: .service(container.service)) != nil
    }
    removedAtStop = containers.filter { $0.isWeaviate && $0.isRemovedAtStop }.map(\.service)
    hasUnmountedPath = !unmounted.isEmpty
    services = unmounted.filter(mayHoldData).map(\.service).distinct().sorted()
    guard let project else { return }
    let nodes: [ContainerInspection] = containers.filter { container in
      !container.isOneOff && project[service: container.service].flatMap(WeaviateNode.init) != nil
    }
    remounted = nodes.filter { node in
      mayHoldData(node) && Self.leavesData(node, among: containers, in: project)
    }.map(\.service)
    for node in nodes { newVolumes[node.service] = Self.newVolume(for: node.service, in: project) }
  }

  private static func leavesData(
    _ container: ContainerInspection, among all: [ContainerInspection], in project: ComposeProject
  ) -> Bool {
    guard let (place, fate) = PendingChanges(of: container, in: project).data, fate == .leftBehind,
      place.path == container.weaviateDataPath
    else { return false }
    // Two nodes on one volume are repaired by giving one of them a new volume.
    return !all.contains { other in
      other.id != container.id && other.isWeaviate && other.weaviateDataPath == place.path
        && place.isSameFolder(as: other.place(of: place.path))
    }
  }

  /// The change for a service that mounts nothing at its data path, or a volume without a name.
  private static func newVolume(for name: String, in project: ComposeProject) -> SettingChange? {
    guard let service = project[service: name], let path = service.dataPath else { return nil }
    if let mount = service.dataMount, mount.kind != .anonymous || mount.target != path {
      return nil
    }
    var volume = "\(name)-data"
    while project.volumes.contains(where: { $0.name == volume }) { volume += "-new" }
    return SettingChange(service: name, path: "volumes.\(path)", value: "\(volume):\(path)")
  }

  private static func nodesOnTmpfsVolumes(in project: ComposeProject) -> [String] {
    let nodes: [ComposeService] = project.services.filter { service in
      WeaviateNode(service) != nil && !project.memoryVolumes(of: service).isEmpty
    }
    return nodes.map(\.name)
  }

  /// Gives each node a volume to move to, and drops the advice to deploy a longer `stop_grace_period`.
  func applied(to found: FindingSet) -> FindingSet {
    let isDeployable: Bool = !hasUnmountedPath && remounted.isEmpty
    let kept: [Finding] = found.all.filter { finding in
      isDeployable || finding.id != "compose/weaviate/stop-grace-short"
    }
    return FindingSet(kept.map(withNewVolume))
  }

  private func withNewVolume(_ finding: Finding) -> Finding {
    guard finding.id == Self.findingID, finding.fixes.isEmpty,
      let change = newVolumes[finding.service ?? ""]
    else { return finding }
    var completed: Finding = finding
    completed.fixes = [change]
    completed.values["mounts"] = finding.values["path"]
    return completed
  }

  /// The remedy, or if it would lose data or leave it behind, the step that has to come first.
  ///
  /// `checked` are the nodes that its commands for Compose recreate after `cluster up --check`.
  func movingFirst(_ remedy: Remedy, checking checked: Set<String>, _ base: EvidenceBase) -> Remedy
  {
    let calls: [ClusterCall] = remedy.steps.flatMap { $0.clusterCalls ?? [] }
    guard !calls.contains(where: { $0.arguments.contains("--from-container") }) else {
      return remedy
    }
    // `writable` recreates the nodes that it names, except those on a tmpfs.
    let madeWritable: [String] = calls.filter { $0.verb == .writable }.flatMap(\.arguments)
      .filter { base.stack[$0]?.dataLoss.isInMemory == false }
    let recreated: Set<String> = checked.union(
      madeWritable + calls.flatMap { Self.nodes(recreatedBy: $0, among: base.clusterNodes) })
    let stopped = Set(calls.flatMap { Self.nodes(stoppedBy: $0, among: base.clusterNodes) })
    let inMemory: [String] = services.filter { base.stack[$0]?.dataLoss.isInMemory == true }
    let removed: [String] = removedAtStop.filter(stopped.union(recreated).contains)
    guard removed.isEmpty else { return replacingContainersFirst(of: removed, remedy) }
    // The move onto a volume changes a mount on purpose.
    let loadsData: Bool = calls.contains { $0.verb == .load }
    let renewed: [String] = remedy.operations.filter { $0.recreates || $0.action == .update }
      .map(\.service.service)
    let setsPath: Bool = remedy.changes.contains { $0.path == "environment.PERSISTENCE_DATA_PATH" }
    if !loadsData, !setsPath, remedy.dataMove == nil,
      !recreated.union(renewed).isDisjoint(with: remounted)
    {
      return checkingMountFirst(remedy)
    }
    // The way back to stored data is no move; its command refuses if the container holds any.
    let isWayBack: Bool = setsPath && base.findings.contains(DataElsewhere.id)
    guard !isWayBack, !recreated.isDisjoint(with: services) || !stopped.isDisjoint(with: inMemory),
      let save = base.values.clusterCalls[ClusterVerb.save.name]
    else { return remedy }
    var move: Remedy = Self.withoutEdits(remedy)
    move.title = "Move the data onto volumes first, and then run logtriage again"
    move.warn(
      "The data of \(services.listed(max: 5)) is not on a persistent volume. The repair stops or "
        + "recreates containers, "
        + "which would delete it.")
    move.steps = [
      Remedy.Step(
        "Stop the clients and nodes, and save the data from the containers",
        command: save.adding(["--from-container", "--yes"]).line),
      Remedy.Step(
        "Give each node a named volume on disk in the compose file, unless it has one. Then "
          + "`logtriage fix --apply` puts the saved data there"),
    ]
    return move
  }

  private func replacingContainersFirst(of removed: [String], _ remedy: Remedy) -> Remedy {
    let names: String = removed.listed(max: 5)
    var replacement: Remedy = Self.withoutEdits(remedy)
    replacement.title = "Run \(names) without --rm first, and then run logtriage again"
    replacement.warn(
      "The repair stops \(names). With --rm, that deletes all data outside named volumes.")
    replacement.steps = [
      Remedy.Step("Stop the clients, and copy the data out of \(names) with `docker cp`"),
      Remedy.Step("Create each container again without --rm, with its data on a named volume"),
    ]
    return replacement
  }

  private func checkingMountFirst(_ remedy: Remedy) -> Remedy {
    let names: String = remounted.listed(max: 5)
    var check: Remedy = Self.withoutEdits(remedy)
    check.title =
      "Restore the data mount and path of \(names) in the compose file, and run logtriage again"
    check.warn(
      "The data path or mount of \(names) was changed, so a new container may start empty.")
    check.steps = [
      Remedy.Step(
        "\(check.title). If the new mount already holds the right data, deploy that change first")
    ]
    return check
  }

  private static func withoutEdits(_ remedy: Remedy) -> Remedy {
    var manual: Remedy = remedy
    manual.changes = []
    manual.edits = []
    manual.files = []
    manual.patch = nil
    manual.isApplicable = false
    return manual
  }

  private static func nodes(recreatedBy call: ClusterCall, among nodes: Set<String>) -> Set<String>
  {
    guard call.verb == .up else { return recreatingVerbs.contains(call.verb) ? nodes : [] }
    guard !call.arguments.contains("--no-recreate") else { return [] }
    let operands = zip([""] + call.arguments, call.arguments).compactMap { option, word in
      option == "--restart" ? nil : word
    }
    let named: Set<String> = nodes.intersection(operands)
    return named.isEmpty && !call.arguments.contains("--restart") ? nodes : named
  }

  private static func nodes(stoppedBy call: ClusterCall, among nodes: Set<String>) -> Set<String> {
    switch call.verb {
    case .readdress: return call.arguments.contains("--now") ? nodes : []
    case .repairShards: return nodes.intersection(call.arguments)
    default:
      let list: String = call.arguments.drop { $0 != "--restart" }.dropFirst().first ?? ""
      return nodes.intersection(list.split(separator: ",").map(String.init))
    }
  }
}
