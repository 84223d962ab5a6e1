import Analysis
import Basics
import Docker
import Findings
import Intake
import Platform
import ReportModel

/// Finds the logs that containers write to `*.log` in their mounts, on this machine's file system.
struct LogFiles {
  let containers: [ContainerInspection]
  let limit: ReadableFolders

  private struct File {
    var hostPath: String
    var containerPath: String
    var metadata: FileMetadata
  }

  private static let maxFiles = 4
  private static let maxBytes = 256 << 10
  /// The search of one mount ends at this depth, and after so many entries.
  private static let maxDepth = 3
  private static let maxEntries = 1000
  /// A mount that has one of these belongs to a collector of other programs' logs.
  private static let hostLogFolders = ["/var/log", "/var/lib/docker/containers"]

  /// The end of each file; `printed` has what `docker logs` gave, by container id.
  func members(printed: [String: [UInt8]]) -> [SupportBundle.Member] {
    containers.filter { !$0.isOneOff }.flatMap { container -> [SupportBundle.Member] in
      guard let start = container.state.started else { return [] }
      let members = files(of: container, since: start).compactMap { file -> SupportBundle.Member? in
        guard let tail = Self.tail(of: file), !tail.isCopy(of: printed[container.id] ?? [])
        else { return nil }
        let parts = (container.service + "/" + file.containerPath).split(separator: "/")
        let name = parts.map { SupportBundle.fileName(String($0)) }.joined(separator: "/")
        return SupportBundle.Member(
          name: Evidence.logFilesFolder + name, bytes: tail.stampedLines(since: start),
          content: .log(nil))
      }
      return Array(members.filter { !$0.bytes.isEmpty }.prefix(Self.maxFiles))
    }.distinct(by: \.name)
  }

  /// The files that were written during the container's last run, the newest first.
  private func files(of container: ContainerInspection, since start: Timestamp) -> [File] {
    let end = container.state.isRunning ? nil : container.state.finished
    let files = Self.writableMounts(of: container).flatMap(Self.logs).filter { file in
      let time = file.metadata.modified * 1e9
      return time >= Double(start.nanoseconds) && time <= Double(end?.nanoseconds ?? .max)
        && limit.contains(file.hostPath) && isWriter(container, of: file)
    }
    // Some of them may be binary, such as the segments of a database.
    let newest = files.sorted { $0.metadata.modified > $1.metadata.modified }
    return Array(newest.prefix(4 * Self.maxFiles))
  }

  private static func writableMounts(of container: ContainerInspection) -> [ContainerMount] {
    container.mounts.filter { mount in
      mount.isWritable && mount.source.hasPrefix("/") && mount.source != "/"
        && !hostLogFolders.contains { $0.isWithin(mount.source) }
    }
  }

  /// Among services that share a mount, the writer has the file open, or else is named in its path.
  private func isWriter(_ container: ContainerInspection, of file: File) -> Bool {
    let sharing = containers.filter { other in
      Self.writableMounts(of: other).contains { file.hostPath.isWithin($0.source) }
    }
    guard sharing.contains(where: { $0.service != container.service }) else { return true }
    let holders = sharing.filter { Self.hasOpen($0, file) }
    guard holders.isEmpty else { return holders.map(\.service).distinct() == [container.service] }
    let path = file.containerPath.split(separator: "/").suffix(2)
    return path.contains { $0.prefix { $0 != "." } == container.service }
  }

  private static func hasOpen(_ container: ContainerInspection, _ file: File) -> Bool {
    guard let process = container.state.processID else { return false }
    let folder = "/proc/\(process)/fd/"
    return ((try? FileSystem.names(in: folder, limit: 64)) ?? []).contains {
      (try? FileMetadata(path: folder + $0))?.identity == file.metadata.identity
    }
  }

  /// Searches a mount level by level; it follows no link, since the container chooses the target.
  private static func logs(in mount: ContainerMount) -> [File] {
    guard let root = FileSystem.resolved(mount.source) else { return [] }
    var (queue, next) = ([(path: "", depth: 0)], 0)
    var found: [File] = []
    while next < queue.count {
      let (path, depth) = queue[next]
      next += 1
      guard let entry = try? FileMetadata(path: root + path, followsLinks: false) else { continue }
      let inside = mount.destination + path
      if entry.kind == .file, inside.hasSuffix(".log") {
        found.append(File(hostPath: mount.source + path, containerPath: inside, metadata: entry))
      } else if entry.kind == .folder, depth < maxDepth, queue.count < maxEntries {
        let names = (try? FileSystem.names(in: root + path, limit: maxEntries)) ?? []
        queue += names.sorted().filter(mayLeadToLog).map { (path + "/" + $0, depth + 1) }
      }
    }
    return found
  }

  private static func mayLeadToLog(_ name: String) -> Bool {
    name.hasSuffix(".log") || !name.contains(".") && !["node_modules", "vendor"].contains(name)
  }

  private static func tail(of file: File) -> LogFileTail? {
    let offset = max(0, file.metadata.size - maxBytes)
    guard let opened = try? FileDescriptor(reading: file.hostPath, isBlocking: false),
      opened.metadata?.identity == file.metadata.identity, (try? opened.seek(to: offset)) != nil,
      let bytes = try? opened.contents(limit: maxBytes),
      let modified = opened.metadata.flatMap({ Int64(exactly: ($0.modified * 1e9).rounded()) })
    else { return nil }
    return LogFileTail(bytes, isCut: offset > 0, modified: Timestamp(nanoseconds: modified))
  }
}
