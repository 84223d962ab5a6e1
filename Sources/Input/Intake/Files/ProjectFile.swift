import Basics
package import ComposeFile
import Redaction
import StackModel

/// A file that a compose project names or mounts.
package struct ProjectFile: Sendable {
  package enum Role: Sendable {
    case compose
    case environment
    /// Mounted alone, as a config or as a secret.
    case mounted
    case inMountedFolder
    /// A Dockerfile, its ignore file, or a script or configuration that it copies.
    case built
  }

  /// The path within the input.
  package let path: String
  /// The path from the folder of the compose file.
  package let name: String
  package let role: Role
  /// Whether all of it is a secret, such as a password file.
  package let isSecret: Bool

  /// The files of a project, each once; `paths` lists what its mounted folders may hold.
  package static func all(of project: ComposeProject, paths: [String]) -> [ProjectFile] {
    let folder = project.mainFiles.first?.folderPrefix ?? ""
    func file(_ path: String, _ role: Role, isSecret: Bool = false) -> ProjectFile {
      ProjectFile(
        path: path, name: String(path.trimmingPrefix(folder)), role: role, isSecret: isSecret)
    }
    func sources(_ resources: [TopLevelResource]) -> [String] {
      resources.compactMap { $0.node["file"]?.text.flatMap { ProjectPath.joined("", folder + $0) } }
    }
    let variables =
      project.environmentFiles + project.includedEnvironmentFiles
      + project.services.flatMap(\.environmentFiles).map(\.path)
    var files = project.files.map { file($0, .compose) }
    files += variables.map { file(ProjectPath.joined("", $0) ?? $0, .environment) }
    files += sources(project.secrets).map { file($0, .mounted, isSecret: true) }
    files += sources(project.configs).map { file($0, .mounted, isSecret: SecretFiles.isSecret($0)) }
    // `POSTGRES_PASSWORD_FILE: /etc/word` marks that file as a secret.
    let named = Set(
      project.services.flatMap(\.environment).filter { $0.name.hasSuffix("_FILE") }.map(\.value))
    let known = Set(paths)
    let input = InputFiles(paths: paths) { known.contains($0) ? [] : nil }
    for service in project.services {
      files += input.mounted(by: service, in: project).map { path, target in
        file(
          path, service.mount(holding: target)?.target == target ? .mounted : .inMountedFolder,
          isSecret: SecretFiles.isSecret(path) || named.contains(target) || holdsCredentials(target)
        )
      }
    }
    let secret = Set(files.filter(\.isSecret).map(\.path))
    return files.distinct(by: \.path).map {
      file($0.path, $0.role, isSecret: secret.contains($0.path))
    }
  }

  /// Whether a container path is used for credentials of any format, such as `/run/secrets/db`.
  package static func holdsCredentials(_ target: String) -> Bool {
    target.hasPrefix("/run/secrets/") || target.contains("kubeconfig")
      || target.split(separator: "/").contains { [".kube", ".ssh", ".aws"].contains($0) }
  }

  static func isNamedLikeLog(_ path: String) -> Bool {
    [".log", "_log", ".out", ".err", ".jsonl"].contains(where: path.hasSuffix)
  }

  /// Whether a program reads it; a mounted folder may also hold data, and a mounted file be a log.
  var isConfiguration: Bool {
    guard role != .compose, role != .environment, role != .built else { return true }
    guard !Self.isNamedLikeLog(path) else { return false }
    return role == .mounted || isSecret || SourcePolicy.isAccountList(path)
      || ConfigurationFile.matches(path) && !path.hasSuffix(".json")
  }
}
