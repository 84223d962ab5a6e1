import Basics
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
  private static let maxThreads = 512
  /// The processes whose descriptors are counted.
  private static let maxCountedProcesses = 16

  /// Finds the descendants of the main process; health checks and `docker exec` are none.
  ///
  /// Returns nil where the kernel does not list children.
  init?(main: String, proc: String) {
    folders = [main]
    var index = 0
    while index < min(folders.count, Self.maxProcesses) {
      let folder = folders[index]
      // The kernel lists a child only under the thread that started it.
      let threads = (try? FileSystem.names(in: folder + "/task", limit: Self.maxThreads)) ?? []
      let lists = threads.compactMap { HostFiles.text("\(folder)/task/\($0)/children") }
      if lists.isEmpty, index == 0 { return nil }
      let children = lists.flatMap { $0.split(whereSeparator: \.isWhitespace) }
        .compactMap { Int($0) }
      if children.isEmpty { leaves.append(folder) }
      folders += children.map { "\(proc)/\($0)" }
      index += 1
    }
    folders = Array(folders.prefix(Self.maxProcesses))
  }

  /// The different users of the processes without children.
  var workers: [ProcessUser] {
    leaves.compactMap { HostFiles.text($0 + "/status") }
      .compactMap { ProcessUser(procStatus: $0) }.distinct()
  }

  /// The number and limit of each process's descriptors; nil for one that this user may not count.
  private var descriptors: [(folder: String, use: LimitUse)?] {
    var all: [(folder: String, use: LimitUse)?] = []
    for folder in folders.prefix(Self.maxCountedProcesses) {
      // A process that has just ended has no limit.
      guard let limit = HostFiles.numbers(after: "Max open files", in: folder + "/limits").first
      else { continue }
      let count = Self.descriptorCount(in: folder + "/fd")
      all.append(count.map { (folder, LimitUse(used: $0, limit: limit)) })
    }
    return all
  }

  /// Since Linux 6.2 the size of the folder is that number, and every user may read it.
  private static func descriptorCount(in folder: String) -> Int? {
    if let names = try? FileSystem.names(in: folder, limit: maxCountedFiles) { return names.count }
    guard let size = try? FileMetadata(path: folder).size, size > 0 else { return nil }
    return size
  }

  /// The use of the process that is nearest to its soft limit.
  var openFiles: LimitUse? { descriptors.compactMap { $0?.use }.max { $0.share < $1.share } }

  /// The same with what that process has open.
  var files: OpenFiles? {
    let all = descriptors
    let counted = all.compactMap { $0 }
    guard let fullest = counted.max(by: { $0.use.share < $1.use.share }) else { return nil }
    let folder = fullest.folder + "/fd/"
    let names = (try? FileSystem.names(in: folder, limit: Self.maxCountedFiles)) ?? []
    let targets = names.suffix(Self.maxNamedFiles).compactMap {
      FileSystem.target(ofLink: folder + $0)
    }
    var files = OpenFiles(fullest.use, targets: targets)
    if counted.count < all.count { files.isIncomplete = true }
    return files
  }

  var states: ProcessStates? {
    ProcessStates(
      folders.compactMap { HostFiles.text($0 + "/stat") }.compactMap {
        ProcessStates.Process(stat: $0)
      })
  }
}
