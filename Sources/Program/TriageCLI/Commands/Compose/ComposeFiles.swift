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

  /// The name of the project's folder; nil where the files are in a folder without a known name.
  private func folderName(_ environment: [String: String]) -> String? {
    let path = folder.isEmpty || folder == "./" ? environment["PWD"] ?? "" : folder
    return path.lastPathPart
  }

  /// Reads the project; texts may be UTF-8 or UTF-16.
  ///
  /// The environment files are those of the command line; without any it is `.env`.
  func project(
    environmentFiles: [String], _ commandContext: CommandContext
  ) -> (project: ComposeProject, readFile: ComposeProject.FileReader) {
    let (folder, readFile) = (folder, commandContext.readFile)
    let read: ComposeProject.FileReader = { path in
      // An absolute path is not below the folder.
      let fullPath = path.hasPrefix("/") ? path : folder + path
      return (try? readFile(fullPath)).map(PlainText.utf8)
    }
    let project = ComposeProject(
      files: names,
      environmentFiles: environmentFiles.isEmpty ? nil : environmentFiles.map(relative),
      folder: folderName(commandContext.environment), readFile: read)
    return (project, read)
  }
}
