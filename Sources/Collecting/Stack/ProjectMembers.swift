import Analysis
import Basics
import ComposeFile
import Redaction
import StackModel

/// The files of a compose project that go into a bundle.
enum ProjectMembers {
  /// Larger files are data, not configuration.
  private static let maxFileBytes = 256 << 10
  private static let maxBytes = 8 << 20

  /// The compose files, what they include, their env files and the configuration that they mount.
  static func all(of evidence: StackEvidence, folder: String?) -> [SupportBundle.Member] {
    guard let project = evidence.writtenProject, let folder else { return [] }
    let sources = project.services.flatMap(\.volumes).compactMap(\.projectSource)
    let editable = EditableFiles(project: project, folder: folder + ".").all
    let files = ProjectFile.all(of: project, paths: (sources + editable.map(\.path)).distinct())
    let secret = Set(
      files.filter(\.isSecret).map(\.path)
        + editable.filter {
          SecretFiles.isSecret($0.path) || ProjectFile.holdsCredentials($0.target)
        }.map(\.path))
    var room = maxBytes
    return (files.map(\.path) + editable.map(\.path)).distinct().compactMap { path in
      guard !path.hasPrefix("/"), !path.split(separator: "/").contains(".."),
        let bytes = evidence.readFile(path), bytes.count <= min(maxFileBytes, room)
      else { return nil }
      room -= bytes.count
      return SupportBundle.Member(name: path, bytes: bytes, isSecret: secret.contains(path))
    }
  }
}
