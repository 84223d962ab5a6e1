import Analysis
import Docker
import Live

extension SupportBundle {
  /// The member on the project's folder; none unless the containers are of one local project.
  func workspaceMembers(
    _ start: Workspace, _ evidence: StackEvidence, listed: [ListedContainer]?,
    logs: [String: [UInt8]], isLocal: Bool
  ) -> [Member] {
    var workspace = start
    if let project = evidence.writtenProject, Set(inspections.map(\.project)).count <= 1,
      let folder = source.projectFiles(inspections)?.folder,
      ReadableFolders(source.environment).contains(folder.isEmpty ? "." : folder)
    {
      let folder = ProjectFolder(folder.isEmpty ? "." : folder)
      let all = listed ?? ListedContainer.list((try? source.program.query(.list(.init()))) ?? [])
      workspace.folder = folder.path
      workspace = WorkspaceSurvey(
        source: source, project: project, folder: folder, containers: inspections,
        ports: PortHolders(containers: all, isLocal: isLocal), logs: logs
      ).workspace(workspace)
    } else if !workspace.isLive {
      return []
    }
    return [Member(name: Workspace.name, bytes: workspace.json)]
  }
}
