import ComposeFile
import Diagnosis
import Docker
import Findings
import Intake
import Live
import StackModel

/// Looks at a project's folder, and asks the engine and compose what a start would meet.
///
/// It changes nothing. What cannot be read stays unknown.
struct WorkspaceSurvey {
  let source: LiveEvidence
  let project: ComposeProject
  let folder: ProjectFolder
  let containers: [ContainerInspection]
  let images: EngineImages
  /// The containers of all projects.
  let ports: PortHolders
  /// The log of each container, by its id.
  let logs: [String: [UInt8]]
  /// The packages of each service that the project builds.
  var packages: [String: ContainerPackages] = [:]

  private static let maxServices = 64
  static let maxFiles = 6
  private static let logTailBytes = 64 << 10

  var services: [ComposeService] { Array(project.services.prefix(Self.maxServices)) }

  func workspace(_ start: Workspace) -> Workspace {
    var workspace = start
    for service in services {
      workspace.services[service.name] = files(of: service)
    }
    addImages(to: &workspace)
    addObstacles(to: &workspace)
    if workspace.site?.hasFiles != false { askCompose(&workspace) }
    return workspace
  }

  func container(of service: String) -> ContainerInspection? {
    containers.first { $0.service == service && !$0.isOneOff }
  }

  // MARK: Files

  private func files(of service: ComposeService) -> Workspace.Service {
    let files = ServiceFiles(of: service, in: project, folder)
    let container = container(of: service.name)
    let log = (container.flatMap { logs[$0.id] } ?? []).suffix(Self.logTailBytes)
    var known = files.examined(for: log)
    known.missingBuildFile = files.missingBuildFile
    guard let container else { return known }
    let named = container.isInTrouble ? self.files(namedIn: log) : []
    for ofRole in files.byRole {
      let newestFirst = ofRole.sorted { $0.saved > $1.saved }
      known.files += newestFirst.prefix(Self.maxFiles)
      known.files += newestFirst.dropFirst(Self.maxFiles).filter { named.contains($0.path) }
    }
    lazy var ownEdits = OwnEdits(in: folder.path, environment: source.environment)
    for (index, file) in known.files.enumerated() where file.role == .mounted {
      let isNewer = file.saved > container.state.started ?? file.saved
      if isNewer, ownEdits.hasReloaded(file.path) { known.files[index].isReloaded = true }
    }
    known.files.sort { $0.saved > $1.saved }
    if container.state.hasFailed || container.state.isRestarting, service.build != nil {
      known.containerPaths = pathFacts(of: container, log: log)
    }
    if container.isInTrouble, service.build == nil { known.namedFiles = named }
    return known
  }

  // MARK: Engine

  func hasImage(_ name: String) -> Bool {
    !name.hasPrefix("-") && source.lines(["image", "inspect", "--format", "{{.Id}}", name]) != nil
  }

  private func addImages(to workspace: inout Workspace) {
    guard let images = images.ids else { return }
    let times = self.images.times
    lazy var all = self.images.allIDs()
    for service in services {
      guard let container = container(of: service.name) else {
        let project = workspace.plan?.project ?? containers.first?.project ?? ""
        let name = EngineImages.fullName(service.imageName(inProject: project)[...])
        guard images[name] == nil, !name.contains("@"), let all, all[name] == nil else { continue }
        let names = all.keys.sorted()
        workspace.services[service.name]?.lacksImage = true
        workspace.services[service.name]?.similarImage = Spelling.nearest(name, in: names)
        continue
      }
      let id = EngineImages.bareID(container.imageID[...])
      let named = images[EngineImages.fullName(container.image[...])] ?? id
      let isSame = named == id || source.program.hasSameImage(as: container, seconds: 10)
      workspace.services[service.name]?.imageTime = times[isSame ? named : id]
      workspace.services[service.name]?.hasNewerImage = !isSame
    }
  }

  private func addObstacles(to workspace: inout Workspace) {
    let waiting = services.filter { $0.isActive && container(of: $0.name)?.state.isRunning != true }
    for service in waiting {
      for mapping in service.ports.prefix(16) {
        guard let port = mapping.published?.lowerBound else { continue }
        workspace.portHolders["\(port)"] = ports.holder(of: mapping)
      }
      if let name = service.containerName?.value, container(of: service.name) == nil,
        let other = ports.containers.first(where: { $0.name == name })
      {
        workspace.nameHolders[name] = Workspace.Holder(
          name: name, isContainer: true, project: other.project)
      }
    }
    guard !waiting.isEmpty else { return }
    workspace.missingNetworks = missing(project.networks, "network")
    workspace.missingVolumes = missing(project.volumes, "volume")
  }

  private func missing(_ resources: [TopLevelResource], _ kind: String) -> [String: String] {
    let external = resources.filter(\.isExternal)
    guard !external.isEmpty, let names = source.lines([kind, "ls", "--format", "{{.Name}}"]) else {
      return [:]
    }
    return external.reduce(into: [:]) { missing, resource in
      let node = resource.node
      let name = (node["name"] ?? node[path: ["external", "name"]])?.text ?? resource.name
      if !names.contains(name[...]) { missing[resource.name] = name }
    }
  }

  // MARK: Compose

  /// Asks compose whether it accepts the files and would recreate a container, if they were edited.
  private func askCompose(_ workspace: inout Workspace) {
    let saved =
      (project.mainFiles
      + workspace.services.values.flatMap(\.files).filter {
        $0.role == .settings
      }.map(\.path)).compactMap(folder.timeOfSaving).max()
    let isEdited = containers.contains { ($0.created ?? .systemTime) < saved ?? .systemTime }
    // Compose would fetch a file that is included from a registry or a repository.
    let isRemote = project.warnings.contains(where: \.isOfRemoteFile)
    guard containers.isEmpty || isEdited, !isRemote,
      var invocation = ProjectLabels(containers, planned: workspace.planned).invocation,
      invocation.program == .compose
    else { return }
    invocation.profiles = ProjectLabels(containers, planned: workspace.planned).profiles(
      in: project)
    guard let options = invocation.options(isAbsolute: true) else { return }
    let (source, hasContainers) = (self.source, !containers.isEmpty)
    let pendingHashes = Background {
      hasContainers ? source.lines(["compose"] + options + ["config", "--hash", "*"]) : nil
    }
    let result = source.program.run(
      ["compose"] + options + ["config", "--quiet"], environment: source.environment, seconds: 10)
    let hashes = pendingHashes.value
    guard result.status == 0 else {
      guard result.status != nil, source.lines(["compose", "version"]) != nil else { return }
      workspace.isAccepted = false
      workspace.refusal = String(result.lastLine.trimmingPrefix("docker: "))
        .replacing(folder.path + "/", with: "")
      return
    }
    workspace.isAccepted = true
    let hasProvider = project.services.contains { $0.node["provider"] != nil }
    lazy var version = source.lines(["compose", "version", "--short"])?.first
    for words in (hashes ?? []).map({ $0.split(separator: " ").map(String.init) })
    where words.count == 2 {
      let label = container(of: words[0])?.labels["com.docker.compose.config-hash"]
      let isSame = label == words[1]
      // The printed hash also differs for a shared namespace, env files, variables of the shell,
      // and between releases of compose.
      let isReliable =
        !isSame && !hasProvider && project[service: words[0]].map(Self.hasStableHash) == true
        && version.flatMap { container(of: words[0])?.isMade(byCompose: String($0)) } != false
      workspace.services[words[0]]?.hasOtherSettings = isSame ? false : isReliable ? true : nil
    }
  }

  private static func hasStableHash(_ service: ComposeService) -> Bool {
    var uses: [VariableUse] = []
    service.node.collect(&uses)
    return service.environmentFiles.isEmpty && service.unsetPassThroughs.isEmpty
      && ["network_mode", "pid", "ipc", "volumes_from", "models"].allSatisfy {
        service.node[$0] == nil
      }
      && uses.allSatisfy { if case .set = $0.outcome { true } else { false } }
  }
}
