import Basics
import Docker

/// How compose made a container: the options that select the same project configuration again.
///
/// Compose writes them into the labels of each container, so two containers of one project may
/// differ.
package struct ComposeInvocation: Hashable, Sendable {
  /// The program that made the container.
  package enum Program: Sendable {
    case compose
    /// `docker-compose` 1.x, which joins names with `_`.
    case composeV1
    case podman
  }

  package var project: String?
  /// The project folder, against which relative paths are resolved; empty if unknown.
  package var folder: String = ""
  /// The compose files in order, relative to `folder` if they lie below it; empty if unknown.
  package var files: [String] = []
  /// What `--env-file` named, as `files`; nil for `.env`.
  package var environmentFiles: [String]?
  /// The profiles of the services that have containers.
  package var profiles: [String] = []
  /// The number of containers of each service that has more than its file says.
  package var scale: [String: Int] = [:]
  /// The `pull_policy` of each service of the project; `missing` where its file names none.
  package var pullPolicies: [String: String] = [:]
  package var program: Program = .compose
  /// Whether names are joined with `_`, as with `--compatibility`; no label says so.
  package var hasOldNames: Bool = false

  /// The label that names the project's files where a rollback has used a temporary copy of them.
  package static let originalFilesLabel: String = "logtriage.compose-files"

  package init(project: String? = nil, files: [String] = []) {
    self.project = project
    self.files = files
  }

  /// Reads the labels of one container; nil if compose did not make it.
  package init?(labels: [String: String], container: String = "") {
    let key = "com.docker.compose.project"
    guard let name = labels[key] else { return nil }
    project = name
    let folder = HostPath.ofWindows(labels[key + ".working_dir"] ?? "")
    self.folder = folder
    files = Self.paths(labels[Self.originalFilesLabel] ?? labels[key + ".config_files"], in: folder)
    let variables = Self.paths(labels[key + ".environment_file"], in: folder)
    environmentFiles = variables.isEmpty || variables == [".env"] ? nil : variables
    if labels.keys.contains(where: { $0.hasPrefix("io.podman.compose.") }) {
      program = .podman
      files = Self.relativeToFirst(files, in: folder)
    } else if labels["com.docker.compose.version"]?.hasPrefix("1.") == true {
      (program, hasOldNames) = (.composeV1, true)
    } else {
      let parts = ["service", "container-number"].map { labels["com.docker.compose." + $0] ?? "" }
      hasOldNames = container == ([name] + parts).joined(separator: "_")
    }
  }

  private static func paths(_ list: String?, in folder: String) -> [String] {
    guard let list else { return [] }
    // Compose 2 and later write absolute paths, which may contain commas.
    let paths =
      list.hasPrefix("/")
      ? list.dropFirst().split(separator: ",/").map { "/\($0)" }
      : list.split(separator: ",").map { HostPath.ofWindows(String($0.trimmingPrefix("./"))) }
    return paths.map { folder.isEmpty ? $0 : String($0.trimmingPrefix(folder + "/")) }
  }

  /// podman-compose labels its files as they were typed, beside the folder of the first one.
  private static func relativeToFirst(_ typed: [String], in folder: String) -> [String] {
    guard let start = typed.first?.folderPrefix, (folder + "/").hasSuffix("/" + start) else {
      return typed
    }
    let back = String(repeating: "../", count: start.split(separator: "/").count)
    return typed.map { path in
      if path.hasPrefix("/") { return path }
      return path.hasPrefix(start) ? String(path.dropFirst(start.count)) : back + path
    }
  }

  /// The path of a project file from any folder.
  package func absolute(_ path: String) -> String {
    path.hasPrefix("/") || folder.isEmpty ? path : "\(folder)/\(path)"
  }

  /// The name in a bundle of each compose file and env file, by its path.
  ///
  /// A bundle is the project folder with the first compose file at its top, so that relative paths
  /// mean there what they mean to compose. Files from outside of the folder lie at the top too.
  package var bundleNames: [String: String] {
    var names: [String: String] = [:]
    let paths = files + (environmentFiles ?? [])
    for (index, path) in paths.enumerated() where names[path] == nil {
      let isOutside = path.hasPrefix("/") || path.split(separator: "/").contains("..")
      let name = isOutside || index == 0 ? path.lastPathPart ?? path : path
      let isTaken = name != path && (paths.contains(name) || names.values.contains(name))
      names[path] = isTaken ? "\(index + 1)-\(name)" : name
    }
    return names
  }

  /// Whether two containers were made from the same files.
  package func hasSameFiles(as other: ComposeInvocation) -> Bool {
    (folder, files) == (other.folder, other.files) && environmentFiles == other.environmentFiles
  }
}
