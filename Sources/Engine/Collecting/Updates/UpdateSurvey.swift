import Basics
import Builds
import CauseSources
import ComposeFile
import Docker
import Failures
import Findings
import Health
import Intake
import Live
import StackModel

/// Asks the engine and the good states which versions a failing service had before.
struct UpdateSurvey {
  let survey: WorkspaceSurvey
  let memory: StackMemory
  let builds: [BuildHistory.Entry]

  private static let maxServices: Int = 4
  /// A container that has run for longer than this did not fail of its arrival.
  private static let maxRunningSeconds: Double = 7 * 86_400

  private var project: ComposeProject { survey.project }

  /// Notes the updates, and returns the manifests in which they can be pinned.
  func members(addingTo workspace: inout Workspace, failedBuild: BuildHistory.Record?)
    -> [CollectedStack.Member]
  {
    let failing = survey.services.compactMap { service in
      survey.container(of: service.name).flatMap { own in isFailing(own) ? (service, own) : nil }
    }
    var rebuilds: [String: Background<ImageHistory.Rebuild?>] = [:]
    for (service, container) in failing.prefix(Self.maxServices) {
      let good = memory.formerImages[service.name]
      if service.build == nil {
        workspace.services[service.name]?.imageHistory = survey.imageHistory(
          of: container, good: good)
      } else if workspace.site?.hasFiles != false {
        let built = workspace.services[service.name]?.imageTime
        rebuilds[service.name] = rebuild(of: service, container, good, built: built)
      }
      workspace.services[service.name]?.hasSucceeded = hasSucceeded(container)
    }
    for (name, search) in rebuilds { workspace.services[name]?.rebuild = search.value }
    if let failedBuild,
      let service = failedBuild.service.flatMap({ name in project[service: name] }),
      let rebuild = RebuildSearch(service, project, survey.folder, serviceBuilds(of: service))
        .ofFailure(among: builds, where: { record in record.entry == failedBuild.entry })
    {
      workspace.services[service.name]?.rebuild = rebuild
    }
    return workspace.addManifestsOfRebuilds(in: survey.folder, of: project)
  }

  private func isFailing(_ container: ContainerInspection) -> Bool {
    if container.isInTrouble || memory.difference.departure?.service == container.service {
      return true
    }
    guard container.state.isRunning, let created = container.created,
      Timestamp.systemTime.seconds(since: created) < Self.maxRunningSeconds,
      let log = memory.logs[container.service]
    else { return false }
    let hasOpenError = log.activity.errors.all.contains { error in
      !error.key.isWarning && !error.isHarmless
        && log.history.work(interruptedBy: error).contains { work in
          log.history.recovery(of: work) != .recovered
        }
    }
    return hasOpenError
      || log.activity.routes.contains { route in
        log.activity.openFailures(of: route) != nil || route.isAlwaysRefused
      }
  }

  private func hasSucceeded(_ container: ContainerInspection) -> Bool? {
    guard let log = memory.logs[container.service], let created = container.created,
      !log.history.failingRoutes(since: created).isEmpty
    else { return nil }
    let now = Timestamp.systemTime
    return FailingWork(
      log: log.lines, history: log.history, good: UsualActivity(log.lines, now: now),
      hasCrashed: false, banner: nil, now: now
    ).hasSucceeded(since: created)
  }

  private func serviceBuilds(of service: ComposeService) -> ServiceBuilds {
    ServiceBuilds(
      of: service, in: project, survey.folder, named: survey.containers.first?.project,
      BuildHistory(survey.source.program, environment: survey.source.environment))
  }

  /// Starts the search, so that those of several services run side by side.
  private func rebuild(
    of service: ComposeService, _ container: ContainerInspection, _ good: GoodState?,
    built: Timestamp?
  ) -> Background<ImageHistory.Rebuild?>? {
    guard !memory.unchangedImages.contains(service.name), let created = container.created else {
      return nil
    }
    var search = RebuildSearch(service, project, survey.folder, serviceBuilds(of: service))
    search.good = good
    search.editedSinceGood = memory.editedFiles[service.name] ?? [:]
    let earlier = builds.filter { entry in entry.started < created }
    return Background { [search, packages = survey.packages[service.name]] in
      search.of(container, built: built ?? created, among: earlier, packages: packages)
    }
  }
}

extension Workspace {
  private static let maxManifestBytes: Int = 128 << 10

  /// Notes and returns the manifests of the services whose rebuild has changed versions.
  mutating func addManifestsOfRebuilds(in folder: ProjectFolder, of project: ComposeProject)
    -> [CollectedStack.Member]
  {
    let paths = services.values.filter { known in known.rebuild != nil }.flatMap { known in
      (known.manifests ?? []).filter(\.isBuilt).prefix(4).map(\.path)
    }
    let members = Set(paths).subtracting(buildFiles ?? []).sorted().compactMap {
      path -> CollectedStack.Member? in
      guard !folder.sources(of: project).isPrivate(path) else { return nil }
      return folder.bytes(of: path, limit: Self.maxManifestBytes).map { bytes in
        CollectedStack.Member(name: path, bytes: bytes)
      }
    }
    if !members.isEmpty { buildFiles = (buildFiles ?? []) + members.map(\.name) }
    return members
  }
}
