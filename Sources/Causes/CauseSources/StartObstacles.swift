import Basics
import ComposeFile
import Diagnosis
import Docker
import Findings
import Intake

/// Finds what keeps `docker compose up` from creating the containers that are missing.
struct StartObstacles: CauseSource {
  let stack: ObservedStack
  let project: ComposeProject
  let workspace: Workspace

  func candidates(for incidents: [IncidentSymptoms]) -> [Candidate] {
    var causes = all
    if let service = workspace.namedService.flatMap({ project[service: $0] }),
      stack.container(of: service.name) == nil, !service.isActive || causes.isEmpty
    {
      causes = [notStarted(service)]
    } else if !workspace.isWhole {
      return []
    } else if workspace.plan == nil, workspace.namedService == nil {
      // People start only a part of a file, so a service without a container is no fault by itself.
      return causes.map(\.cause).map {
        Candidate(
          risk: ComposeState(rawValue: $0.id) ?? .notStarted, of: $0.service, $0.title + ".")
      }
    }
    return (causes.isEmpty ? [notStarted] : causes).map { obstacle in
      var cause = obstacle
      (cause.ground, cause.link) = (.noContainer, .proof)
      cause.remedy?.obstacles += [namesake].compactMap { $0 }
      return cause
    }
  }

  /// The active services without a container.
  var missing: [ComposeService] {
    project.services.filter { service in
      service.isActive && service.replicas?.value != 0 && stack.container(of: service.name) == nil
    }
  }

  /// The obstacles, in the order in which compose meets them.
  var all: [Candidate] {
    let services = missing
    let external = [true, false].flatMap { externals(areNetworks: $0, services) }
    let ports = services.compactMap { TakenPort(stack: stack).expected(for: $0) }
    return (services.compactMap(image) + external + services.compactMap(name) + ports)
      .distinct(by: \.cause.id)
  }

  /// The cause for a project without any container and without an obstacle.
  var notStarted: Candidate {
    let name = workspace.plan?.project ?? "the project"
    var cause = Candidate(.notStarted, "Nothing was started: \(name) has no container")
    let lacking = missing.filter { workspace.services[$0.name]?.lacksImage == true }
    cause.cause.facts = lacking.prefix(3).map { service in
      guard service.build == nil, let image = service.image else {
        return "The image of \(service.name) is not built yet. If its build fails, pipe the output "
          + "of docker compose build 2>&1 into logtriage."
      }
      let similar = workspace.services[service.name]?.similarImage
      return "\(image.value) (\(image.origin)) is not on this machine and has to be pulled"
        + (similar.map { "; \($0) is here." } ?? ".")
    }
    cause.advise([start("Start the project")])
    return cause
  }

  /// What a start would do to a project of the same name; only the user can accept that.
  var namesake: Remedy.Obstacle? {
    workspace.plan?.otherFolder.map { folder in
      Remedy.Obstacle(
        .otherChanges, service: "",
        "A project of the same name was started in \(folder). Starting this one replaces its "
          + "containers and uses its volumes; -p gives this one another name.")
    }
  }

  /// The cause for a service that the user asks about, and that has no container.
  func notStarted(_ service: ComposeService) -> Candidate {
    let name = service.name
    guard !service.isActive, let profile = service.profiles.first else {
      var cause = Candidate(.notStarted, "\(name) was not started", service: name)
      cause.advise([Remedy.Step("Start \(name)", command: stack.compose(stack.starting(name)))])
      return cause
    }
    var cause = Candidate(
      .profileInactive, "\(name) was not started: its profile is not active", service: name)
    cause.mark(profile.value, in: line(profile.origin), "compose starts it only with this profile")
    let command = stack.compose(["--profile", profile.value] + stack.starting(name))
    cause.advise([Remedy.Step("Start \(name) with the profile \(profile.value)", command: command)])
    return cause
  }

  private func start(_ action: String = "Start what is missing") -> Remedy.Step {
    let isFresh = workspace.plan != nil
    return Remedy.Step(
      action,
      command: isFresh ? stack.compose("up", "-d") : stack.compose("up", "-d", "--no-recreate"))
  }

  private func line(_ origin: SettingOrigin) -> Evidence {
    stack.line(origin.line, of: origin.file)
  }

  private func image(_ service: ComposeService) -> Candidate? {
    let (name, known) = (service.name, workspace.services[service.name])
    guard known?.lacksImage == true else { return nil }
    if let file = known?.missingBuildFile, let origin = service.node["build"]?.origin {
      var cause = Candidate(.buildFailed, "\(name) cannot be built", service: name)
      cause.mark("build", in: line(origin), "\(file) does not exist")
      cause.advise([Remedy.Step("Create \(file), or correct the path under build"), start()])
      return cause
    }
    guard service.build == nil, service.node["pull_policy"]?.text == "never",
      let image = service.image
    else { return nil }
    var cause = Candidate(.imageMissing, "\(name) has no image", service: name)
    cause.mark(image.value, in: line(image.origin), "not on this machine, and pull_policy is never")
    let action =
      known?.similarImage.map { "Write \($0) there, if that image is meant" }
      ?? "Build or pull \(image.value), or correct its name"
    cause.advise([Remedy.Step(action), start()])
    return cause
  }

  private func externals(areNetworks: Bool, _ services: [ComposeService]) -> [Candidate] {
    let absent = areNetworks ? workspace.missingNetworks : workspace.missingVolumes
    let used = services.flatMap { service in
      areNetworks ? service.networks.map(\.name) : service.volumes.compactMap(\.source)
    }
    return (areNetworks ? project.networks : project.volumes).compactMap { resource in
      guard let name = absent[resource.name], used.contains(resource.name) else { return nil }
      var cause = Self.external(name, isNetwork: areNetworks, then: start())
      let origin = (resource.node["external"] ?? resource.node).origin
      cause.mark("external", in: line(origin), "compose does not create \(name)")
      return cause
    }
  }

  /// The cause for an external network or volume that does not exist.
  static func external(_ name: String, isNetwork: Bool, then start: Remedy.Step?) -> Candidate {
    let kind = isNetwork ? "network" : "volume"
    var cause = Candidate(
      .externalMissing, "The external \(kind) \(name) does not exist", failureClass: .engine)
    let create = Remedy.Step(
      "Create the \(kind), or start the project that creates it",
      command: ShellWord.quoted(name).map { "docker \(kind) create \($0)" })
    let danger = "A new volume is empty. If \(name) should hold data, look for its real name first."
    cause.advise([create] + [start].compactMap { $0 }, danger: isNetwork ? nil : danger)
    return cause
  }

  private func name(_ service: ComposeService) -> Candidate? {
    guard let name = service.containerName, let holder = workspace.nameHolders[name.value] else {
      return nil
    }
    var cause = Candidate(
      .nameTaken, "\(service.name) cannot be created: its container name is taken",
      service: service.name)
    let owner = holder.project.map { "of the project \($0)" } ?? "outside of compose"
    cause.mark(name.value, in: line(name.origin), "a container \(owner) has this name")
    cause.advise([Remedy.Step("Remove container_name, or choose another name"), start()])
    return cause
  }
}
