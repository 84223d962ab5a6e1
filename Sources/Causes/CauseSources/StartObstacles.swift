import StackModel
import Basics
import ComposeFile
import Diagnosis
import Findings
import Intake
import Remedies

/// Finds what keeps `docker compose up` from creating the containers that are missing.
struct StartObstacles: CauseSource {
  let stack: ObservedStack
  let project: ComposeProject
  let workspace: Workspace

  func candidates(besideIncidentsOf roots: [String]) -> [Candidate] {
    guard stack.evidence.failedBuild == nil else { return [] }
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
      var candidate = obstacle
      (candidate.ground, candidate.link) = (.noContainer, .observed)
      guard let namesake else { return candidate }
      // No step may start a project that would take over the containers of another.
      if case .corrected(let correction, _) = candidate.repair {
        candidate.advise(stack.advice.correct(correction.action))
      }
      candidate.remedy?.obstacles.append(namesake)
      return candidate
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
    var candidate = Candidate(.notStarted, "Nothing was started: \(name) has no container")
    let lacking = missing.filter { workspace.services[$0.name]?.lacksImage == true }
    candidate.cause.facts = lacking.prefix(3).map { service in
      guard service.build == nil, let image = service.image else {
        return "The image of \(service.name) is not built yet. If its build fails, pipe the output "
          + "of docker compose build 2>&1 into logtriage."
      }
      let similar = workspace.services[service.name]?.similarImage
      return "\(image.value) (\(image.origin)) is not on this machine and has to be pulled"
        + (similar.map { "; \($0) is here." } ?? ".")
    }
    candidate.advise(stack.advice.startProject)
    if let correction = MissingEnvironment(stack: stack).correctionBeforeStart {
      candidate.repair = .corrected(correction, service: nil)
    }
    return candidate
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
      var candidate = Candidate(.notStarted, "\(name) was not started", service: name)
      candidate.advise(stack.advice.start(name, by: stack.starting(name)))
      return candidate
    }
    var candidate = Candidate(
      .profileInactive, "\(name) was not started: its profile is not active", service: name)
    candidate.mark(
      profile.value, in: stack.line(at: profile.origin), "compose starts it only with this profile")
    candidate.advise(stack.advice.start(name, profile: profile.value, by: stack.starting(name)))
    return candidate
  }

  private func image(_ service: ComposeService) -> Candidate? {
    let (name, known) = (service.name, workspace.services[service.name])
    guard known?.lacksImage == true else { return nil }
    let proven = FailedBuildCause(stack: stack).proven(for: name)
    if let proven, proven.repair != nil || known?.missingBuildFile == nil { return proven }
    if let file = known?.missingBuildFile, let origin = service.node["build"]?.origin {
      var candidate = Candidate(.buildFailed, "\(name) cannot be built", service: name)
      candidate.mark("build", in: stack.line(at: origin), "\(file) does not exist")
      candidate.advise(stack.advice.provideBuildFile(file))
      return candidate
    }
    guard service.build == nil, service.node["pull_policy"]?.text == "never",
      let image = service.image,
      !project.services.contains(where: { other in
        other.build != nil && other.image?.value == image.value
      })
    else { return nil }
    var candidate = Candidate(.imageMissing, "\(name) has no image", service: name)
    candidate.mark(
      image.value, in: stack.line(at: image.origin), "not on this machine, and pull_policy is never"
    )
    candidate.advise(stack.advice.provideImage(image.value, similar: known?.similarImage))
    return candidate
  }

  private func externals(areNetworks: Bool, _ services: [ComposeService]) -> [Candidate] {
    let absent = areNetworks ? workspace.missingNetworks : workspace.missingVolumes
    let used = services.flatMap { service in
      areNetworks ? service.networks.map(\.name) : service.volumes.compactMap(\.source)
    }
    return (areNetworks ? project.networks : project.volumes).compactMap { resource in
      guard let name = absent[resource.name], used.contains(resource.name) else { return nil }
      var candidate = stack.missingExternal(name, isNetwork: areNetworks, thenStarts: true)
      let origin = (resource.node["external"] ?? resource.node).origin
      candidate.mark("external", in: stack.line(at: origin), "compose does not create \(name)")
      return candidate
    }
  }

  private func name(_ service: ComposeService) -> Candidate? {
    guard let name = service.containerName, let holder = workspace.nameHolders[name.value] else {
      return nil
    }
    var candidate = Candidate(
      .nameTaken, "\(service.name) cannot be created: its container name is taken",
      service: service.name)
    let owner = holder.project.map { "of the project \($0)" } ?? "outside of compose"
    candidate.mark(
      name.value, in: stack.line(at: name.origin), "a container \(owner) has this name")
    candidate.advise(stack.advice.renameContainer)
    return candidate
  }
}

extension ObservedStack {
  /// The cause for an external network or volume that does not exist.
  func missingExternal(_ name: String, isNetwork: Bool, thenStarts: Bool) -> Candidate {
    let title = "The external \(isNetwork ? "network" : "volume") \(name) does not exist"
    var candidate = Candidate(.externalMissing, title, failureClass: .engine)
    candidate.advise(advice.createExternal(name, isNetwork: isNetwork, thenStarts: thenStarts))
    return candidate
  }
}
