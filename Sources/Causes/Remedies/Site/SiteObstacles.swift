import Basics
import ComposeFile
import Diagnosis
import Docker
import StackModel

/// What a remedy cannot do safely at a site.
struct SiteObstacles {
  let stack: Deployment
  let model: Stack

  private var site: Site { stack.site }

  func obstacles(to remedy: Remedy) -> [Remedy.Obstacle] {
    let recreated = remedy.operations.filter(\.recreates).map(\.service).distinct(by: \.service)
    return [mountedEdit(remedy), unsharedFolder(remedy)].compactMap { $0 }
      + recreated.compactMap(anonymousVolume) + recreated.compactMap(ofPodmanCompose)
      + recreated.compactMap(pullByPodmanCompose)
  }

  private func mountedEdit(_ remedy: Remedy) -> Remedy.Obstacle? {
    guard site.isRemote else { return nil }
    let mounted = model.services.flatMap { model.files.mounted(by: $0, in: model.project) }
    guard
      let file = remedy.files.first(where: { file in
        mounted.contains { ("/" + $0.path).hasSuffix("/" + file.path) }
      })
    else { return nil }
    return Remedy.Obstacle(
      .site, service: "",
      "The engine is remote, and mounts the \(file.path) of the server. Edit it there; an edit "
        + "on this machine has no effect.")
  }

  private func unsharedFolder(_ remedy: Remedy) -> Remedy.Obstacle? {
    let mountsFolder =
      remedy.operations.contains { $0.action == .useVolumes }
      || remedy.steps.contains { $0.appliesEdits && $0.operations.contains(where: \.savesData) }
    guard mountsFolder, !site.sharesProjectFolder else { return nil }
    return Remedy.Obstacle(
      .site, service: "",
      "The steps keep data in a folder of this machine, in whose place the engine would mount an "
        + "empty one. Carry them out on the engine's machine.", isDestructive: true)
  }

  /// Compose hands the anonymous volumes of a container to its successor; the others do not.
  private func anonymousVolume(of service: DeployedService) -> Remedy.Obstacle? {
    guard ![.compose, .portainer].contains(site.deployer),
      let mount = service.inspection?.mounts.first(where: \.isAnonymous)
    else { return nil }
    return Remedy.Obstacle(
      .unsavedData, service: service.service,
      "A new container of \(service.service) gets an empty \(mount.destination). To keep the data, "
        + "mount the volume \(mount.identity) there.", isDestructive: true)
  }

  /// podman-compose hands the file's policy to Podman, and has no option that overrides it.
  private func pullByPodmanCompose(_ service: DeployedService) -> Remedy.Obstacle? {
    guard site.deployer == .podmanCompose, let policy = service.pullPolicy,
      !["never", "missing", "if_not_present", "build"].contains(policy)
    else { return nil }
    return Remedy.Obstacle(
      .site, service: service.service,
      "With its pull_policy, a new container of \(service.service) may get a newer image, or none "
        + "if the registry does not answer. Set pull_policy to missing first.", isDestructive: true)
  }

  private func ofPodmanCompose(_ service: DeployedService) -> Remedy.Obstacle? {
    guard site.deployer == .podmanCompose, let container = service.inspection else { return nil }
    let dependents = stack.services.filter { $0.dependencies.contains(service.service) }
    // Each release starts the dependencies. Those after 1.0.3, whose hash is a constant, may replace
    // them, and tie a container to its dependents.
    let others =
      container.labels["io.podman.compose.config-hash"] == "123"
      ? service.dependencies.filter { stack[$0]?.inspection?.state.status == "exited" }
      : service.dependencies.union(dependents.map(\.service))
    let replicas = service.written?.replicaCount ?? 1 > 1 ? ["its replicas"] : []
    guard !others.isEmpty || !replicas.isEmpty else { return nil }
    return Remedy.Obstacle(
      .site, service: service.service,
      "podman-compose cannot recreate \(service.service) without "
        + "\((others.sorted() + replicas).listed(max: 4)). Make the edit, check that all data is on "
        + "named volumes, and then run podman-compose down and up -d.", isDestructive: true)
  }
}
