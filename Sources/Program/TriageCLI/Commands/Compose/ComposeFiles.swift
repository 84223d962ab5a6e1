import Essentials
import Collecting
import Basics
import ComposeFile
import EvidenceFiles

/// The compose files of a command line, relative to the folder of the first one.
struct ComposeFiles {
  let files: [String]

  init(_ files: [String]) {
    self.files = files
  }

  /// The files that `docker compose` would take without options; none if it would find none.
  static func found(_ environment: [String: String]) -> [String] {
    let here = FileManager.default.currentDirectoryPath
    return (ProjectChoice(from: here, environment)?.files(environment) ?? [])
      .map { String($0.trimmingPrefix(here + "/")) }
  }

  /// The folder of the first file, with `/` at its end; empty for the current one.
  var folder: String { files.first?.folderPrefix ?? "" }

  /// The paths relative to that folder.
  var names: [String] { files.map(relative) }

  /// The path of any file relative to that folder.
  private func relative(_ file: String) -> String { String(file.trimmingPrefix(folder)) }

  /// Compose looks for a relative `--env-file` from the current folder.
  private func environmentPath(_ file: String) -> String {
    file.hasPrefix("/") || file.hasPrefix(folder)
      ? relative(file) : FileManager.default.currentDirectoryPath + "/" + file
  }

  /// The files of `COMPOSE_ENV_FILES`, from the project's folder; nil for `.env`.
  ///
  /// - Throws: That one of them cannot be read.
  func environmentFilesOfShell(_ commandContext: CommandContext) throws(UsageError) -> [String]? {
    let files = ProjectFiles.environmentFiles(named: [], shell: commandContext.environment)
    if let missing = files.first(where: { file in (try? commandContext.readFile(file)) == nil }) {
      throw UsageError(unreadable: missing, isFromShell: true)
    }
    return files.isEmpty ? nil : files.map(environmentPath)
  }

  /// The name of the project's folder; nil where the files are in a folder without a known name.
  private func folderName(_ environment: [String: String]) -> String? {
    let path = folder.isEmpty || folder == "./" ? environment["PWD"] ?? "" : folder
    return path.lastPathPart
  }

  /// Reads the project; texts may be UTF-8 or UTF-16.
  ///
  /// - Parameters:
  ///   - named: The files of `--env-file`; without any, those of `COMPOSE_ENV_FILES`, or `.env`.
  ///   - shell: The variables that are stronger than these files.
  ///   - commandContext: Reads the files.
  /// - Returns: The project, and what reads its files.
  /// - Throws: That one of the env files cannot be read.
  func project(
    environmentFiles named: [String], shell: [String: String] = [:],
    _ commandContext: CommandContext
  ) throws(UsageError) -> (project: ComposeProject, readFile: ComposeProject.FileReader) {
    let (folder, readFile) = (folder, commandContext.readFile)
    let environmentFiles = ProjectFiles.environmentFiles(
      named: named, shell: commandContext.environment)
    // A pipe gives its text only once.
    var variables: [String: [UInt8]] = [:]
    for file in environmentFiles {
      guard let bytes = try? readFile(file) else {
        throw UsageError(unreadable: file, isFromShell: named.isEmpty)
      }
      variables[environmentPath(file)] = PlainText.utf8(bytes)
    }
    let read: ComposeProject.FileReader = { [variables] path in
      if let bytes = variables[path] { return bytes }
      // An absolute path is not below the folder.
      let fullPath = path.hasPrefix("/") ? path : folder + path
      return (try? readFile(fullPath)).map(PlainText.utf8)
    }
    let project = ComposeProject(
      files: names, environment: shell,
      environmentFiles: environmentFiles.isEmpty ? nil : environmentFiles.map(environmentPath),
      folder: folderName(commandContext.environment), readFile: read)
    return (project, read)
  }
}
