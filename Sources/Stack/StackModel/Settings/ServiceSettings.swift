import ComposeFile

extension ComposeService {
  private static let maxVariables = 512

  /// All settings that the service's program gets, in a stable order.
  ///
  /// `running` holds the variables of its container, among them those of the image.
  func programSettings(
    files: [MountedFile], running: [String: String], readFile: ComposeProject.FileReader?
  ) -> [Setting] {
    var result = environment.prefix(Self.maxVariables).map { variable in
      var setting = Setting(variable.name, variable.value, of: name, .variable, at: variable.origin)
      (setting.written, setting.variables) = (variable.written, variable.variables)
      return setting
    }
    result += CommandSettings(service: self, readFile: readFile).settings
    result += volumes.map { Setting("volumes", $0.target, of: name, .mount, at: $0.origin) }
    result += files.filter(\.holdsSettings).flatMap {
      FileSettings(service: name, file: $0).settings
    }
    let written = Set(environment.map(\.name))
    result += running.filter { !written.contains($0.key) }.sorted { $0.key < $1.key }
      .prefix(Self.maxVariables)
      .map { Setting($0.key, $0.value, of: name, .unwritten, at: origin) }
    for index in result.indices { result[index].index = index }
    return result
  }
}
