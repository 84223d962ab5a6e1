import Essentials
import Collecting

extension ProjectChoice.Options {
  init(_ words: CommandWords) {
    self.init(
      name: words["--project-name"] ?? words["--project"], files: words.all("--file"),
      environmentFiles: words.all("--env-file"), profiles: words.all("--profile"))
  }

  /// The project that `-f`, `--env-file` or `--profile` select; nil without them.
  ///
  /// With `-p`, the folder need not hold a compose file, and the name alone selects the containers.
  func project(
    _ environment: [String: String], in folder: String = FileManager.default.currentDirectoryPath
  ) throws(UsageError) -> ProjectChoice? {
    guard self != Self(name: name) else { return nil }
    guard let project = ProjectChoice(from: folder, options: self, environment) else {
      if name != nil { return nil }
      throw UsageError("no compose file is in this folder or above it; name one with -f")
    }
    try project.requireNamedFiles()
    return project
  }
}

extension ProjectChoice {
  /// Refuses a file of `-f` or `--env-file` that cannot be read, as compose does.
  func requireNamedFiles() throws(UsageError) {
    let named = (options.files + options.environmentFiles).map(path)
    if let missing = named.first(where: { !FileManager.default.isReadableFile(atPath: $0) }) {
      throw UsageError("\(missing) cannot be read")
    }
  }
}
