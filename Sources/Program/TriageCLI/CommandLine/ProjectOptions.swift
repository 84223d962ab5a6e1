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
    try project.requireNamedFiles(environment)
    return project
  }
}

extension ProjectChoice {
  /// Refuses a file of `-f`, `--env-file` or `COMPOSE_ENV_FILES` that cannot be read, as compose does.
  func requireNamedFiles(_ environment: [String: String]) throws(UsageError) {
    let named = options.files + options.environmentFiles
    for file in named + (environmentFiles(environment) ?? [])
    where !FileManager.default.isReadableFile(atPath: path(file)) {
      throw UsageError(unreadable: path(file), isFromShell: !named.contains(file))
    }
  }
}

extension UsageError {
  /// The error for a file of a project, which says so if `COMPOSE_ENV_FILES` has named it.
  init(unreadable path: String, isFromShell: Bool) {
    self.init("\(path)\(isFromShell ? ", which COMPOSE_ENV_FILES names," : "") cannot be read")
  }
}
