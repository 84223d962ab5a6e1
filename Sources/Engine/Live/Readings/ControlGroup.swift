import Docker

/// The control group of a process, in version 1 or 2.
struct ControlGroup {
  /// The lines `ID:CONTROLLERS:PATH`; that of version 2 names no controller.
  private let rows: [[Substring]]
  private let root: String

  /// Finds the group of the process with this folder in /proc, below the mount of all groups.
  init(of folder: String, root: String = "/sys/fs/cgroup") {
    self.root = root
    rows = (HostFiles.text(folder + "/cgroup") ?? "").split(separator: "\n").map {
      $0.split(separator: ":", maxSplits: 2, omittingEmptySubsequences: false)
    }.filter { $0.count == 3 }
  }

  private func number(_ key: String = "", in file: String) -> Int? {
    let controller = file.prefix { $0 != "." }
    let row =
      rows.first { $0[1].split(separator: ",").contains(controller) }
      ?? rows.first { $0[1].isEmpty }
    return row.flatMap {
      HostFiles.numbers(after: key, in: "\(root)/\($0[1])\($0[2])/\(file)").first
    }
  }

  /// Its memory without the file cache, which fills any limit.
  func memory(limit: Int) -> LimitUse? {
    let current = number(in: "memory.current")
    guard let total = current ?? number(in: "memory.usage_in_bytes") else { return nil }
    let cache = ["active_file ", "inactive_file ", "slab_reclaimable "].compactMap {
      number((current == nil ? "total_" : "") + $0, in: "memory.stat")
    }
    // Version 1 does not tell which part of the kernel's memory is cache.
    let kernel = number(in: "memory.kmem.usage_in_bytes") ?? 0
    guard !cache.isEmpty else { return nil }
    return LimitUse(used: (cache + [kernel]).reduce(total) { max(0, $0 - $1) }, limit: limit)
  }

  /// Its processes and threads; nil without a limit.
  var tasks: LimitUse? {
    guard let used = number(in: "pids.current") else { return nil }
    return number(in: "pids.max").map { LimitUse(used: used, limit: $0) }
  }

  /// The scheduler's periods in which it wanted to run, and those in which it met its limit.
  var periods: (all: Int, throttled: Int)? {
    guard let all = number("nr_periods ", in: "cpu.stat") else { return nil }
    return number("nr_throttled ", in: "cpu.stat").map { (all, $0) }
  }
}
