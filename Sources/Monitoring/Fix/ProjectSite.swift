import Analysis
import Basics
package import Docker
package import Live

/// A running compose project with local files, on which `fix --apply` acts.
package struct ProjectSite {
  package let name: String
  /// The folder of the first compose file, to which the paths of edits are relative.
  package let folder: String
  /// `compose` with the options that select the project, whatever the current folder is.
  package let compose: [String]
  private let program: DockerProgram
  private let environment: [String: String]

  /// Long enough for a build, or for a dependency to become healthy.
  private static let commandSeconds = 600.0
  private static let maxCheckedFiles = 24

  package init(_ containers: [ContainerInspection], _ environment: [String: String])
    throws(FixFailure)
  {
    let labels = ProjectLabels(containers)
    let files = LiveEvidence.composeFiles(containers)
    guard let name = labels.name, let first = files.first else {
      throw FixFailure(
        reason: "--apply needs one running compose project whose files are on this machine; run it "
          + "in the folder of the compose file", kind: .usage)
    }
    self.name = name
    folder = FolderProject.resolved(first.lastIndex(of: "/").map { String(first[...$0]) } ?? ".")
    compose =
      ["compose", "-p", name]
      + (labels.folder.isEmpty ? [] : ["--project-directory", labels.folder])
      + files.flatMap { ["-f", $0] }
      + (labels.environmentFiles ?? []).flatMap { ["--env-file", $0] }
    program = DockerProgram(environment: environment)
    // That variable would make `up` delete the containers of services that the files do not have.
    self.environment = environment.merging(["COMPOSE_REMOVE_ORPHANS": "false"]) { $1 }
  }

  /// The resolved path of an edited file; nil if it is outside the folder, also through a link.
  package func resolvedPath(of path: String) -> String? {
    let resolvedPath = FolderProject.resolved(path.hasPrefix("/") ? path : "\(folder)/\(path)")
    return resolvedPath.hasPrefix(folder + "/") ? resolvedPath : nil
  }

  /// Runs `docker compose` on the project.
  package func run(_ arguments: [String]) -> DockerProgram.Result {
    program.run(compose + arguments, environment: environment, seconds: Self.commandSeconds)
  }

  // MARK: Unsaved data

  /// Why a new container would lose data; nil where the container has written none into itself.
  func unsavedData(in container: ContainerInspection) -> String? {
    // Some storage drivers compare every file of the image.
    let diff = program.run(["diff", container.id], environment: environment, seconds: 180)
    guard diff.status == 0 else {
      return "\(container.service) may hold data that is on no volume (\(diff.lastLine))"
    }
    let paths = ContainerChanges(String(decoding: diff.output, as: UTF8.self))
      .possibleData(beside: container.mounts.map(\.destination))
    // The archive of an empty file or folder is one header and the closing blocks.
    let filled = paths.enumerated().first { index, path in
      guard index < Self.maxCheckedFiles else { return true }
      let archive = program.run(
        ["cp", "\(container.id):\(path)", "-"], environment: environment, seconds: 30, limit: 4096)
      return archive.status == nil || archive.output.count > 1536
    }
    return filled.map { "\(container.service) holds \($0.element), which is on no volume" }
  }
}

/// What `docker diff` lists of a container.
struct ContainerChanges {
  private let paths: [String]

  /// Folders of temporary data that a program recreates at each start.
  private static let scratch = [
    "/tmp", "/run", "/dev", "/etc", "/var/run", "/var/tmp", "/var/cache", "/var/log", "/var/lock",
  ]
  private static let scratchNames: Set<Substring> = [
    "__pycache__", ".cache", ".npm", "cache", "tmp", "log", "logs", "node_modules",
  ]
  private static let scratchEndings = [".pid", ".log", ".pyc", ".sock", ".lock", "autosave.json"]

  init(_ text: String) {
    paths = text.split(separator: "\n").filter { $0.hasPrefix("A /") || $0.hasPrefix("C /") }
      .map { String($0.dropFirst(2)) }
  }

  /// The files and empty folders that were added or changed, other than scratch and mount points.
  ///
  /// `A /app/shop.db` may be data; `A /app/__pycache__/a.pyc` is not.
  func possibleData(beside mounts: [String]) -> [String] {
    let parents = Set(paths.map { $0[..<($0.lastIndex(of: "/") ?? $0.startIndex)] })
    return paths.filter { path in
      !parents.contains(path[...])
        && !(Self.scratch + mounts).contains { path.isWithin($0) }
        && !mounts.contains { $0.hasPrefix(path + "/") }
        && Self.scratchNames.isDisjoint(with: path.split(separator: "/"))
        && !Self.scratchEndings.contains(where: path.hasSuffix)
    }
  }
}
