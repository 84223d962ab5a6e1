import Basics
import Builds
import BuiltInPatterns
package import ComposeFile
import Platform
import Redaction
import StackModel

/// Decides which files of a project may be quoted: no keys, data, logs or generated files.
package struct SourcePolicy {
  /// The files that the stack names itself; they count even where git ignores them.
  package private(set) var settings: Set<String> = []
  private var environmentFiles: Set<String> = []
  private var secretFiles: Set<String> = []
  /// The folders to which somebody else's program writes.
  private var volumes: [String] = []

  package static let maxFileBytes: Int = 256 << 10
  private static let maxJSONBytes = 32 << 10
  private static let codeEndings = set("code-endings")
  private static let dataEndings = set("data-endings")
  private static let dataFolders = set("data-folders")
  private static let closedFolders = set("closed-folders")
  private static let closedFiles = BuiltInPatterns.sourceWords("closed-files")
  private static let openNames = BuiltInPatterns.sourceWords("open-names")

  private static func set(_ name: String) -> Set<String> {
    Set(BuiltInPatterns.sourceWords(name))
  }

  package init(_ project: ComposeProject?) {
    guard let project else { return }
    let mounts = project.services.flatMap(\.volumes).compactMap(\.projectSource)
    for file in ProjectFile.all(of: project, paths: mounts) {
      if file.role == .environment { environmentFiles.insert(file.path) }
      if file.isSecret {
        secretFiles.insert(file.path)
      } else if [.compose, .environment].contains(file.role) || allowsName(file.path) {
        settings.insert(file.path)
      }
    }
    for service in project.services {
      if let options = project.buildOptions(of: service) { settings.insert(options.dockerfile) }
      let named = service.environment.filter { variable in variable.name.hasSuffix("_FILE") }
      secretFiles.formUnion(named.map(\.value).compactMap(service.projectFile))
      guard service.build == nil else { continue }
      volumes += service.volumes.filter { mount in !mount.isReadOnly }.compactMap(\.projectSource)
    }
  }

  /// Whether a file is written in a programming language.
  package static func isCode(_ path: String) -> Bool { codeEndings.contains(ending(of: path)) }

  private static func ending(of path: String) -> String {
    let bytes = path.utf8
    guard
      let mark = bytes.lastIndex(where: { byte in
        byte == UInt8(ascii: ".") || byte == UInt8(ascii: "/")
      }),
      bytes[mark] == UInt8(ascii: ".")
    else { return "" }
    return path[bytes.index(after: mark)...].lowercased()
  }

  /// Whether a file holds variables, of which only the names and the harmless values are shown.
  package func isEnvironment(_ path: String) -> Bool {
    let parts = (path.lastPathPart ?? "").split(whereSeparator: ".-_".contains)
    return environmentFiles.contains(path) || (parts.contains("env") && !Self.isCode(path))
  }

  func allowsFolder(named name: String) -> Bool {
    !Self.closedFolders.contains(name) && (!name.hasPrefix(".") || Self.isOpen(name))
  }

  /// Whether a file may be read, by its path from the project's folder.
  package func allows(_ path: String) -> Bool {
    if secretFiles.contains(where: path.isWithin) { return false }
    if settings.contains(path) { return true }
    let folders = path.split(separator: "/").dropLast().map(String.init)
    guard folders.allSatisfy(allowsFolder), allowsName(path) else { return false }
    if Self.isCode(path) || Manifest.matches(path) { return true }
    // `src/storage` holds code, and `storage` what the users have stored.
    if folders.contains(where: Self.dataFolders.contains) { return false }
    return !volumes.contains(where: path.isWithin)
      || !["json", "xml", "html"].contains(Self.ending(of: path))
  }

  private func allowsName(_ path: String) -> Bool {
    let name = (path.lastPathPart ?? "").lowercased()
    if Self.closedFiles.contains(where: { pattern in name.matches(glob: pattern) }) { return false }
    if Self.isOpen(name) { return true }
    if name.hasPrefix(".") || Self.dataEndings.contains(Self.ending(of: name)) { return false }
    return Self.isCode(name) || !SecretFiles.isSecret(path)
  }

  private static func isOpen(_ name: String) -> Bool {
    openNames.contains { pattern in name.matches(glob: pattern) }
  }

  /// The text of an allowed file; nil if its content is binary, data, or a report of logtriage.
  package func text(of path: String, _ bytes: [UInt8]) -> String? {
    let text = String(decoding: bytes, as: UTF8.self)
    guard bytes.count <= Self.maxFileBytes, !text.hasZeroByte else { return nil }
    let head = String(decoding: bytes.prefix(400), as: UTF8.self)
    let isReport = { !text.lines(containing: "logtriage", limit: 1).isEmpty }
    let isAllowed =
      switch Self.ending(of: path) {
      case "":
        head.hasPrefix("#!") || isEnvironment(path)
          || Self.isOpen(path.lastPathPart?.lowercased() ?? "")
      case "json":
        Manifest.matches(path)
          || (bytes.count <= Self.maxJSONBytes && !head.hasPrefix("[") && !isReport())
      case "html", "xml": !isReport()
      case "sql": !head.lowercased().contains(" dump")
      default: true
      }
    return isAllowed ? text : nil
  }
}
