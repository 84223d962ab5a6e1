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
  private static let shellImages = ["busybox", "alpine", "debian", "ubuntu"]

  init(_ containers: [ContainerInspection], editing paths: [String], on site: any RepairSite) {
    (self.site, self.containers) = (site, containers)
    let mounts = containers.flatMap(\.mounts)
    surroundings.projectPaths = [site.folder] + paths
    surroundings.mountedPaths = Set(mounts.map(\.source))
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
  func plans(for services: Set<String>) -> [SnapshotPlan] {
    let chosen = containers.filter { container in services.contains(container.service) }
      .distinct(by: \.service).map { container in (container, DataStore(container)) }
    var plans: [SnapshotPlan] = []
    for (container, store) in chosen.filter({ $0.1 != nil }) + chosen.filter({ $0.1 == nil }) {
      let covered = plans.flatMap(\.snapshot.parts)
      let plan =
        store.map { store in self.plan(ofServer: container, store) }
        ?? plan(ofApplication: container, beside: covered)
      if let plan = plan.flatMap(measured) { plans.append(plan) }
    }
    return plans
  }

  private func plan(ofServer container: ContainerInspection, _ store: DataStore) -> SnapshotPlan? {
    func survey(_ call: [String]?) -> StoreSurvey {
      guard let call, container.state.status == "running" else { return StoreSurvey("") }
      return StoreSurvey(
        site.output(of: call, variables: store.variables, seconds: Self.callSeconds) ?? "")
    }
    let answer = survey(store.survey)
    guard !answer.isEmpty else { return nil }
    let usual = [store.dataPath].compactMap(\.self).filter { path in mayHold(path, container) }
    let paths = answer.paths.isEmpty ? usual : answer.paths
    let data = DataParts(ofServer: container, dataPaths: paths, surroundings)
    var plan = plan(of: container, data.parts, method: answer.allowsPause ? .pause : .stop)
    plan.obstacles = answer.obstacles + data.obstacles + plan.obstacles
    if data.parts.isEmpty, data.obstacles.isEmpty {
      guard store.isDatabase, plan.isRunning else { return nil }
      plan.obstacles.append("its data is on no volume")
    }
    if !answer.allowsPause { plan.obstacles += survey(store.stopSurvey).obstacles }
    let peers = containers.filter { other in
      other.name != container.name && other.state.status == "running"
        && DataStore(other)?.kind == store.kind && other.service != container.service
    }
    if !answer.knowsReplicas, !peers.isEmpty {
      plan.obstacles.append("it may form a cluster with \(peers.map(\.service).listed(max: 3))")
    }
    (plan.snapshot.readyScript, plan.manualDump) = (store.readyScript, store.manualDump)
    return plan
  }

  /// False if a container has written nothing to a path on no mount, as a job with a server's image.
  private func mayHold(_ path: String, _ container: ContainerInspection) -> Bool {
    guard container.mount(holding: path) == nil,
      !container.tmpfsPaths.contains(where: path.isWithin),
      let changes = ask(["diff", container.name])
    else { return true }
    return changes.contains(" \(path)/")
  }

  private func plan(ofApplication container: ContainerInspection, beside covered: [Snapshot.Part])
    -> SnapshotPlan?
  {
    guard Product(image: container.ownImage, atLeast: .repackaged)?.isStateless != true else {
      return nil
    }
    let data = DataParts(ofApplication: container, surroundings)
    let parts = data.parts.filter { part in !covered.contains { other in other.contains(part) } }
    guard !parts.isEmpty || !data.obstacles.isEmpty else { return nil }
    var plan = plan(of: container, parts, method: parts.allSatisfy(\.isSQLite) ? .pause : .stop)
    plan.obstacles += data.obstacles
    plan.snapshot.isServer = false
    return plan
  }

  /// A plan with the obstacles that any container can have.
  private func plan(
    of container: ContainerInspection, _ parts: [Snapshot.Part], method: Snapshot.Method
  ) -> SnapshotPlan {
    let replicas = containers.filter { other in other.service == container.service }
    let members = replicas.map { one in Snapshot.Member(container: one.name, service: one.service) }
    var plan = SnapshotPlan(
      snapshot: Snapshot(
        project: site.name, title: container.service, members: members, parts: parts))
    (plan.snapshot.method, plan.snapshot.invocation) = (method, container.invocation)
    plan.isRunning = replicas.contains { replica in replica.state.status == "running" }
    func identity(at destination: String, in replica: ContainerInspection) -> String? {
      replica.mount(holding: destination)?.identity
    }
    for part in parts {
      if Set(replicas.map { replica in identity(at: part.destination, in: replica) }).count > 1 {
        plan.obstacles.append("its replicas have separate data")
      }
      let isHeld = containers.contains { other in
        other.service != container.service && other.state.status == "running"
          && other.mounts.contains { mount in mount.name == part.source }
      }
      if memoryVolumes.contains(part.source), !isHeld {
        plan.obstacles.append("\(part.destination) is on a tmpfs, which a stop empties")
      }
      if !part.isMountable { plan.obstacles.append("a path of its data has unusual characters") }
    }
    if container.state.status == "paused" { plan.obstacles.append("it is paused") }
    if container.isRemovedAtStop { plan.obstacles.append("a stop would delete its container") }
    if method == .stop, plan.isRunning {
      plan.obstacles += Self.memoryPaths(of: container).map { path in
        "\(path) is on a tmpfs, which a stop empties"
      }
    }
    return plan
  }

  private static func memoryPaths(of container: ContainerInspection) -> [String] {
    let mounted = container.mounts.filter { mount in mount.type == "tmpfs" }.map(\.destination)
    return (container.tmpfsPaths + mounted).filter { path in
      path.lastPathPart != "tmp" && !ContainerChanges.isDisposable(path)
        && !ContainerChanges.isLog(path)
    }
  }

  /// The plan with its size and an image that can restore it; nil if the parts are empty.
  private func measured(_ draft: SnapshotPlan) -> SnapshotPlan? {
    var plan = draft
    plan.obstacles = plan.obstacles.distinct()
    guard plan.obstacles.isEmpty else { return plan }
    let own = containers.filter { container in container.service == plan.snapshot.title }
    let images = (own + containers).map(\.imageID) + containers.map(\.image) + Self.shellImages
    let candidates = images.filter(ShellWord.isPlain).distinct()
    guard let index = candidates.firstIndex(where: hasShell) else {
      plan.obstacles = ["no image of the project has a shell for a restore; pull busybox"]
      return plan
    }
    plan.snapshot.helperImages = Array(candidates[index...])
    let parts = Array(plan.snapshot.parts.enumerated())
    let mounts = parts.map { number, part in
      let type = part.kind == .bind ? "bind" : "volume"
      return "--mount=type=\(type),source=\(part.source),target=/snapshot/\(number),readonly"
    }
    let paths = parts.map { number, part in "/snapshot/\(number)/\(part.subpath)" }
    let script = """
      for path; do for entry in "$path"* "$path".[!.]*; do
        [ ! -e "$entry" ] || { du -sk "$path" 2> /dev/null; break; }
      done; done; true
      """
    guard let sizes = run(script, paths, in: candidates[index], options: mounts) else {
      return plan
    }
    let numbers = sizes.split(separator: "\n").compactMap { line in
      UInt32(line.prefix(while: \.isNumber))
    }
    plan.kilobytes = numbers.map(Int.init).reduce(0, +)
    return sizes.isEmpty ? nil : plan
  }

  private func hasShell(_ image: String) -> Bool {
    run("command -v rm && command -v du && command -v df", [], in: image) != nil
  }

  /// Runs a script in a container of its own, which no diagnosis takes for a part of the project.
  private func run(
    _ script: String, _ arguments: [String], in image: String, options: [String] = []
  ) -> String? {
    let isolation = [
      "--pull=never", "--network=none", "--no-healthcheck", "--user=0:0", "--workdir=/",
      "--security-opt=label=disable", "--label=com.docker.compose.project=",
      "--label=com.docker.compose.service=", "--entrypoint=sh",
    ]
    return ask(["run", "--rm"] + isolation + options + [image, "-c", script, "sh"] + arguments)
  }

  private func ask(_ call: [String]) -> String? {
    site.output(of: call, variables: [:], seconds: Self.callSeconds)
  }
}
