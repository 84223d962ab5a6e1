import Failures
import Findings
import Analysis
import ComposeFile
import Docker
import Intake
import Live
import StackModel

extension SupportBundle {
  /// The project that is surveyed in its folder.
  struct SurveyedProject {
    let project: ComposeProject
    let folder: ProjectFolder
    let images: EngineImages
    /// The builder's records; none for a project that builds nothing.
    let builds: Background<[BuildHistory.Entry]>
  }

  /// The project folder, or else that of the mounted settings, with a closing slash.
  func folder(at site: Site) -> String? {
    site.hasFiles ? source.projectFiles(inspections)?.folder : site.settingsFolder.map { $0 + "/" }
  }

  /// Nil unless the containers are of one local project; the engine is asked for its images from now.
  func localProject(_ evidence: StackEvidence) -> SurveyedProject? {
    guard var project = evidence.writtenProject ?? evidence.described?.project,
      Set(inspections.map(\.project)).count <= 1,
      let folder = folder(at: evidence.site),
      ReadableFolders(source.environment).contains(folder.isEmpty ? "." : folder)
    else { return nil }
    // What a remote engine mounts is not in this folder, so no edit here is a change of it.
    for index in project.services.indices where evidence.site.isRemote {
      project.services[index].volumes = project.services[index].volumes.map { written in
        var mount = written
        mount.source = written.projectSource.map { folder + $0 } ?? written.source
        return mount
      }
    }
    let history = BuildHistory(source.program, environment: source.environment)
    let isBuilt = project.services.contains { service in service.build != nil }
    let absent = project.services.filter { service in
      !inspections.contains { container in container.service == service.name && !container.isOneOff
      }
    }
    let others = absent.map { service in
      service.imageName(inProject: inspections.first?.project ?? "")
    }
    return SurveyedProject(
      project: project, folder: ProjectFolder(folder.isEmpty ? "." : folder),
      images: EngineImages(source, of: inspections, others: others),
      builds: Background { isBuilt ? history.entries() : [] })
  }

  /// The member on the project's site and folder.
  mutating func workspaceMembers(
    _ start: Workspace, _ local: SurveyedProject?, listed: [ListedContainer]?,
    logs: [String: [UInt8]], isLocal: Bool
  ) -> [Member] {
    var workspace = start
    var buildFiles: [Member] = []
    if let local {
      let all = listed ?? (try? source.program.containers()) ?? []
      workspace.folder = local.folder.path
      if workspace.site?.hasFiles != false {
        sourceFolder = LocalProject(
          folder: local.folder.path, building: local.project, source.environment)
      }
      var survey = WorkspaceSurvey(
        source: source, project: local.project, folder: local.folder, containers: inspections,
        images: local.images, ports: PortHolders(containers: all, isLocal: isLocal), logs: logs
      )
      survey.findPackages()
      workspace = survey.workspace(workspace)
      buildFiles = workspace.addBuilds(of: local.project, in: local.folder)
      let setup = SetupSurvey(
        project: local.project, folder: local.folder, environment: source.environment,
        logs: survey.logTails, engine: survey)
      if workspace.site?.hasFiles != false { buildFiles += setup.members(addingTo: &workspace) }
      let failedBuilds = FailedBuildStore(of: local.folder.path, source.environment)
      if local.images.ids != nil { failedBuilds?.forgetBuilt(in: local.project, workspace) }
      let recorded = RecordedBuildFailure(survey: survey, workspace: workspace)
        .found(among: local.builds.value)
      if let output = recorded?.member ?? failedBuilds?.member(for: local.project, workspace) {
        buildFiles.append(output)
      }
      if isRedacted {
        let cut = Stack(local.project).cutPasswords.map(\.location)
        workspace.cutAtDollar = cut.isEmpty ? nil : cut
      }
      let memory = StackMemory(survey, workspace, rules: knowledge?.value.index)
      self.memory = memory
      workspace.difference = memory.difference
      buildFiles += UpdateSurvey(survey: survey, memory: memory, builds: local.builds.value)
        .members(addingTo: &workspace, failedBuild: recorded?.record)
    }
    return buildFiles + [Self.member(workspace)]
  }

  static func member(_ workspace: Workspace) -> Member {
    Member(name: Workspace.name, bytes: workspace.json, content: .kind(.workspace))
  }

  /// The member with the history of the collected services and period, given their logs by container.
  func historyMembers(logs: [String: [UInt8]] = [:]) -> [Member] {
    let starts = since == nil ? logs.compactMapValues { log in StampedLog.time(of: log[...]) } : [:]
    var history = HistoryKeeper(of: inspections, source.environment).history(logStarts: starts)
    history.select(since: since.flatMap { TimeBound($0) }?.time(end: .systemTime)) { _ in true }
    guard !history.isEmpty else { return [] }
    return [Member(name: StackHistory.name, bytes: history.json, content: .kind(.workspace))]
  }
}
