import Basics
import Intake
import StackModel
package import ComposeFile
package import Docker
import Live
import Platform

/// The compose project that a command line means, found as `docker compose` finds it.
package struct ProjectChoice: Equatable, Sendable {
  /// The values of `-p`, `-f`, `--env-file` and `--profile`; paths are from the current folder.
  package struct Options: Equatable, Sendable {
    package var name: String?
    package var files: [String]
    package var environmentFiles: [String]
    package var profiles: [String]

    package init(
      name: String? = nil, files: [String] = [], environmentFiles: [String] = [],
      profiles: [String] = []
    ) {
      (self.name, self.files) = (name, files)
      (self.environmentFiles, self.profiles) = (environmentFiles, profiles)
    }

    package var isEmpty: Bool { self == Options() }

    /// The options as words of a command line.
    package var words: [String] {
      let pairs: [(String, [String])] = [
        ("-p", name.map { [$0] } ?? []), ("-f", files), ("--env-file", environmentFiles),
        ("--profile", profiles),
      ]
      return pairs.flatMap { option, values in values.flatMap { [option, $0] } }
    }
  }

  /// The project folder, absolute.
  package let folder: String
  /// The options, with paths that are relative to that folder or absolute.
  package private(set) var options: Options
  /// The project name that `-p` or the shell gives.
  let name: String?
  /// The service that the user asks about.
  package var service: String?
  /// The folder in which compose would be run; nil where the containers have named the files.
  private let start: String?

  /// The project that was started from a folder, whatever its options were.
  package init(folder: String) {
    (self.folder, options, name) = (FolderProject.resolved(folder), Options(), nil)
    start = self.folder
  }

  /// Finds the folder of the first named file, or the nearest one at or above with a compose file.
  ///
  /// Without either, it takes the only compose file in the folder, whatever that is called.
  package init?(from start: String, options: Options = Options(), _ environment: [String: String]) {
    func absolute(_ path: String) -> String { Self.absolute(path, from: start) }
    let listed = environment["COMPOSE_FILE"]?.split(separator: ":").map(String.init) ?? []
    var files = (options.files.isEmpty ? listed : options.files).map(absolute)
    let parts = FolderProject.resolved(start).split(separator: "/")
    let above = (0...parts.count).reversed().map { "/" + parts.prefix($0).joined(separator: "/") }
    let nearest = files.isEmpty ? above.first(where: FolderProject.isProject) : nil
    // A project that `-p` names is looked up in the engine, which knows its files.
    if files.isEmpty, nearest == nil, options.name == nil {
      files = Self.unusuallyNamedFile(in: start).map { name in [absolute(name)] } ?? []
    }
    guard let folder = files.first.map({ FolderProject.resolved($0.folderPrefix) }) ?? nearest
    else { return nil }
    (self.folder, self.start) = (folder, FolderProject.resolved(start))
    self.options = options
    self.options.files = files.map { String($0.trimmingPrefix(folder + "/")) }
    self.options.environmentFiles = options.environmentFiles.map {
      String(absolute($0).trimmingPrefix(folder + "/"))
    }
    name = options.name ?? environment["COMPOSE_PROJECT_NAME"].flatMap { $0.isEmpty ? nil : $0 }
  }

  private static func absolute(_ path: String, from start: String) -> String {
    let whole = path.hasPrefix("/") ? path : "\(start)/\(path)"
    return FolderProject.resolved(whole.folderPrefix) + "/" + (whole.lastPathPart ?? "")
  }

  /// The only compose file in a folder, whose name Compose takes only with `-f`.
  ///
  /// Of several, only one that is a usual name in another case counts: `Docker-compose.yml`.
  private static func unusuallyNamedFile(in folder: String) -> String? {
    let names = ((try? FileSystem.names(in: folder, limit: 500)) ?? []).filter { name in
      name.lowercased().matches(glob: "*compose*.y*ml") && !name.lowercased().contains("override")
    }
    let usual = names.filter { name in ProjectFiles.names.contains(name.lowercased()) }
    let candidates = usual.isEmpty ? names : usual
    return candidates.count == 1 ? candidates[0] : nil
  }

  /// The project with the files that its containers were made from; nil if the engine has none.
  package init?(started name: String, profiles: [String], _ environment: [String: String]) {
    let program = DockerProgram(environment: environment)
    guard let ids = try? program.containers(ContainerChoice(project: name)).map(\.id),
      let invocation = ProjectLabels(program.inspections(of: ids)).invocation,
      !invocation.files.isEmpty
    else { return nil }
    (folder, self.name, start) = (invocation.folder, name, nil)
    options = Options(
      name: name, files: invocation.files, environmentFiles: invocation.environmentFiles ?? [],
      profiles: profiles)
  }

  /// The name that the project's containers have, or will have once it is started.
  package func nameInEngine(_ environment: [String: String]) -> String {
    if let name { return name }
    let listed = try? DockerProgram(environment: environment).containers()
    return name(among: listed ?? [], environment) ?? defaultName(environment)
  }

  /// The path of a project file from any folder.
  package func path(_ file: String) -> String { file.hasPrefix("/") ? file : "\(folder)/\(file)" }

  /// The env files of the options or the shell, with paths as in `options`; nil for `.env`.
  package func environmentFiles(_ environment: [String: String]) -> [String]? {
    var files = options.environmentFiles
    if files.isEmpty, let start {
      files = ProjectFiles.environmentFiles(named: [], shell: environment).map { file in
        String(Self.absolute(file, from: start).trimmingPrefix(folder + "/"))
      }
    }
    return files.isEmpty ? nil : files
  }

  /// The compose files that compose would read, as paths from any folder.
  package func files(_ environment: [String: String]) -> [String] {
    project(environment).mainFiles.map(path)
  }

  /// Whether the files have a service of this name, active or not.
  package func has(service: String, _ environment: [String: String]) -> Bool {
    project(environment)[service: service] != nil
  }

  /// Reads the project as compose would with these options.
  package func project(_ environment: [String: String]) -> ComposeProject {
    ComposeProject(
      files: options.files, environment: environment.filter { $0.key != "COMPOSE_FILE" },
      profiles: options.profiles, environmentFiles: environmentFiles(environment),
      folder: folder.lastPathPart, readFile: reader(environment))
  }

  func reader(_ environment: [String: String]) -> ComposeProject.FileReader {
    LocalProjectFiles(folder: folder + "/", limit: ReadableFolders(environment)).read
  }

  /// The project among the engine's containers; nil if it has none.
  package func name(among listed: [ListedContainer], _ environment: [String: String]) -> String? {
    if let name { return listed.contains { $0.project == name } ? name : nil }
    let own = listed.filter { $0.folder.map(FolderProject.resolved) == folder && !$0.isOneOff }
    // Several projects may have been started from one folder.
    let names = own.compactMap(\.project).distinct()
    if names.isEmpty { return deployedElsewhere(among: listed, environment) }
    guard names.count > 1 else { return names.first }
    let usual = defaultName(environment)
    return names.contains(usual) ? usual : names.first
  }

  /// The project of this name on a server, whose folder there has another path.
  ///
  /// On a local engine, a project of the same name in another folder is another project.
  private func deployedElsewhere(among listed: [ListedContainer], _ environment: [String: String])
    -> String?
  {
    let name = defaultName(environment)
    guard let folder = listed.first(where: { $0.project == name })?.folder else { return nil }
    let isTunnel = EngineLocation.usesNetwork(environment) && !FolderProject.isProject(folder)
    return isTunnel || EngineLocation(environment: environment) != .local ? name : nil
  }

  private func defaultName(_ environment: [String: String]) -> String {
    if let name = environment["COMPOSE_PROJECT_NAME"], !name.isEmpty { return name }
    let (project, variable) = (project(environment), "COMPOSE_PROJECT_NAME=")
    let lines = project.environmentFiles.compactMap(reader(environment)).flatMap {
      String(decoding: $0, as: UTF8.self).split(whereSeparator: \.isNewline)
    }
    let assigned = lines.last { $0.hasPrefix(variable) }.map {
      String($0.dropFirst(variable.count))
    }
    return ProjectName.normalized(assigned ?? project.name?.value ?? folder.lastPathPart ?? "")
  }

  /// How compose would start the project.
  func plan(beside listed: [ListedContainer], _ environment: [String: String]) -> Workspace.Plan {
    // Printed commands name the env files, so that they work in another folder or shell too.
    var options = options
    options.environmentFiles = environmentFiles(environment) ?? []
    var plan = Workspace.Plan(
      project: name ?? defaultName(environment), files: project(environment).mainFiles,
      environmentFiles: environmentFiles(environment), options: options.words)
    plan.otherFolder = listed.first { $0.project == plan.project && !$0.isOneOff }?.folder
    return plan
  }
}
