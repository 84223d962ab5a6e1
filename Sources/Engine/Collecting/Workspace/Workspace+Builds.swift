import Basics
import Builds
import ComposeFile
import Findings
import Intake
import StackModel

extension Workspace {
  private static let maxBuildFileBytes = 256 << 10

  /// Notes the listing of a project with builds, and returns the files that explain those builds.
  ///
  /// Those are Dockerfiles, ignore files, start scripts and nginx's configuration, and no source code.
  mutating func addBuilds(of project: ComposeProject, in folder: ProjectFolder) -> [CollectedStack
    .Member]
  {
    let built = project.services.prefix(64).filter { service in service.build != nil }
    guard !built.isEmpty else { return [] }
    let paths = built.flatMap { service -> [String] in
      guard let build = project.buildOptions(of: service).flatMap(folder.build) else { return [] }
      let scripts = build.neededStages.flatMap { stage in
        let executed = stage.steps.filter { step in step.keyword == "RUN" }.flatMap(\.words)
        return build.image(of: stage).scripts(startedBy: service.commandWords + executed)
      }
      let configuration = build.image?.copiedConfiguration(for: service).map(\.path) ?? []
      return [build.options.dockerfile, build.ignoreFile?.path].compactMap(\.self)
        + scripts.prefix(8) + configuration
    }
    let members = paths.distinct().compactMap { path -> CollectedStack.Member? in
      guard !folder.sources(of: project).isPrivate(path),
        let bytes = folder.bytes(of: path, limit: Self.maxBuildFileBytes), !bytes.contains(0)
      else { return nil }
      return CollectedStack.Member(name: path, bytes: bytes)
    }
    listing = folder.listing
    let ignored = built.flatMap { service in folder.ignoredSources(of: service, in: project) }
    listing?.ignoredSources = ignored.isEmpty ? nil : ignored.distinct()
    buildFiles = members.map(\.name)
    return members
  }

  /// Whether a report on this workspace is about the build of a service.
  func coversBuild(of service: String, in project: ComposeProject) -> Bool {
    let isAskedFor =
      namedService.map { name in name == service } ?? project[service: service]?.isActive
    return plan != nil || isWhole && isAskedFor == true
  }

  /// Whether a service has no image that was built after a time.
  func hasNoImage(
    of service: String, after time: Timestamp, in project: ComposeProject,
    named projectName: String? = nil, _ environment: [String: String]
  ) -> Bool {
    guard let known = services[service] else { return false }
    guard !known.lacksImage else { return true }
    let ofContainer = known.hasNewerImage ? nil : known.imageTime
    let defaultName = (plan?.project ?? projectName).map { name in "\(name)-\(service)" }
    let name = project[service: service]?.image?.value ?? defaultName
    guard let built = ofContainer ?? name.flatMap(ImageTags(environment).buildTime(of:)) else {
      // A busy engine may not have listed its images.
      return plan != nil
    }
    return built < time
  }
}

extension ProjectFolder {
  /// The paths that the build of a service copies, and that no clone has, since git ignores them.
  fileprivate func ignoredSources(of service: ComposeService, in project: ComposeProject)
    -> [String]
  {
    guard let build = project.buildOptions(of: service).flatMap(self.build) else { return [] }
    let copies = build.neededStages.flatMap(\.steps).compactMap(\.copy)
    let paths = copies.filter { copy in copy.from == nil }.flatMap(\.sources).filter(\.isLiteral)
      .map { source in build.projectPath(source.path) }
    return paths.filter { path in !exists(path) }.prefix(8).filter { path in
      sources(of: project).isIgnoredByGit(absent: path)
    }
  }
}
