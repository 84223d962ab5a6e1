import Analysis
import ComposeFile
import Redaction

/// The files of a compose project that go into a bundle.
enum ProjectMembers {
  /// Larger files are data, not configuration.
  private static let maxFileBytes = 256 << 10
  private static let maxMountedBytes = 8 << 20

  /// The compose files, what they include, their env files and the configuration that they mount.
  static func all(of evidence: StackEvidence, folder: String?) -> [SupportBundle.Member] {
    guard let project = evidence.writtenProject, let folder else { return [] }
    let single = project.services.flatMap(\.volumes).compactMap {
      mount -> (path: String, target: String)? in
      guard mount.kind == .bind, let path = mount.source, path.hasPrefix("./") else { return nil }
      return (String(path.dropFirst(2)), mount.target)
    }
    let mounted = single + EditableFiles(project: project, folder: folder + ".").all
    // `POSTGRES_PASSWORD_FILE: /run/secrets/x` marks that file as a secret.
    let named = Set(
      project.services.flatMap(\.environment).filter { $0.name.hasSuffix("_FILE") }.map(\.value))
    let secret = Set(
      mounted.filter { path, target in
        SecretFiles.isSecret(path) || named.contains(target) || holdsCredentials(target)
      }.map(\.path))
    let envFiles = project.services.flatMap(\.environmentFiles).compactMap {
      ProjectPath.joined("", $0.path)
    }
    var seen: Set<String> = []
    func member(_ path: String) -> SupportBundle.Member? {
      guard !path.hasPrefix("/"), !path.split(separator: "/").contains(".."),
        seen.insert(path).inserted, let bytes = evidence.readFile(path), bytes.count <= maxFileBytes
      else { return nil }
      return SupportBundle.Member(name: path, bytes: bytes, isSecret: secret.contains(path))
    }
    var members = (project.files + project.environmentFiles + envFiles).compactMap(member)
    var room = maxMountedBytes
    for (path, _) in mounted {
      guard let file = member(path), file.bytes.count <= room else { continue }
      room -= file.bytes.count
      members.append(file)
    }
    return members
  }

  /// Whether a container path is used for credentials of any format, such as `/run/secrets/db`.
  private static func holdsCredentials(_ target: String) -> Bool {
    target.hasPrefix("/run/secrets/") || target.contains("kubeconfig")
      || target.split(separator: "/").contains { [".kube", ".ssh", ".aws"].contains($0) }
  }
}
