import StackModel
import Basics
package import Diagnosis
import Docker
import Live
import Remedies

/// Asks the engine and compose what a remedy's new containers would change or lose besides the
/// fault.
///
/// It changes nothing.
package struct RepairReview {
  let site: ProjectSite
  /// Whether a question without an answer is an obstacle, as it must be before a change.
  private let isStrict: Bool

  /// Some storage drivers compare every file of the image.
  var seconds: Double { isStrict ? 180 : 5 }

  package init(_ site: ProjectSite, isStrict: Bool) {
    self.site = site
    self.isStrict = isStrict
  }

  /// The remedies with the obstacles that the running stack shows and steps that save files, and a
  /// sentence on each question that was left open and is no obstacle.
  package func review(_ remedies: [Remedy]) -> (remedies: [Remedy], unanswered: [String]) {
    var services: [[String?]: ServiceReview] = [:]
    let (site, seconds) = (self.site, self.seconds)
    let isAnyApplicable = remedies.contains { remedy in remedy.isApplicable && !remedy.isFinal }
    let surroundings = Background { isAnyApplicable ? Surroundings(site, seconds: seconds) : nil }
    var sessions: [String: RemedyEffect.Concern?] = [:]
    var unanswered: [String] = []
    let reviewed = remedies.map { remedy in
      var remedy = remedy
      remedy.steps.removeAll { $0.operations.contains(where: \.keepsCopy) }
      let renewing = remedy.operations.filter { $0.recreates || $0.action == .update }
      // The old container is removed before podman-compose runs, so that must be known to work.
      if isStrict, renewing.contains(where: { $0.invocation?.program == .podman }),
        site.refusal(of: renewing) != nil
      {
        let warning = "podman-compose is not installed, or does not accept the project's files."
        remedy.obstacles.append(Remedy.Obstacle(.site, service: "", warning, isDestructive: true))
      }
      for operation in renewing.distinct(by: \.service.service) {
        let key = [operation.service.service, remedy.deployedSetting]
        guard
          let service = services[key]
            ?? ServiceReview(operation, of: remedy, site, seconds: seconds)
        else {
          remedy.obstacles += operation.recreates ? unseen(operation) : []
          continue
        }
        services[key] = service
        let open = complete(&remedy, by: service, operation)
        if isStrict { remedy.obstacles += open } else { unanswered += open.map(\.warning) }
      }
      if remedy.dataMove != nil {
        // The user's edit of the mount is what a move deploys, so the question names it.
        for obstacle in remedy.obstacles where obstacle.kind == .otherChanges {
          remedy.effect.add(.init(obstacle.warning))
        }
        remedy.obstacles.removeAll { obstacle in obstacle.kind == .otherChanges }
      }
      guard !remedy.isFinal else { return remedy }
      for container in site.containers
      where remedy.ended.contains(container.service) && !container.isOneOff {
        let concern =
          sessions[container.id] ?? ExecProcesses.concern(in: container, site, seconds: seconds)
        sessions.updateValue(concern, forKey: container.id)
        if let concern { remedy.effect.add(concern) }
      }
      guard remedy.isApplicable else { return remedy }
      remedy.obstacles += filesInMemory(endedBy: remedy)
      let unknown = RemedyEffect.Concern("Could not check the engine's other containers.")
      let outside = surroundings.value?.concerns(about: remedy)
      if outside == nil, !isStrict { unanswered.append(unknown.text) }
      for concern in outside ?? (isStrict ? [unknown] : []) { remedy.effect.add(concern) }
      return remedy
    }
    return (reviewed, unanswered.distinct())
  }

  private func filesInMemory(endedBy remedy: Remedy) -> [Remedy.Obstacle] {
    let known = remedy.obstacles.filter { $0.kind == .unsavedData }.map(\.service)
    let ended = remedy.ended.subtracting(known)
    return site.containers.filter { $0.hasProcess && ended.contains($0.service) }
      .compactMap { MemoryFiles.obstacle(in: $0, root: $0.rootOnHost) }
  }

  /// Adds what is known of one service, and returns the obstacles that could not be ruled out.
  private func complete(
    _ remedy: inout Remedy, by service: ServiceReview, _ operation: ContainerOperation
  )
    -> [Remedy.Obstacle]
  {
    let name = operation.service.service
    var open: [Remedy.Obstacle] = []
    if let changes = service.otherChanges {
      // Compose's answer replaces what the files gave, which do not tell the variables of the shell.
      let isKnown = remedy.deployedSetting != nil && !remedy.isApplicable
      if !isKnown { remedy.obstacles.removeAll { $0.service == name && $0.kind == .otherChanges } }
      remedy.obstacles += changes.filter { $0.kind != .otherChanges || !isKnown }
    } else if remedy.deployedSetting == nil || remedy.isApplicable {
      let warning =
        "Could not check whether recreating \(name) would also deploy other changes."
      open.append(Remedy.Obstacle(.otherChanges, service: name, warning))
    }
    guard operation.recreates || service.otherChanges != [],
      !remedy.operations.contains(where: { $0.savesData && $0.service.service == name })
    else { return open }
    guard let files = service.unsavedFiles else {
      let warning =
        "Could not check \(name) for files outside volumes, which a new container would lose."
      return open + [Remedy.Obstacle(.unsavedData, service: name, warning, isDestructive: true)]
    }
    if !remedy.obstacles.contains(where: { $0.service == name && $0.kind == .unsavedData }) {
      remedy.obstacles += files.compactMap(\.obstacle)
    }
    let copies = files.flatMap { $0.copies(before: operation) }
    if !copies.isEmpty,
      let index = remedy.steps.firstIndex(where: { $0.operations.contains(operation) })
    {
      let step = Remedy.Step(
        "Save the files that \(name) keeps outside volumes", operations: copies)
      remedy.steps.insert(step, at: index)
    }
    return open
  }

  /// The obstacles for a service whose containers exist, and were not among those analysed.
  private func unseen(_ operation: ContainerOperation) -> [Remedy.Obstacle] {
    let name = operation.service.service
    let ids = site.text(of: operation.compose + ["ps", "--all", "--quiet", name], seconds: seconds)
    guard ids?.isEmpty != true else { return [] }
    let warning =
      "\(name) would be recreated too, and was not checked; name the whole project, \(site.name)."
    return [.otherChanges, .unsavedData].map { Remedy.Obstacle($0, service: name, warning) }
  }
}

extension ContainerOperation {
  /// The arguments of `docker` before a verb of compose, for any folder.
  var compose: [String] { ["compose"] + (invocation?.options(isAbsolute: true) ?? []) }
}
