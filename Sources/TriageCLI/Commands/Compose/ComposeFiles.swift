import ComposeFile
import EvidenceFiles

/// The compose files of a command line, seen from the folder of the first one.
struct ComposeFiles {
  /// As compose has it.
  static let environmentOption = OptionSyntax(
    "--env-file", .file, isRepeatable: true,
    summary: "read the project's variables from FILE instead of .env")

  let files: [String]

  init(_ files: [String]) {
    self.files = files
  }

  /// The folder of the first file, with `/` at its end; empty for the current one.
  var folder: String {
    files.first?.lastIndex(of: "/").map { String(files[0][...$0]) } ?? ""
  }

  /// The files seen from that folder.
  var names: [String] {
    files.map(seen)
  }

  /// Any file seen from that folder.
  func seen(_ file: String) -> String {
    file.hasPrefix(folder) ? String(file.dropFirst(folder.count)) : file
  }

  /// The name of the project's folder; nil where the files are in a folder without a known name.
  func folderName(_ environment: [String: String]) -> String? {
    let path = folder.isEmpty || folder == "./" ? environment["PWD"] ?? "" : folder
    return path.split(separator: "/").last.map(String.init)
  }

  /// Reads the project; texts may be UTF-8 or UTF-16.
  ///
  /// The environment files are those of the command line; without any it is `.env`.
  func project(
    environmentFiles: [String], _ commandContext: CommandContext
  ) -> (project: ComposeProject, readFile: ComposeProject.FileReader) {
    let (folder, readFile) = (folder, commandContext.readFile)
    let read: ComposeProject.FileReader = { path in
      // What was named with a path of its own is not below the folder.
      let place = path.hasPrefix("/") ? path : folder + path
      return (try? readFile(place)).map(PlainText.utf8)
    }
    let project = ComposeProject(
      files: names,
      environmentFiles: environmentFiles.isEmpty ? nil : environmentFiles.map(seen),
      folder: folderName(commandContext.environment), readFile: read)
    return (project, read)
  }
}
