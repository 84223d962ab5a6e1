package import Findings

/// The results of the read-only checks of one container.
///
/// Bundles store it as JSON. A field that is nil was not observable, which proves nothing.
package struct ContainerCheck: Codable, Equatable, Sendable {
  /// The container's name.
  package var container: String
  /// How long it had been running at the time of the check.
  package var uptimeSeconds: Int?
  package var listeners: [ListeningSocket]?
  /// The listeners, its own and those of others, to which it has a connection established.
  package var peers: [ListeningSocket]?
  /// The user of its main process.
  package var user: ProcessUser?
  /// The users of its processes that have no children, which do the work of a forking server.
  package var workers: [ProcessUser]?
  /// The bytes that the kernel cannot take back, and its memory limit; nil without a limit.
  package var memory: LimitUse?
  /// The open files of the process that is nearest to its limit.
  package var openFiles: LimitUse?
  /// The hard limit of open files of the engine's process that started it.
  package var engineOpenFiles: Int?
  /// Its root folder, mounts and entrypoint, by their paths in the container.
  package var paths: [String: PathCheck] = [:]
  /// Nil in a stack that showed no sign of trouble.
  package var reading: ContainerReading?

  package init(container: String) {
    self.container = container
  }

  /// The user to which a server that starts as root hands its work; nil if all of it is root's.
  package var unprivilegedWorker: ProcessUser? { workers?.first { $0.uid != 0 } }
}

/// How much of a limited resource is in use.
package struct LimitUse: Codable, Equatable, Sendable {
  package var used: Int
  package var limit: Int

  package init(used: Int, limit: Int) {
    (self.used, self.limit) = (used, limit)
  }

  package var share: Double { limit > 0 ? Double(used) / Double(limit) : 0 }
}

/// What was observed of one path in a container.
package struct PathCheck: Codable, Equatable, Sendable {
  package var exists: Bool?
  package var status: FileStatus?
  /// For a folder: the different owners and modes of its entries; nil if it has too many.
  package var entries: [FileStatus]?
  package var space: DiskSpace?
  /// For a mount: whether the image has files that the mount covers.
  package var coversImageFiles: Bool?
  /// For an entrypoint: whether it begins with a `#!` line that ends in CR LF.
  package var hasCRLFShebang: Bool?
  /// For an entrypoint: whether it is a compiled program for Linux, and so needs no `#!` line.
  package var isBinary: Bool?
  /// For a bind mount: when the host's file was saved that has replaced the mounted one.
  package var replaced: Timestamp?
  /// For a mount: true if log files in it may have been missed, for lack of rights or time.
  package var hasUnreadLogs: Bool?

  package init() {}
}

/// The type, owner and permissions of a file or folder, with ids as the container sees them.
package struct FileStatus: Codable, Equatable, Sendable {
  package var isFolder: Bool
  package var uid: UInt32
  package var gid: UInt32
  /// The permission bits, such as 0o755.
  package var mode: UInt32

  package init(isFolder: Bool, uid: UInt32, gid: UInt32, mode: UInt32) {
    self.isFolder = isFolder
    self.uid = uid
    self.gid = gid
    self.mode = mode & 0o7777
  }

  package func isReadable(by user: ProcessUser) -> Bool { permits(isFolder ? 0o1 : 0o4, user) }

  package func isWritable(by user: ProcessUser) -> Bool { permits(isFolder ? 0o3 : 0o2, user) }

  private func permits(_ bits: UInt32, _ user: ProcessUser) -> Bool {
    let shift: UInt32 = user.uid == uid ? 6 : user.groups.contains(gid) ? 3 : 0
    return user.uid == 0 || (mode >> shift) & bits == bits
  }
}

/// The size and free space of a file system, as an unprivileged process may use it.
package struct DiskSpace: Codable, Equatable, Sendable {
  package var totalBytes: UInt64
  package var freeBytes: UInt64
  /// Nil where the file system has no fixed number of inodes.
  package var freeInodes: UInt64?

  package init(totalBytes: UInt64, freeBytes: UInt64, freeInodes: UInt64? = nil) {
    self.totalBytes = totalBytes
    self.freeBytes = freeBytes
    self.freeInodes = freeInodes
  }

  /// Whether no inode is free, or less than both 64 MiB and a fifth of the size.
  ///
  /// A failed write is usually rolled back, so a full disk rarely has exactly zero bytes left.
  package var isFull: Bool {
    totalBytes > 0 && (freeInodes == 0 || freeBytes < min(64 << 20, totalBytes / 5))
  }

  /// Parses the output of `df -Pk`, by mount point: `tmpfs 64 60 4 94% /my data`.
  package static func list(df text: String) -> [String: DiskSpace] {
    rows(text).mapValues { DiskSpace(totalBytes: $0.total << 10, freeBytes: $0.free << 10) }
  }

  /// Reads the free inodes from the output of `df -Pi`, by mount point.
  package static func freeInodes(df text: String) -> [String: UInt64] {
    rows(text).filter { $0.value.total > 0 }.mapValues(\.free)
  }

  private static func rows(_ text: String) -> [String: (total: UInt64, free: UInt64)] {
    var rows: [String: (total: UInt64, free: UInt64)] = [:]
    for line in text.split(separator: "\n") {
      let columns = line.split(separator: " ")
      guard columns.count >= 6, let total = UInt64(columns[1]), let free = UInt64(columns[3]),
        max(total, free) < 1 << 53
      else { continue }
      rows[columns[5...].joined(separator: " ")] = (total, free)
    }
    return rows
  }
}
