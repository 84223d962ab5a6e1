import Findings
import Basics
import Builds
import ComposeFile
import EvidenceFiles
import FileMismatches
package import Intake
import Live
import LogStream
import Platform
import StackModel

/// Finds the project of a piped or saved log that is read in its folder.
///
/// The engine is asked only for the history of a piped build that has failed.
package struct SavedLogProject {
  private let choice: ProjectChoice?
  private let environment: [String: String]
  private let folder: ProjectFolder

  private static let tailBytes = 128 << 10
  private static let maxDockerfiles = 32

  /// The compose project at or above a folder, or else that folder with its Dockerfiles.
  package init?(at start: String, _ environment: [String: String]) {
    self.environment = environment
    choice = ProjectChoice(from: start, environment)
    folder = ProjectFolder(choice?.folder ?? start)
    guard ReadableFolders(environment).contains(folder.path) else { return nil }
  }

  /// The sources at some paths, with the files of the folder's project if the logs fit it.
  package static func sources(
    _ paths: [String], _ environment: [String: String], in start: String = "."
  ) -> [EvidenceSource] {
    let named = paths.map(EvidenceSource.path)
    guard paths.allSatisfy({ path in FileSystem.kind(of: path) == .file }),
      !paths.contains(where: { path in [".tar", ".tgz", ".zip"].contains(where: path.containsBytes)
      }),
      let project = SavedLogProject(at: start, environment), project.hasFiles,
      case let areInside = paths.allSatisfy({ path in
        FolderProject.resolved(path).isWithin(project.folder.path)
      }),
      let files = project.files(for: EvidenceIntake(named), trustsFileNames: areInside)
    else { return named }
    return named + [.collected(files)]
  }

  /// Whether there is a compose file or a Dockerfile, in the folder or directly below it.
  package var hasFiles: Bool {
    isProjectFolder || topNames.contains { name in folder.exists(name + "/Dockerfile") }
  }

  /// Whether the folder is one project; one with Dockerfiles somewhere below may hold many.
  var isProjectFolder: Bool {
    choice != nil || topNames.contains(where: Self.marksProject) || nestedProject != nil
  }

  /// The folder with its compose project, for a search of its sources.
  var local: LocalProject {
    let project = choice?.project(environment)
    var local = LocalProject(folder: folder.path, building: project, environment)
    local.compose = local.compose ?? project ?? nestedProject
    return local
  }

  /// The compose project of a subfolder such as `deploy`, if it builds from outside of that subfolder.
  private var nestedProject: ComposeProject? {
    guard choice == nil else { return nil }
    let files = topNames.sorted().compactMap { name in
      FolderProject.file(in: "\(folder.path)/\(name)").map { file in "\(name)/\(file)" }
    }
    guard files.count == 1 else { return nil }
    let project = ComposeProject(files: files) { path in
      folder.bytes(of: path, limit: SourcePolicy.maxFileBytes)
    }
    let contexts = project.services.compactMap(project.buildOptions).map(\.context)
    let own = ImagePath.parent(of: files[0])
    return contexts.allSatisfy { context in context.isWithin(own) } ? nil : project
  }

  private var topNames: [String] { (try? FileSystem.names(in: folder.path, limit: 500)) ?? [] }

  /// Whether a name is that of a Dockerfile or of a compose file such as `compose.dev.yaml`.
  private static func marksProject(_ name: String) -> Bool {
    Dockerfile.isName(name) || name.matches(glob: "*compose*.y*ml")
  }

  /// The project's files if each input has a fact that fits them and none that contradicts; else only
  /// its folder, with the doubt.
  ///
  /// Nil if the inputs are more than logs.
  ///
  /// The name of a file counts only within the project, since anybody may send an `api.log`.
  package func files(
    for intake: EvidenceIntake, pipedTail: [UInt8] = [], trustsFileNames: Bool = false
  ) -> CollectedStack? {
    guard !intake.files.isEmpty,
      intake.files.allSatisfy({ file in file.kind.isLog || file.kind == .composeOutput })
    else { return nil }
    let project = choice?.project(environment)
    let owners =
      trustsFileNames ? LogOwners(project, []).owners(of: intake.files(.log), logged: []) : [:]
    let inputs = intake.files.map { file in
      let tail =
        file.entry.isRereadable
        ? try? file.tail(Self.tailBytes, within: EvidenceReader.maxFileBytes) : pipedTail
      var input = LogFit.Input(file, tail: tail ?? [], namedAfter: owners[file.path])
      input.isOwn = trustsFileNames || !file.entry.isRereadable
      return input
    }
    if let project, let fit = LogFit(inputs, project, folder, trustsNames: true) {
      return files(
        of: project, fit, failure: pipedTail.isEmpty ? nil : inputs.firstResult(\.file.failedBuild),
        setup: SetupSurvey(inputs, fit, project, folder, environment, pipedTail: pipedTail))
    }
    let fits = standaloneProjects(for: inputs, besides: project).compactMap { standalone in
      LogFit(inputs, standalone, folder, trustsNames: false).map { fit in
        (project: standalone, fit: fit)
      }
    }
    if fits.count == 1 { return files(of: fits[0].project, fits[0].fit, setup: nil) }
    guard isProjectFolder || folder.exists(".git") else { return nil }
    var stack = CollectedStack(name: folder.path, members: [], problems: [])
    stack.project = local
    stack.project?.isInDoubt = true
    stack.project?.contradiction = Self.contradiction(in: inputs, to: project)
    return stack
  }

  private static func contradiction(in inputs: [LogFit.Input], to project: ComposeProject?)
    -> String?
  {
    if inputs.contains(where: { input in input.file.failedBuild != nil }) {
      return project?.hasOuterBuild == true
        ? "its build context is outside of this folder; run logtriage in the build context"
        : "none of its builds has this step at this line"
    }
    let prefixes = inputs.filter { input in input.file.kind == .composeLog }.flatMap(\.prefixes)
    let unknown = prefixes.filter { prefix in
      ContainerServices.service(of: prefix, in: project) == nil
    }
    return unknown.isEmpty
      ? nil
      : "it has no service \(unknown.map(ContainerName.service).distinct().listed(max: 2))"
  }

  /// A project of one service for each Dockerfile that no compose file names.
  private func standaloneProjects(for inputs: [LogFit.Input], besides project: ComposeProject?)
    -> [ComposeProject]
  {
    let failure = inputs.firstResult(\.file.failedBuild)
    let prefixes = inputs.flatMap(\.prefixes).map(ContainerName.service).distinct()
    let name =
      prefixes.first ?? failure?.service ?? ProjectName.normalized(folder.path.lastPathPart ?? "")
    // A build whose context lies outside of the project may use any of its Dockerfiles.
    guard prefixes.count <= 1, project?.hasOuterBuild != true else { return [] }
    let used =
      project?.services.compactMap { service in project?.buildOptions(of: service)?.dockerfile }
      ?? []
    // Only a failed step tells which of several Dockerfiles was built.
    let paths =
      failure == nil
      ? ["Dockerfile", "Containerfile"].filter(folder.exists)
      : folder.listing.files.filter(Dockerfile.isName)
    let unused = paths.filter { path in
      !used.contains(path)
        && (name + path).allSatisfy { character in character.isAlphanumeric(or: "/._-") }
        && failure?.quoted?.source.lastPathPart ?? path.lastPathPart == path.lastPathPart
    }
    return unused.prefix(Self.maxDockerfiles).map { path in
      let context = context(of: path)
      let dockerfile = ImagePath.remainder(of: path, below: context) ?? path
      let text =
        "services: {'\(name)': {build: {context: './\(context)', dockerfile: '\(dockerfile)'}}}"
      return ComposeProject(files: ["-"], environmentFiles: []) { _ in Array(text.utf8) }
    }
  }

  /// The context that a compose file gives; else the Dockerfile's folder, or the project's if more
  /// sources of `COPY` exist there.
  private func context(of dockerfile: String) -> String {
    let builds = nestedProject.map { project in project.services.compactMap(project.buildOptions) }
    if let build = builds?.first(where: { build in build.dockerfile == dockerfile }),
      ImagePath.remainder(of: dockerfile, below: build.context) != nil,
      build.context.allSatisfy({ character in character.isAlphanumeric(or: "/._-") })
    {
      return build.context
    }
    func existingSources(in context: String) -> Int {
      let copies =
        folder.build(Build.Options(dockerfile: dockerfile, context: context))?.contextCopies ?? []
      return copies.flatMap(\.sources).count { source in
        folder.exists(ImagePath.joined(context, source.path))
      }
    }
    let own = ImagePath.parent(of: dockerfile)
    return existingSources(in: "") > existingSources(in: own) ? "" : own
  }

  /// `setup` is nil for a Dockerfile without a compose file.
  private func files(
    of project: ComposeProject, _ fit: LogFit, failure: FailedBuild? = nil, setup: SetupSurvey?
  ) -> CollectedStack {
    var workspace = Workspace(folder: folder.path)
    workspace.isWhole = false
    workspace.isOfSavedLog = true
    workspace.inferredWriters = Set(fit.owners.values).sorted()
    workspace.services = fit.services
    workspace.refusal = fit.refusal
    var members = workspace.addBuilds(of: project, in: folder)
    var privateTexts: [String] = []
    if let setup {
      workspace.environmentFiles = choice?.environmentFiles(environment)
      members += setup.members(addingTo: &workspace)
      if let failure { addRebuild(ending: failure, of: project, to: &workspace) }
      members += workspace.addManifestsOfRebuilds(in: folder, of: project)
      var files = ProjectMembers.all(of: project, folder: folder.path + "/") { name in
        folder.bytes(of: name, limit: 4 << 20).map(PlainText.utf8)
      }
      privateTexts = files.removePrivateFiles(of: folder.sources(of: project))
      members += files
    } else if let service = project.services.first {
      workspace.services[service.name]?.standaloneBuild = project.buildOptions(of: service)
    }
    members.append(
      CollectedStack.Member(name: Workspace.name, bytes: workspace.json, content: .kind(.workspace))
    )
    var stack = CollectedStack(
      name: folder.path, members: members.distinct(by: \.name), problems: [])
    stack.logOwners = fit.owners
    stack.project = local
    stack.formerTexts = privateTexts
    return stack
  }

  /// Compares a piped build with the one before it, if the builder has recorded the same error.
  private func addRebuild(
    ending failure: FailedBuild, of project: ComposeProject, to workspace: inout Workspace
  ) {
    guard let ending = failure.ending?.text, !ending.isEmpty else { return }
    let history = BuildHistory(
      LiveEvidence(environment: environment).program, environment: environment)
    let entries = history.entries()
    guard entries.contains(where: \.hasError) else { return }
    let services = project.services.filter { service in
      project.buildOptions(of: service).flatMap(folder.build).flatMap { build in
        failure.step(in: build)
      } != nil
        && failure.service ?? service.name == service.name
    }
    for service in services.prefix(2) {
      let builds = ServiceBuilds(of: service, in: project, folder, named: nil, history)
      workspace.services[service.name]?.rebuild = RebuildSearch(service, project, folder, builds)
        .ofFailure(among: entries) { record in
          !record.error.isEmpty && (ending.contains(record.error) || record.error.contains(ending))
        }
    }
  }
}

extension ComposeProject {
  fileprivate var hasOuterBuild: Bool {
    services.contains { service in
      service.build != nil && service.node[path: ["build", "dockerfile_inline"]] == nil
        && buildOptions(of: service) == nil
    }
  }
}
