import Basics
import Builds
import EvidenceFiles
import LogStream
import Platform

/// Lists and reads the files of a project that may be quoted; it follows no link.
package final class SourceFolder {
  private let root: String
  private let policy: SourcePolicy
  /// The ignore rules within each folder; nil for a folder that is not entered.
  private var rules: [String: GitIgnore?] = [:]

  private static let maxEntries = 6000
  /// A folder with more entries holds data.
  private static let maxEntriesOfFolder = 1000
  private static let maxDepth = 32

  package init(_ project: LocalProject, _ policy: SourcePolicy) {
    root = project.folder
    self.policy = policy
  }

  /// The files below some folders and then those of the whole project, each from its top down.
  package func list(startingWith folders: [String]) -> (paths: [String], isPartial: Bool) {
    var paths = policy.settings.sorted().filter(isReadable)
    var visited: Set<String> = []
    var remaining = Self.maxEntries
    var isPartial = false
    for start in folders + [""] where !start.isEmpty || !isHomeFolder {
      var waiting: ArraySlice<String> = [start]
      while let folder = waiting.popFirst() {
        guard remaining > 0 else { return (paths.distinct(), true) }
        guard visited.insert(folder).inserted, let ignored = rules(in: folder) else { continue }
        let limit = Self.maxEntriesOfFolder
        let names = (try? FileSystem.names(in: absolute(folder), limit: limit)) ?? []
        remaining -= names.count
        guard names.count < limit else {
          isPartial = true
          continue
        }
        for name in names.sorted() {
          let path = ImagePath.joined(folder, name)
          let kind = FileSystem.kind(of: absolute(path), followsLinks: false)
          if kind == .folder { waiting.append(path) }
          guard kind == .file, policy.allows(path) else { continue }
          if !ignored.ignores(name, in: absolute(folder), isFolder: false) { paths.append(path) }
        }
      }
    }
    return (paths.distinct(), isPartial)
  }

  /// Whether a path, which anybody may have named, is that of a file that may be read.
  package func isReadable(_ path: String) -> Bool {
    guard isPlain(path, .file), policy.allows(path) else { return false }
    let folder = ImagePath.parent(of: path)
    let name = path.lastPathPart ?? ""
    return policy.settings.contains(path)
      || rules(in: folder)?.ignores(name, in: absolute(folder), isFolder: false) == false
  }

  /// The text of a file that is listed or readable.
  package func text(of path: String) -> String? {
    Self.bytes(at: absolute(path)).flatMap { bytes in policy.text(of: path, bytes) }
  }

  /// A compose file in a home folder does not make all of that folder a project.
  private var isHomeFolder: Bool {
    [".bashrc", ".zshrc", ".profile", "proc/self", "Library/Preferences"].contains { name in
      FileSystem.kind(of: absolute(name)) != nil
    }
  }

  private func absolute(_ path: String) -> String { ImagePath.joined(root, path) }

  /// Whether a path leads to its file or folder without `..` and without a link.
  private func isPlain(_ path: String, _ kind: FileMetadata.Kind) -> Bool {
    FileSystem.resolved(absolute(path)) == absolute(path)
      && FileSystem.kind(of: absolute(path)) == kind
  }

  private static func bytes(at path: String) -> [UInt8]? {
    // The file that this run will overwrite must not become its input.
    guard let file = try? FileMetadata(path: path, followsLinks: false), file.kind == .file,
      file.size <= SourcePolicy.maxFileBytes, !WatchedFiles.isWatched(file),
      let bytes = try? DescriptorSource(path: path).bytes(limit: file.size + 1)
    else { return nil }
    return bytes.first ?? 0 < 0x80 ? bytes : PlainText.utf8(bytes)
  }

  private func rules(in folder: String) -> GitIgnore? {
    if let known = rules[folder] { return known }
    var found = folder.isEmpty ? rulesOfCheckout : inheritedRules(of: folder)
    found?.add(Self.text(at: absolute(folder) + "/.gitignore"), in: absolute(folder))
    rules[folder] = .some(found)
    return found
  }

  private func inheritedRules(of folder: String) -> GitIgnore? {
    let parent = ImagePath.parent(of: folder)
    guard let name = folder.lastPathPart, policy.allowsFolder(named: name),
      folder.split(separator: "/").count <= Self.maxDepth, isPlain(folder, .folder),
      let above = rules(in: parent), !above.ignores(name, in: absolute(parent), isFolder: true)
    else { return nil }
    return above
  }

  /// The rules that a checkout has above the project's folder.
  private var rulesOfCheckout: GitIgnore {
    let parts = root.split(separator: "/")
    let folders = parts.indices.map { index in "/" + parts[...index].joined(separator: "/") }
    var rules = GitIgnore()
    guard
      let top = folders.lastIndex(where: { folder in FileSystem.kind(of: folder + "/.git") != nil })
    else { return rules }
    rules.add(Self.text(at: folders[top] + "/.git/info/exclude"), in: folders[top])
    for folder in folders[top...].dropLast() {
      rules.add(Self.text(at: folder + "/.gitignore"), in: folder)
    }
    return rules
  }

  private static func text(at path: String) -> String {
    String(decoding: bytes(at: path) ?? [], as: UTF8.self)
  }
}
