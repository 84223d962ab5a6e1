import Docker
import Findings
import Intake
import Live
import Platform

/// The search of one mount for the `*.log` files that were written since its container was made.
struct MountedLogs: Sendable {
  struct File: Sendable {
    let hostPath: String
    let containerPath: String
    /// In seconds since 1970.
    let modified: Double
    /// The device and inode; nil for a copy from the engine.
    let identity: [UInt64]?
    /// Its path on this machine without links; nil for a copy from the engine.
    let realPath: String?
    let tail: LogFileTail
  }

  let mount: ContainerMount
  let container: ContainerInspection
  private let limit: ReadableFolders
  /// From its creation to the end of its last run, in seconds since 1970.
  private let run: (start: Double, end: Double)
  private(set) var files: [File] = []
  /// The paths below the mount that are still to be searched; the empty one is all of it.
  private(set) var unread = [""]

  private static let maxBytes = 256 << 10
  /// The newest files that are opened; some may be binary, such as the segments of a database.
  private static let maxOpened = 16
  /// The search ends at this depth, and on the host after so many entries.
  private static let maxDepth = 3
  private static let maxEntries = 1000
  /// The most paths that the engine is asked for one by one.
  private static let maxCopies = 4

  /// Nil for a container that has never run.
  init?(_ mount: ContainerMount, of container: ContainerInspection, _ limit: ReadableFolders) {
    guard let start = container.state.started else { return nil }
    let end = container.state.isRunning ? nil : container.state.finished
    (self.mount, self.container, self.limit) = (mount, container, limit)
    run = (
      Double(min(container.created ?? start, start).nanoseconds) / 1e9,
      Double(end?.nanoseconds ?? .max) / 1e9
    )
  }

  /// Searches level by level; it follows no link, since the container chooses the target.
  mutating func readHost() {
    unread = []
    let root = FileSystem.resolved(mount.source) ?? mount.source
    var (queue, next) = ([(path: "", depth: 0)], 0)
    var found: [(path: String, metadata: FileMetadata)] = []
    while next < queue.count {
      let (path, depth) = queue[next]
      next += 1
      do throws(SystemError) {
        let entry = try FileMetadata(path: root + path, followsLinks: false)
        if entry.kind == .file, isLog(path), entry.modified >= run.start, entry.modified <= run.end
        {
          found.append((path, entry))
        } else if entry.kind == .folder, depth < Self.maxDepth, queue.count < Self.maxEntries {
          let names = try FileSystem.names(in: root + path, limit: Self.maxEntries)
          for name in names.sorted() where Self.mayLeadToLog(name) {
            let isOtherFile =
              name.contains(".") && !Self.isLogName(name)
              && FileSystem.kind(of: "\(root)\(path)/\(name)") != .folder
            if !isOtherFile { queue.append((path + "/" + name, depth + 1)) }
          }
        }
      } catch {
        if !error.isMissing { unread.append(path) }
      }
    }
    found.sort { $0.metadata.modified > $1.metadata.modified }
    for (path, metadata) in found.prefix(Self.maxOpened) {
      let offset = max(0, metadata.size - Self.maxBytes)
      guard let opened = try? FileDescriptor(reading: root + path, isBlocking: false),
        let present = opened.metadata, present.identity == metadata.identity,
        (try? opened.seek(to: offset)) != nil, let end = try? opened.contents(limit: Self.maxBytes)
      else {
        unread.append(path)
        continue
      }
      add(
        path, end, size: offset + end.count, modified: present.modified, identity: present.identity,
        realPath: root + path)
    }
  }

  /// Has the engine hand out what is unread; that needs no rights here, and runs nothing inside.
  mutating func copy(by program: DockerProgram, until deadline: ContinuousClock.Instant) {
    let paths = unread.count > Self.maxCopies ? [""] : unread
    unread = []
    guard container.checkedMounts.contains(mount), limit.contains(mount.source) else { return }
    // All of a database would pass by, so only the folder is asked for in which it keeps logs.
    let isStore = container.storesData(in: mount)
    for start in isStore && !paths.isEmpty ? ["/log"] : paths {
      let folder = mount.destination + start
      let copy = FolderCopy(
        of: folder, in: container.id, program, maxBytes: Self.maxBytes, until: deadline
      ) { path, second in
        // The archive has the mounts below this one too, and no fractions of a second.
        isLog(start + path) && container.mount(holding: folder + path) == mount
          && Double(second + 1) > run.start && Double(second) <= run.end
      }
      if !copy.isWhole { unread.append(start) }
      for file in copy.files {
        let modified = min(max(Double(file.modified), run.start), run.end)
        add(start + file.path, file.end, size: file.size, modified: modified)
      }
    }
  }

  /// Whether a path below the mount is that of a log that is read.
  private func isLog(_ path: String) -> Bool {
    let names = path.split(separator: "/").map(String.init)
    return Self.isLogName(mount.destination + path) && names.count <= Self.maxDepth
      && names.allSatisfy(Self.mayLeadToLog) && limit.contains(mount.source + path)
  }

  private static func mayLeadToLog(_ name: String) -> Bool {
    !name.hasPrefix(".") && !["node_modules", "vendor"].contains(name)
  }

  /// `app.log`, or what a rotation makes of it without compression: `app.log.1`, `app.log-20260101`.
  static func isLogName(_ name: String) -> Bool {
    let rotation = name.reversed().prefix { $0.isNumber || $0 == "." || $0 == "-" }
    return name.dropLast(rotation.count).hasSuffix(".log")
  }

  private mutating func add(
    _ path: String, _ end: [UInt8], size: Int, modified: Double, identity: [UInt64]? = nil,
    realPath: String? = nil
  ) {
    guard !files.contains(where: { $0.hostPath == mount.source + path }),
      let nanoseconds = Int64(exactly: (modified * 1e9).rounded()),
      let tail = LogFileTail(end, size: size, modified: Timestamp(nanoseconds: nanoseconds))
    else { return }
    files.append(
      File(
        hostPath: mount.source + path, containerPath: mount.destination + path, modified: modified,
        identity: identity, realPath: realPath, tail: tail))
  }
}
