import Basics
import BuiltInPatterns
import Collecting
import Diagnosis
import Docker
import Remedies
import StackModel

/// Decides what the snapshots of some containers hold, and asks the engine whether they can be restored.
struct SnapshotPlanner {
  private let site: any RepairSite
  /// All containers of the project.
  private let containers: [ContainerInspection]
  private var surroundings = DataParts.Surroundings()
  private var memoryVolumes: Set<String> = []

  private static let callSeconds = 60.0
  /// Public images with a shell, for a project that has none; they are never pulled.
  private static let shellImages = ["debian", "ubuntu", "busybox", "alpine"]

  init(_ containers: [ContainerInspection], editing paths: [String], on site: any RepairSite) {
    (self.site, self.containers) = (site, containers)
    let mounts = containers.flatMap(\.mounts)
    surroundings.projectPaths = [site.folder] + paths
    surroundings.mountedPaths = Set(mounts.map(\.source))
    surroundings.serverPaths = Set(
      containers.filter { container in DataStore(container) != nil }.flatMap(\.mounts).map(\.source)
    )
    let names = mounts.compactMap(\.name).distinct()
    let format =
      #"{{.Name}}|{{index .Options "type"}}|{{index .Options "o"}}|{{index .Options "device"}}"#
    let answer = names.isEmpty ? nil : ask(["volume", "inspect", "--format", format] + names)
    for line in answer?.split(separator: "\n") ?? [] {
      let fields = line.split(separator: "|", maxSplits: 3, omittingEmptySubsequences: false)
        .map(String.init)
      guard fields.count == 4 else { continue }
      if fields[1] == "tmpfs" { memoryVolumes.insert(fields[0]) }
      if fields[2].contains("bind") { surroundings.hostFolders[fields[0]] = fields[3] }
    }
  }

  /// One plan for each service that has data; what two of them share is in the first, and servers lead.
  ///
  /// `changed` are the services that get new code, and `servers` those that this code may use.
  func protection(changed: Set<String>, servers: Set<String>) -> DataProtection {
    let chosen = containers.filter { changed.union(servers).contains($0.service) }
      .distinct(by: \.service).map { container in (container, DataStore(container)) }
    var protection = DataProtection()
    var covered: [Snapshot.Part] = []
    for (container, store) in chosen.filter({ $0.1 != nil }) + chosen.filter({ $0.1 == nil }) {
      var found = store.flatMap { store in draft(ofServer: container, store) }
      if found == nil, changed.contains(container.service) { found = draft(of: container) }
      guard var draft = found else { continue }
      draft.drop(coveredBy: covered)
      if draft.obstacles.isEmpty, !draft.plan.snapshot.parts.isEmpty {
        draft.apply(site.check(draft.plan.snapshot))
      }
      covered += draft.plan.snapshot.parts
      draft.add(to: &protection)
    }
    return protection
  }

  /// Nil if the container holds no data of that server.
  private func draft(ofServer container: ContainerInspection, _ store: DataStore) -> SnapshotDraft?
  {
    let isRunning = container.state.status == "running"
    func survey(_ call: [String]?) -> StoreSurvey {
      guard let call, isRunning else { return StoreSurvey("") }
      return StoreSurvey(
        site.output(of: call, variables: store.variables, seconds: Self.callSeconds) ?? "")
    }
    let answer = survey(store.survey)
    guard !answer.isEmpty else { return nil }
    let usual = [store.dataPath].compactMap(\.self).filter { path in mayHold(path, container) }
    let paths = answer.paths.isEmpty ? usual : answer.paths
    var draft = draft(of: container, dataPaths: paths)
    if draft.plan.snapshot.parts.isEmpty, draft.obstacles.isEmpty {
      guard store.isDatabase, isRunning else { return nil }
      draft.obstacles.append("its data is on no volume")
    }
    // A part of a server's data is no use, and only its own answer tells which mounts that is on.
    draft.essential = draft.plan.snapshot.parts.filter { part in
      answer.paths.isEmpty
        || part.database == nil
          && paths.contains { $0.isWithin(part.name) || part.name.isWithin($0) }
    }
    draft.obstacles =
      answer.obstacles + draft.obstacles + clusterObstacles(of: container, store, answer)
    let unanswered =
      store.survey == nil ? nil : "it has not said that its files survive a power cut"
    if isRunning, !answer.allowsPause,
      let reason = answer.stopReasons.first ?? store.stopReason ?? unanswered
    {
      (draft.plan.snapshot.method, draft.plan.stopReason) = (.stop, reason)
      draft.plan.isStopSurveyed = answer.knowsReplicas
      draft.obstacles +=
        survey(store.stopSurvey).obstacles
        + draft.memoryPaths.map { path in "\(path) is on a tmpfs, which a stop empties" }
    }
    draft.plan.snapshot.isServer = true
    (draft.plan.snapshot.readyScript, draft.manualDump) = (store.readyScript, store.manualDump)
    draft.plan.snapshot.flushScript = answer.knowsReplicas ? store.flushScript : nil
    return draft
  }

  private func clusterObstacles(
    of container: ContainerInspection, _ store: DataStore, _ answer: StoreSurvey
  ) -> [String] {
    let storage = Set(
      replicas(of: container).map { replica in Set(replica.mounts.map(\.identity)) })
    let peers = containers.filter { other in
      other.state.status == "running" && DataStore(other)?.kind == store.kind
        && other.service != container.service
    }
    let mayFormCluster = !answer.knowsReplicas && !peers.isEmpty
    return (storage.count > 1 ? ["its replicas have separate data"] : [])
      + (mayFormCluster
        ? ["it may form a cluster with \(peers.map(\.service).listed(max: 3))"] : [])
  }

  /// False if a container has written nothing to a path on no mount, as a job with a server's image.
  private func mayHold(_ path: String, _ container: ContainerInspection) -> Bool {
    guard container.mount(holding: path) == nil,
      !container.tmpfsPaths.contains(where: path.isWithin),
      let changes = ask(["diff", container.name])
    else { return true }
    return changes.contains(" \(path)/")
  }

  private func replicas(of container: ContainerInspection) -> [ContainerInspection] {
    containers.filter { other in other.service == container.service }
  }

  /// The draft of any service, which is paused for the copy.
  private func draft(of container: ContainerInspection, dataPaths: [String] = []) -> SnapshotDraft {
    let replicas = replicas(of: container)
    let data = replicas.map { one in DataParts(of: one, dataPaths: dataPaths, surroundings) }
    var snapshot = Snapshot(
      project: site.name, title: container.service,
      members: replicas.map { one in Snapshot.Member(container: one.name, service: one.service) },
      parts: data.flatMap(\.parts).outermost)
    (snapshot.method, snapshot.isServer) = (.pause, false)
    snapshot.invocation = container.invocation
    let images = (replicas + containers).map(\.imageID) + containers.map(\.image) + Self.shellImages
    snapshot.helperImages = images.filter(ShellWord.isPlain).distinct()
    var draft = SnapshotDraft(plan: SnapshotPlan(snapshot: snapshot))
    draft.plan.isRunning = replicas.contains { replica in replica.state.status == "running" }
    (draft.obstacles, draft.gaps) = (data.flatMap(\.obstacles), data.flatMap(\.gaps))
    draft.projectFolders = data.flatMap(\.projectFolders).distinct()
    draft.memoryPaths = replicas.flatMap(usedMemoryPaths).distinct()
    draft.refusals = snapshot.parts.compactMap { part in
      obstacle(to: part, of: container).map { reason in (part, reason) }
    }
    return draft
  }

  private func obstacle(to part: Snapshot.Part, of container: ContainerInspection) -> String? {
    let isHeld = containers.contains { other in
      other.service != container.service && other.state.status == "running"
        && other.mounts.contains { mount in mount.name == part.source }
    }
    if memoryVolumes.contains(part.source), !isHeld { return SnapshotDraft.inMemory }
    if !part.isMountable { return "its path has unusual characters" }
    if container.state.status == "paused" { return "its container is paused" }
    return container.isRemovedAtStop ? "the stop for a restore would delete its container" : nil
  }

  /// The paths of its tmpfs mounts that may hold data.
  private func usedMemoryPaths(of container: ContainerInspection) -> [String] {
    guard container.state.status == "running" else { return [] }
    let mounted = container.mounts.filter { mount in mount.type == "tmpfs" }.map(\.destination)
    return (container.tmpfsPaths + mounted).filter { path in
      path.lastPathPart != "tmp" && !ContainerChanges.isDisposable(path)
        && !ContainerChanges.isLog(path) && ask(["exec", container.name, "ls", "-A", path]) != ""
    }
  }

  private func ask(_ call: [String]) -> String? {
    site.output(of: call, variables: [:], seconds: Self.callSeconds)
  }
}
