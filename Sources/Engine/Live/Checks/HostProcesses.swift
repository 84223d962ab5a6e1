import Docker
import Platform

/// The processes of one container and their use of limits, from the host's proc files.
struct HostProcesses {
  /// The folder in /proc of each process, the main one first.
  private var folders: [String]
  /// Those of the processes without children.
  private var leaves: [String] = []

  private static let maxProcesses = 128
  private static let maxCountedFiles = 70_000
  private static let maxNamedFiles = 4096
  private static let maxThreads = 256

  /// Finds the descendants of the main process; health checks and `docker exec` are none.
  ///
  /// Returns nil where the kernel does not list children.
  init?(main: String, proc: String) {
    folders = [main]
    var index = 0
    while index < min(folders.count, Self.maxProcesses) {
      let folder = folders[index]
      let pid = folder.dropFirst(proc.count + 1)
      let text = HostFiles.text("\(folder)/task/\(pid)/children")
      if text == nil, index == 0 { return nil }
      let children = (text ?? "").split(whereSeparator: \.isWhitespace).compactMap { Int($0) }
      if children.isEmpty { leaves.append(folder) }
      folders += children.map { "\(proc)/\($0)" }
      index += 1
    }
    folders = Array(folders.prefix(Self.maxProcesses))
  }

  /// The different users of the processes without children.
  var workers: [ProcessUser] {
    var users: [ProcessUser] = []
    for folder in leaves {
      let user = HostFiles.text(folder + "/status").flatMap { ProcessUser(procStatus: $0) }
      if let user, !users.contains(user) { users.append(user) }
    }
    return users
  }

  /// The descriptors of the process that is nearest to its soft limit.
  private var fullest: (use: LimitUse, links: [String])? {
    folders.prefix(16).compactMap { folder -> (use: LimitUse, links: [String])? in
      guard let limit = HostFiles.numbers(after: "Max open files", in: folder + "/limits").first,
        let names = try? FileSystem.names(in: folder + "/fd", limit: Self.maxCountedFiles)
      else { return nil }
      let links = names.suffix(Self.maxNamedFiles).map { "\(folder)/fd/\($0)" }
      return (LimitUse(used: names.count, limit: limit), links)
    }.max { $0.use.share < $1.use.share }
  }

  var openFiles: LimitUse? { fullest?.use }

  var files: OpenFiles? {
    fullest.map { OpenFiles($0.use, targets: $0.links.compactMap(FileSystem.target)) }
  }

  var states: ProcessStates? {
    ProcessStates(
      folders.compactMap { HostFiles.text($0 + "/stat") }.compactMap {
        ProcessStates.Process(stat: $0)
      })
  }

  /// Whether all threads of a worker wait for a lock, so that none of them can release it.
  var waitsForLock: Bool {
    leaves.contains { folder in
      let threads = (try? FileSystem.names(in: folder + "/task", limit: Self.maxThreads)) ?? []
      return (1..<Self.maxThreads).contains(threads.count)
        && threads.allSatisfy { Self.waitsForLock(thread: "\(folder)/task/\($0)") }
    }
  }

  private static func waitsForLock(thread: String) -> Bool {
    let function = HostFiles.text(thread + "/wchan") ?? ""
    guard function.contains("futex") else {
      return function.contains("lock_inode_wait") || function.contains("setlk")
    }
    // A sleep is a futex call too, with a timeout as its fourth argument.
    return HostFiles.text(thread + "/syscall")?.split(separator: " ").dropFirst(4).first == "0x0"
  }
}
