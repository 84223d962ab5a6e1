import Basics
import Findings
import Platform

/// The files below a project's folder on this machine.
struct ProjectTree {
  /// Absolute.
  let folder: String

  private static let maxBytes = 1 << 20
  /// Hooks would run on this machine, and the project's own rules would judge the repair.
  private static let closedFolders: Set<String> = [".git", ".hg", ".svn", ".logtriage"]

  /// The path from the folder, without links; nil if it leads outside.
  ///
  /// The file need not exist.
  func projectPath(of path: String) -> String? {
    let absolute = path.hasPrefix("/") ? path : "\(folder)/\(path)"
    guard let top = FileSystem.resolved(allowingMissing: folder),
      let real = FileSystem.resolved(allowingMissing: absolute), real.hasPrefix(top + "/")
    else { return nil }
    return String(real.dropFirst(top.count + 1))
  }

  /// A file that a diff from outside may edit; its text is nil if the diff may create it.
  func editableFile(_ written: String) throws(PatchRefusal) -> (path: String, text: [UInt8]?) {
    guard SanitizedText.line(written) == written, !written.hasPrefix("~"),
      let path = projectPath(of: written)
    else { throw PatchRefusal("\(written) is not inside the project's folder") }
    let parts = "\(written)/\(path)".lowercased().split(separator: "/").map(String.init)
    if let closed = parts.first(where: Self.closedFolders.contains) {
      throw PatchRefusal("\(written) lies in \(closed), which no diff may edit")
    }
    guard let kind = FileSystem.kind(of: "\(folder)/\(path)") else { return (path, nil) }
    guard kind == .file,
      let text = try? FileDescriptor(reading: "\(folder)/\(path)").contents(limit: Self.maxBytes),
      text.count <= Self.maxBytes, text.isUTF8Text
    else {
      throw PatchRefusal("\(path) is no readable text file of at most \(Self.maxBytes >> 20) MiB")
    }
    return (path, text)
  }
}
