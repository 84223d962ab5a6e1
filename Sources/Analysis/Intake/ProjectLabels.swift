import Diagnosis
package import Docker

/// The start options of a compose project, from container labels
/// (`docker/compose pkg/api/labels.go`).
package struct ProjectLabels {
  /// The project's name; nil without containers, and where they are of several projects.
  package let name: String?
  /// What `--env-file` named; nil for `.env`.
  package let environmentFiles: [String]?
  /// The compose files, in order; empty where the labels name none.
  let files: [String]
  /// The folder that the project was started in; empty where the labels name none.
  package let folder: String

  package init(_ inspections: [ContainerInspection]) {
    let names = Set(inspections.compactMap(\.project))
    name = names.count == 1 ? names.first : nil
    func label(_ key: String) -> String? {
      let full = "com.docker.compose.project." + key
      return inspections.lazy.compactMap { $0.labels[full] }.first { !$0.isEmpty }
    }
    folder = label("working_dir") ?? ""
    files = label("config_files")?.split(separator: ",").map(String.init) ?? []
    environmentFiles =
      names.count == 1
      ? label("environment_file")?.split(separator: ",").map(String.init) : nil
  }

  /// The compose options that select the project's original files; nil if the labels lack them.
  var composeOptions: [String]? {
    guard name != nil, !files.isEmpty else { return nil }
    let names = files.map(relative)
    let isFound =
      KnownStack.standardFiles.contains(names[0]) && names.count <= 2
      && names.dropFirst().allSatisfy {
        KnownStack.standardFiles.contains($0.replacing(".override.", with: "."))
          && $0.contains(".override.")
      }
    let variables = (environmentFiles ?? []).map(relative)
    return (isFound ? [] : names.flatMap { ["-f", $0] })
      + (variables == [".env"] ? [] : variables.flatMap { ["--env-file", $0] })
  }

  /// The environment files in a copy of the project's folder; nil where it does not have them all.
  func environmentFiles(in copy: String, exists: (String) -> Bool) -> [String]? {
    let files = environmentFiles?.map { copy + relative($0) }
    return files.flatMap { $0.allSatisfy(exists) ? $0 : nil }
  }

  private func relative(_ file: String) -> String {
    file.hasPrefix(folder + "/") ? String(file.dropFirst(folder.count + 1)) : file
  }
}
