import Docker
import Platform

/// Access to the host's files; each function returns nil where access is denied.
package enum HostFiles {
  /// The longest text that is read; a busy server's socket table takes 150 bytes a connection.
  private static let maxBytes = 16 << 20
  private static let maxEntries = 256

  package static func text(_ path: String) -> String? {
    let bytes = try? FileDescriptor(reading: path, isBlocking: false).contents(limit: maxBytes)
    return bytes.flatMap { $0.count <= maxBytes ? String(decoding: $0, as: UTF8.self) : nil }
  }

  /// The numbers in the first line of a file that begins with a text.
  static func numbers(after name: String, in path: String) -> [Int] {
    let line = text(path)?.split(separator: "\n").first { $0.hasPrefix(name) } ?? ""
    return line.split(whereSeparator: \.isWhitespace).compactMap { Int($0) }.filter { $0 >= 0 }
  }

  /// The different owners and modes of a folder's entries; nil for a large or unreadable folder.
  static func entries(_ path: String) -> [FileStatus]? {
    guard let names = try? FileSystem.names(in: path, limit: maxEntries + 1),
      names.count <= maxEntries
    else { return nil }
    var found: [FileStatus] = []
    for name in names.sorted()
    where FileSystem.kind(of: "\(path)/\(name)", followsLinks: false) != .link {
      guard let status = status("\(path)/\(name)") else { return nil }
      if !found.contains(status) { found.append(status) }
    }
    return found
  }

  static func status(_ path: String) -> FileStatus? {
    (try? FileMetadata(path: path)).map {
      FileStatus(isFolder: $0.kind == .folder, uid: $0.owner, gid: $0.group, mode: $0.mode)
    }
  }

  static func space(_ path: String) -> DiskSpace? {
    guard let space = FileSystem.space(at: path), space.totalBytes > 0 else { return nil }
    return DiskSpace(
      totalBytes: space.totalBytes, freeBytes: space.freeBytes, freeInodes: space.freeInodes)
  }

  /// Whether a folder has no entries.
  static func isEmptyFolder(_ path: String) -> Bool? {
    try? FileSystem.names(in: path, limit: 1).isEmpty
  }

  /// True where a path is known not to exist, otherwise nil.
  static func absence(_ path: String) -> Bool? {
    do {
      _ = try FileMetadata(path: path, followsLinks: false)
      return nil
    } catch {
      return error.isMissing ? true : nil
    }
  }

  /// Whether a container's path has no symbolic link, which would resolve against the host's root.
  static func hasNoLinks(_ path: String, below root: String) -> Bool {
    var current = root
    return path.split(separator: "/").allSatisfy { name in
      current += "/" + name
      return name != ".." && FileSystem.kind(of: current, followsLinks: false) != .link
    }
  }
}
