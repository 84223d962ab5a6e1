import Findings
import Basics
import Builds
import ComposeFile
import EvidenceFiles
import FileMismatches
package import Intake
import LogStream
import Platform
import StackModel

/// Finds the project of a piped or saved log that is read in its folder; the engine is not asked.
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

  /// Whether there is a compose file, or a Dockerfile in the folder or directly below it.
  package var hasFiles: Bool {
    guard choice == nil else { return true }
    let names = (try? FileSystem.names(in: folder.path, limit: 500)) ?? []
    return names.contains { name in Dockerfile.isName(name) || folder.exists(name + "/Dockerfile") }
  }

  /// The project's files; nil unless each input has a fact that fits them, and none that contradicts.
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
      return LogFit.Input(file, tail: tail ?? [], namedAfter: owners[file.path])
    }
    if let project, let fit = LogFit(inputs, project, folder, trustsNames: true) {
      return files(of: project, fit, isWritten: true)
    }
    let fits = standaloneProjects(for: inputs, besides: project).compactMap { standalone in
      LogFit(inputs, standalone, folder, trustsNames: false).map { fit in
        (project: standalone, fit: fit)
      }
    }
    return fits.count == 1 ? files(of: fits[0].project, fits[0].fit, isWritten: false) : nil
  }

  /// A project of one service for each Dockerfile that no compose file names.
  private func standaloneProjects(for inputs: [LogFit.Input], besides project: ComposeProject?)
    -> [ComposeProject]
  {
    let failure = inputs.firstResult(\.file.failedBuild)
    let prefixes = inputs.flatMap(\.prefixes).map(ContainerName.service).distinct()
    let name =
      prefixes.first ?? failure?.service ?? ProjectName.normalized(folder.path.lastPathPart ?? "")
    guard prefixes.count <= 1 else { return [] }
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

  /// The Dockerfile's folder, or the project's if more sources of `COPY` exist there.
  private func context(of dockerfile: String) -> String {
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

  private func files(of project: ComposeProject, _ fit: LogFit, isWritten: Bool) -> CollectedStack {
    var workspace = Workspace(folder: folder.path)
    workspace.isWhole = false
    workspace.isOfSavedLog = true
    workspace.services = fit.services
    workspace.refusal = fit.refusal
    var members = workspace.addBuilds(of: project, in: folder)
    if isWritten {
      members += ProjectMembers.all(of: project, folder: folder.path + "/") { name in
        folder.bytes(of: name, limit: 4 << 20).map(PlainText.utf8)
      }
    } else if let service = project.services.first {
      workspace.services[service.name]?.standaloneBuild = project.buildOptions(of: service)
    }
    members.append(
      CollectedStack.Member(name: Workspace.name, bytes: workspace.json, content: .kind(.workspace))
    )
    var stack = CollectedStack(
      name: folder.path, members: members.distinct(by: \.name), problems: [])
    stack.logOwners = fit.owners
    return stack
  }
}
