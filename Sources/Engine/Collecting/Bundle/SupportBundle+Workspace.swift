import Analysis
import ComposeFile
import Docker
import Live

extension SupportBundle {
  /// The project that is surveyed in its folder.
  struct LocalProject {
    let project: ComposeProject
    let folder: ProjectFolder
    let images: EngineImages
  }

  /// Nil unless the containers are of one local project; the engine is asked for its images from now.
  func localProject(_ evidence: StackEvidence) -> LocalProject? {
    guard let project = evidence.writtenProject, Set(inspections.map(\.project)).count <= 1,
      let folder = source.projectFiles(inspections)?.folder,
      ReadableFolders(source.environment).contains(folder.isEmpty ? "." : folder)
    else { return nil }
    return LocalProject(
      project: project, folder: ProjectFolder(folder.isEmpty ? "." : folder),
      images: EngineImages(source, of: inspections))
  }

  /// The member on the project's folder; a saved bundle has none without a local project.
  mutating func workspaceMembers(
    _ start: Workspace, _ local: LocalProject?, listed: [ListedContainer]?,
    logs: [String: [UInt8]], isLocal: Bool
  ) -> [Member] {
    var workspace = start
    if let local {
      let all = listed ?? ListedContainer.list((try? source.program.query(.list(.init()))) ?? [])
      workspace.folder = local.folder.path
      let survey = WorkspaceSurvey(
        source: source, project: local.project, folder: local.folder, containers: inspections,
        images: local.images, ports: PortHolders(containers: all, isLocal: isLocal), logs: logs
      )
      workspace = survey.workspace(workspace)
      memory = StackMemory(survey, workspace)
      workspace.difference = memory?.difference
    } else if !workspace.isLive {
      return []
    }
    return [Member(name: Workspace.name, bytes: workspace.json, content: .kind(.workspace))]
  }
}
