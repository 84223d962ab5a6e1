import Docker
import Platform

/// The processes of one container and their use of limits, from the host's proc and cgroup files.
struct HostProcesses {
  /// The folder in /proc of each process, the main one first.
  private var folders: [String]
  /// Those of the processes without children.
  private var leaves: [String] = []

  private static let maxProcesses = 128
  private static let maxCountedFiles = 70_000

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

  /// The open files of the process that is nearest to its soft limit.
  var openFiles: LimitUse? {
    folders.prefix(16).compactMap { folder -> LimitUse? in
      guard let limit = HostFiles.numbers(after: "Max open files", in: folder + "/limits").first,
        let names = try? FileSystem.names(in: folder + "/fd", limit: Self.maxCountedFiles)
      else { return nil }
      return LimitUse(used: names.count, limit: limit)
    }.max { $0.share < $1.share }
  }

  /// The memory of a process's control group without its file cache, which fills any limit.
  ///
  /// - Parameters:
  ///   - folder: The folder of the process in /proc.
  ///   - limit: The limit of its container, in bytes.
  ///   - cgroups: Where the control groups are mounted.
  /// - Returns: Nil where the group cannot be read.
  static func memory(of folder: String, limit: Int, cgroups: String) -> LimitUse? {
    let rows = (HostFiles.text(folder + "/cgroup") ?? "").split(separator: "\n").map {
      $0.split(separator: ":", maxSplits: 2, omittingEmptySubsequences: false)
    }.filter { $0.count == 3 }
    let group: String
    let (usage, prefix): (String, String)
    if let row = rows.first(where: { $0[1] == "memory" }) {
      group = "\(cgroups)/memory\(row[2])"
      (usage, prefix) = ("memory.usage_in_bytes", "total_")
    } else if let row = rows.first(where: { $0[1].isEmpty }) {
      group = cgroups + row[2]
      (usage, prefix) = ("memory.current", "")
    } else {
      return nil
    }
    guard let total = HostFiles.numbers(after: "", in: "\(group)/\(usage)").first else {
      return nil
    }
    let cache = ["active_file ", "inactive_file ", "slab_reclaimable "].compactMap {
      HostFiles.numbers(after: prefix + $0, in: group + "/memory.stat").first
    }
    // Version 1 does not tell which part of the kernel's memory is cache.
    let kernel = HostFiles.numbers(after: "", in: group + "/memory.kmem.usage_in_bytes").prefix(1)
    guard !cache.isEmpty else { return nil }
    return LimitUse(used: (cache + kernel).reduce(total) { max(0, $0 - $1) }, limit: limit)
  }
}
