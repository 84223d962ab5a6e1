import Basics
import ComposeFile
import Intake
import LogStream
import Redaction
import StackModel

/// The files of a compose project that go into a bundle.
enum ProjectMembers {
  /// Larger files are data, not configuration.
  private static let maxFileBytes = 256 << 10
  private static let maxBytes = 8 << 20
  /// In a mounted folder such files are mostly data, and are taken only if an error is about them.
  private static let blamedEndings: [String] = [".xml", ".json"]

  /// The files that the end of a log names together with a line.
  private static func blamedNames(in log: [UInt8]) -> [String] {
    log.suffix(maxFileBytes).split(separator: 0x0A)
      .filter { $0.withUnsafeBytes { ByteText($0).contains(" line") } }
      .flatMap { $0.split { !$0.isAlphanumeric(or: "_-.") } }
      .map { String(decoding: $0, as: UTF8.self) }.filter {
        blamedEndings.contains(where: $0.hasSuffix)
      }
  }

  /// The compose files, what they include, their env files and the configuration that they mount.
  static func all(of evidence: StackEvidence, folder: String?, logs: [[UInt8]]) -> [SupportBundle
    .Member]
  {
    guard let project = evidence.writtenProject ?? evidence.described?.project, let folder else {
      return []
    }
    return all(
      of: project, folder: folder, logs: logs, isDescribed: evidence.described != nil,
      read: evidence.readFile)
  }

  /// The same for a project; `isDescribed` if it is known from its containers alone.
  static func all(
    of project: ComposeProject, folder: String, logs: [[UInt8]] = [], isDescribed: Bool = false,
    read: (String) -> [UInt8]?
  ) -> [SupportBundle.Member] {
    let sources = project.services.flatMap(\.volumes).compactMap(\.projectSource)
    var search = EditableFiles(project: project, folder: folder + ".")
    search.blamedNames = Set(logs.flatMap(blamedNames))
    let editable = search.all
    let files = ProjectFile.all(of: project, paths: (sources + editable.map(\.path)).distinct())
    let secret = Set(
      files.filter(\.isSecret).map(\.path)
        + editable.filter {
          SecretFiles.isSecret($0.path) || ProjectFile.holdsCredentials($0.target)
        }.map(\.path))
    var room = maxBytes
    return (files.map(\.path) + editable.map(\.path)).distinct().compactMap { path in
      guard !path.hasPrefix("/"), !path.split(separator: "/").contains(".."),
        let bytes = read(path), bytes.count <= min(maxFileBytes, room)
      else { return nil }
      if isDescribed {
        // The folder is no project's: only mounted text is taken, and none that passes for a compose file.
        let isCompose = bytes.split(separator: 0x0A).contains { $0.starts(with: "services:".utf8) }
        guard sources.contains(where: path.isWithin), !isCompose, !bytes.contains(0) else {
          return nil
        }
      }
      room -= bytes.count
      return SupportBundle.Member(name: path, bytes: bytes, isSecret: secret.contains(path))
    }
  }
}
