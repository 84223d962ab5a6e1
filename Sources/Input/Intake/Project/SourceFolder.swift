import Basics
import Builds
import Essentials
import EvidenceFiles
import LogStream
import Platform

/// Applies the source policy to a folder on this machine; every output reads project files through it.
package final class SourceFolder {
  /// What is at a path.
  package enum Access: Equatable {
    case file, folder, absent
    case withheld(SourcePolicy.Refusal)
  }

  package let policy: SourcePolicy
  private let root: String
  private let ignored: IgnoredFiles

  private static let maxEntries = 10_000
  private static let maxEntriesOfFolder = 1000

  /// The environment locates the user's git configuration.
  ///
  /// It defaults to that of the process, so that no caller can lose the user's ignore rules.
  package init(_ folder: String, _ policy: SourcePolicy, environment: [String: String]? = nil) {
    root = ReadableFolders.resolved(folder)
    self.policy = policy
    ignored = IgnoredFiles(in: root, environment ?? ProcessInfo.processInfo.environment)
  }

  /// Whether a folder is a home folder or the root, which even a compose file does not make a project.
  package static func isHomeFolder(_ folder: String) -> Bool {
    [".bashrc", ".zshrc", ".profile", "proc/self", "Library/Preferences"].contains { name in
      FileSystem.kind(of: "\(folder)/\(name)") != nil
    }
  }

  /// The readable files below some folders, and then those of the whole project.
  package func list(startingWith folders: [String]) -> (paths: [String], isPartial: Bool) {
    let walk = FolderWalk(
      root, from: (folders + [""]).filter { folder in access(to: folder) == .folder },
      maxEntries: Self.maxEntries, maxEntriesOfFolder: Self.maxEntriesOfFolder
    ) { entry in refusal(ofFolder: entry.path) == nil }
    let files = walk.entries.filter { entry in entry.isFile && refusal(ofFile: entry.path) == nil }
    let paths = policy.settings.sorted().filter(isReadable) + files.map(\.path)
    return (paths.distinct(), walk.isPartial)
  }

  /// The names in a folder, with a slash after those of folders; nil if they are withheld.
  package func names(in folder: String) -> [String]? {
    guard access(to: folder) == .folder, !policy.holdsData(folder) else { return nil }
    let walk = FolderWalk(
      root, from: [folder], maxEntries: 1, maxEntriesOfFolder: Self.maxEntriesOfFolder
    ) { _ in false }
    return walk.isPartial
      ? nil : walk.entries.map { entry in entry.name + (entry.isFolder ? "/" : "") }
  }

  /// Judges a path that anybody may have named.
  ///
  /// It does not reveal what exists outside of the project or behind a link.
  package func access(to path: String) -> Access {
    guard path == ImagePath.relative(path), !path.hasPrefix("~"), !path.hasZeroByte,
      !path.isEmpty || !Self.isHomeFolder(root)
    else { return .withheld(.outside) }
    var current = ""
    for name in path.split(separator: "/") {
      current = ImagePath.joined(current, String(name))
      guard let kind = FileSystem.kind(of: absolute(current), followsLinks: false) else {
        return .absent
      }
      guard kind == .file || kind == .folder else { return .withheld(.outside) }
    }
    // A file system that ignores case would let another spelling pass the rules.
    guard FileSystem.resolved(absolute(path)) == absolute(path) else { return .absent }
    if FileSystem.kind(of: absolute(path)) == .file {
      return refusal(ofFile: path).map(Access.withheld) ?? .file
    }
    return refusal(ofFolder: path).map(Access.withheld) ?? .folder
  }

  package func isReadable(_ path: String) -> Bool { access(to: path) == .file }

  /// Whether git ignores a file that is not one of the stack's own settings.
  package func isPrivate(_ path: String) -> Bool {
    !policy.isStackSetting(path) && ignored.contains(path, isFolder: false)
  }

  /// Whether git ignores a path that does not exist, which is then absent from every clone.
  package func isIgnoredByGit(absent path: String) -> Bool { ignored.wouldContain(path) }

  /// Whether a file that was found in a mounted folder must stay out of the evidence.
  package func withholdsMounted(_ path: String) -> Bool {
    !policy.namedFiles.contains(path)
      && (isPrivate(path) || policy.refusal(ofFile: path) == .secret)
  }

  /// The text of a file; nil if it is absent or withheld.
  package func text(of path: String) -> String? { isReadable(path) ? text(ofListed: path) : nil }

  /// The text of a file that `list` has returned.
  package func text(ofListed path: String) -> String? {
    // The file that this run will overwrite must not become its input.
    guard let file = try? FileMetadata(path: absolute(path), followsLinks: false),
      file.kind == .file,
      file.size <= SourcePolicy.maxBytes(of: path), !WatchedFiles.isWatched(file),
      let bytes = try? DescriptorSource(path: absolute(path)).bytes(limit: file.size + 1)
    else { return nil }
    return policy.text(of: path, Self.utf8(bytes))
  }

  static func utf8(_ bytes: [UInt8]) -> [UInt8] {
    bytes.first ?? 0 < 0x80 ? bytes : PlainText.utf8(bytes)
  }

  private func absolute(_ path: String) -> String { ImagePath.joined(root, path) }

  private func refusal(ofFile path: String) -> SourcePolicy.Refusal? {
    policy.refusal(ofFile: path) ?? (isPrivate(path) ? .ignored : nil)
  }

  private func refusal(ofFolder path: String) -> SourcePolicy.Refusal? {
    guard !path.isEmpty else { return nil }
    return policy.refusal(ofFolder: path)
      ?? (ignored.contains(path, isFolder: true) ? .ignored : nil)
  }
}
