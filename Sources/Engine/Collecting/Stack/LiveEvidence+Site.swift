import Basics
import ComposeFile
import Docker
import Intake
import Live
import Platform
import StackModel

extension LiveEvidence {
  private static let maxNeighbours = 500

  /// Whether the engine runs on another computer; `info` is asked only for a port of this one.
  func isRemote(_ info: @autoclosure () -> EngineInfo) -> Bool {
    guard EngineLocation(environment: environment) == .local else { return true }
    guard EngineLocation.usesNetwork(environment) else { return false }
    let info = info()
    return info.virtualMachine == nil && info.hostName ?? Machine.hostName != Machine.hostName
  }

  /// Whether podman-compose would start a project; no container says so yet.
  var plansPodmanCompose: Bool {
    program.isPodman && DockerProgram.isInstalled("podman-compose", environment)
  }

  /// The evidence with its whole site; without files, the containers describe the project.
  func evidence(of containers: [ContainerInspection], engine: EngineInfo, sharedNetworks: [String])
    -> StackEvidence
  {
    var evidence = evidence(of: Reading(inspections: containers))
    var site = Site(containers, engine: engine)
    (site.hasFiles, site.deniedFiles) = (evidence.site.hasFiles, evidence.site.deniedFiles)
    (site.isRemote, site.isMac) = (isRemote(engine), !Machine.runsContainers)
    site.isPodman = site.isPodman || program.isPodman
    if containers.isEmpty, plansPodmanCompose { site.deployer = .podmanCompose }
    if site.isMac, !site.isRemote { site.virtualMachine = site.virtualMachine ?? .other }
    if !site.hasFiles {
      let limit = ReadableFolders(environment)
      site.sharedNetworks = sharedNetworks
      site.mountedSettings = MountedSettings.sources(of: containers).filter(limit.contains)
      evidence.described = DescribedProject(containers, at: site)
      if let folder = site.settingsFolder {
        evidence.readFile = LocalProjectFiles(folder: folder + "/", limit: limit).read
      }
    }
    if site.isRemote, let project = evidence.writtenProject ?? evidence.described?.project {
      evidence.readFile = MountedSettings.reader(
        of: project, containers, program, otherwise: evidence.readFile)
    }
    evidence.site = site
    return evidence
  }

  /// What surrounds some containers that have no files.
  ///
  /// - Returns: The ids of the containers of the same project, or of none, that their settings name or
  ///   mean; and the networks on which further containers may answer to a name.
  func surroundings(
    of chosen: [ContainerInspection], among known: [ListedContainer]?, bringsPeers: Bool,
    engine: EngineInfo
  )
    -> (peers: [String], sharedNetworks: [String])
  {
    let listed = known ?? (try? program.containers()) ?? []
    let ids = listed.map(\.id).filter { id in !chosen.contains { $0.id == id } }
    let own = Set(chosen.flatMap(\.networks).map(\.name))
    // `inspect` fails if one container is gone, and still describes the others.
    let json = DockerInvocation.inspect(Array(ids.prefix(Self.maxNeighbours))).arguments.map {
      program.run($0, environment: environment, seconds: 20, joinsErrors: false).output
    }
    guard let others = try? ContainerInspection.list(json: json ?? []) else {
      return ([], ids.isEmpty ? [] : own.sorted())
    }
    let (related, foreign) = (
      others.filter { bringsPeers && $0.project == chosen.first?.project },
      others.filter { !bringsPeers || $0.project != chosen.first?.project }
    )
    let shared = Set(foreign.flatMap(\.networks).map(\.name))
    // Only a common network shows that plain containers belong together.
    let joining = own.subtracting(DescribedProject.builtInNetworks)
    let near = related.filter {
      $0.project != nil || $0.networks.contains { joining.contains($0.name) }
    }
    let all = evidence(of: chosen + near, engine: engine, sharedNetworks: shared.sorted())
    let wanted = near.isEmpty ? [] : Self.peers(of: chosen.map(\.service), in: all)
    var peers = near.filter { wanted.contains($0.service) }
    if chosen.first?.project == nil {
      let meant = Self.meantContainers(of: chosen, in: all, among: related)
      // A host name in the code shows only in the log, which is read later.
      let hasFailed = chosen.contains(where: \.hasFailed)
      let running = near.filter(\.state.isRunning)
      let onlyNeighbour = hasFailed && running.count == 1 ? running : []
      peers = (peers + meant + onlyNeighbour).distinct(by: \.id)
    }
    let networks = Set((chosen + peers).flatMap(\.networks).map(\.name))
    let unseen = chosen.first?.project == nil ? networks.subtracting(own) : []
    return (peers.map(\.id), networks.intersection(shared).union(unseen).sorted())
  }

  /// The plain containers that the hosts in some containers' settings mean, on whatever network.
  private static func meantContainers(
    of clients: [ContainerInspection], in evidence: StackEvidence,
    among others: [ContainerInspection]
  ) -> [ContainerInspection] {
    let model = model(of: evidence)
    return clients.flatMap { client in
      let connections = model.service(named: client.service).map(model.connections(of:)) ?? []
      return connections.compactMap { connection -> ContainerInspection? in
        guard connection.endpoint.isPlainName, model.server(of: connection) == nil,
          let meant = MeantContainer(
            host: connection.endpoint.host, product: connection.product, of: client, among: others),
          // A container that works has no use for a guess.
          meant.isNamed || client.hasFailed
        else { return nil }
        return meant.container
      }
    }
  }

  private static func model(of evidence: StackEvidence) -> Stack {
    let files = ProjectMembers.all(
      of: evidence, folder: evidence.site.settingsFolder.map { $0 + "/" }, logs: [])
    let input = InputFiles(paths: files.map(\.name)) { path in
      files.first { $0.name == path }?.bytes
    }
    return Stack(
      evidence.described?.project, files: input, engine: evidence.engine, site: evidence.site)
  }

  /// The services that some services connect to, directly or not, or would with a corrected host.
  private static func peers(of names: [String], in evidence: StackEvidence) -> Set<String> {
    let model = model(of: evidence)
    var (found, open) = (Set(names), names)
    while let next = open.popLast() {
      let meant = model.mismatches.filter { $0.client == next }.compactMap(\.server)
      open += model.servers(of: next).union(meant).filter { found.insert($0).inserted }
    }
    return found
  }
}
