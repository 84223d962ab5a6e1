import Basics
import Docker
import Findings
import Intake
import Live
import Platform

/// Finds the logs that containers have written to `*.log` in their mounts.
struct LogFiles: Sendable {
  private let containers: [ContainerInspection]
  private let program: DockerProgram
  private let limit: ReadableFolders
  private let logins: OwnLogins
  /// Whether the sources of the mounts are paths of this machine.
  private let isLocal: Bool

  struct Result: Sendable {
    /// The end of each file.
    var members: [SupportBundle.Member] = []
    /// The destinations of the mounts in which a log may have been missed, by container name.
    var unread: [String: [String]] = [:]

    /// The real paths of the files that this user can read.
    var readablePaths: [(path: String, service: String)] = []

    func withUnreadMounts(_ check: ContainerCheck) -> ContainerCheck {
      var check = check
      for path in unread[check.container] ?? [] {
        check.paths[path, default: PathCheck()].hasUnreadLogs = true
      }
      return check
    }
  }

  private static let maxFiles = 4
  /// The time limit for all that the engine copies, and the number of copies at once.
  private static let copySeconds = 4.0
  private static let maxCopies = 4
  /// A mount that has one of these belongs to a collector of other programs' logs.
  private static let hostLogFolders = ["/var/log", "/var/lib/docker/containers"]

  init(_ containers: [ContainerInspection], _ source: LiveEvidence, isLocal: Bool) {
    self.containers = containers
    program = source.program
    limit = ReadableFolders(source.environment)
    logins = OwnLogins(source.environment)
    self.isLocal = isLocal
  }

  /// Reads the files; `printed` returns the end of what `docker logs` gives.
  func read(printed: (ContainerInspection) -> [UInt8]) -> Result {
    let searches = searchMounts()
    var result = Result()
    for container in containers {
      guard let start = container.state.started else { continue }
      var files: [MountedLogs.File] = []
      for search in searches where search.container.id == container.id {
        let own = search.files.filter { isWriter(container, of: $0) == true }
        let hasUnknownWriter = search.files.contains { isWriter(container, of: $0) == nil }
        files += own
        if !search.unread.isEmpty || hasUnknownWriter {
          result.unread[container.name, default: []].append(search.mount.destination)
        }
      }
      let ownLog = files.isEmpty ? [] : printed(container)
      files = files.filter { !$0.tail.isCopy(of: ownLog) }.sorted { $0.modified > $1.modified }
      let members = files.map { member($0, of: container, since: start) }
      result.readablePaths += files.compactMap(\.realPath).map { ($0, container.service) }
      result.members += members.filter { !$0.bytes.isEmpty }.prefix(Self.maxFiles)
    }
    result.members = result.members.distinct(by: \.name)
    result.readablePaths = result.readablePaths.distinct(by: \.path)
    return result
  }

  private func member(
    _ file: MountedLogs.File, of container: ContainerInspection, since start: Timestamp
  ) -> SupportBundle.Member {
    let parts = (container.service + "/" + file.containerPath).split(separator: "/")
    let name = parts.map { SupportBundle.fileName(String($0)) }.joined(separator: "/")
    let created = min(container.created ?? start, start)
    let lines = file.tail.stampedLines(since: created, lastStart: start)
    return SupportBundle.Member(
      name: Evidence.logFilesFolder + name,
      bytes: logins.removed(from: lines, of: container.id) ?? lines, content: .log(nil),
      total: file.tail.mayLackLines(since: created) ? lines.count + file.tail.skippedBytes : nil)
  }

  /// Searches each mount on the host, and through the engine where the host does not show all of it.
  private func searchMounts() -> [MountedLogs] {
    let mounts = containers.filter { !$0.isOneOff }.flatMap { container in
      Self.writableMounts(of: container).compactMap { MountedLogs($0, of: container, limit) }
    }
    let deadline = ContinuousClock.now + .seconds(Self.copySeconds)
    return Threads.map(mounts, threads: Self.maxCopies) { mount in
      var search = mount
      if isLocal { search.readHost() }
      if !isLocal || !search.container.lacksMountSource {
        search.copy(by: program, until: deadline)
      }
      return search
    }
  }

  private static func writableMounts(of container: ContainerInspection) -> [ContainerMount] {
    container.mounts.filter { mount in
      mount.isWritable && mount.source.hasPrefix("/") && mount.source != "/"
        && !hostLogFolders.contains { $0.isWithin(mount.source) }
    }
  }

  /// Among services that share a mount, the writer has the file open, or else is named in its path.
  ///
  /// Nil if the path names none of them, and this user may not see what the container has open.
  private func isWriter(_ container: ContainerInspection, of file: MountedLogs.File) -> Bool? {
    let sharing = containers.filter { other in
      Self.writableMounts(of: other).contains { file.hostPath.isWithin($0.source) }
    }
    guard sharing.contains(where: { $0.service != container.service }) else { return true }
    let holders = sharing.filter { Self.hasOpen($0, file) == true }
    guard holders.isEmpty else { return holders.map(\.service).distinct() == [container.service] }
    let names = file.containerPath.split(separator: "/").suffix(2).map { $0.prefix { $0 != "." } }
    if names.contains(container.service[...]) { return true }
    let namesAnother = sharing.contains { names.contains($0.service[...]) }
    return namesAnother || Self.hasOpen(container, file) != nil ? false : nil
  }

  private static func hasOpen(_ container: ContainerInspection, _ file: MountedLogs.File) -> Bool? {
    guard container.hasProcess, let process = container.state.processID else { return false }
    let folder = "/proc/\(process)/fd/"
    guard let identity = file.identity, let names = try? FileSystem.names(in: folder, limit: 64)
    else { return nil }
    return names.contains { (try? FileMetadata(path: folder + $0))?.identity == identity }
  }
}
