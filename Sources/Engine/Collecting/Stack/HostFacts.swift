import Basics
import Essentials
import Docker
import Live
import Platform

/// The state of the engine's host: memory, disk, load, limits and clock.
struct HostFacts: Encodable {
  var kernel: String
  var time: String
  var secondsUp: Double?
  var load: String?
  var memory: [String: String]
  var disks: [String: Disk]
  var limits: [String: String]

  /// The space on a folder's file system.
  struct Disk: Encodable {
    var bytes: UInt64
    var free: UInt64
    var inodesFree: UInt64
  }

  /// The facts of the engine's host; nil for a remote or virtual machine.
  ///
  /// What cannot be read is left out.
  static func read(
    of engine: EngineInfo, at location: EngineLocation, ownName: String = Machine.hostName
  ) -> HostFacts? {
    guard Machine.runsContainers, location == .local, engine.virtualMachine == nil,
      (engine.hostName ?? ownName) == ownName
    else { return nil }
    var disks: [String: Disk] = [:]
    for folder in Set(["/", engine.dataFolder ?? "/"]) {
      disks[folder] = FileSystem.space(at: folder).map {
        Disk(bytes: $0.totalBytes, free: $0.freeBytes, inodesFree: $0.freeInodes ?? 0)
      }
    }
    return HostFacts(
      kernel: text("/proc/version") ?? "unknown", time: Date().ISO8601Format(),
      secondsUp: text("/proc/uptime")?.split(separator: " ").first.flatMap { Double($0) },
      load: text("/proc/loadavg"), memory: memory(), disks: disks,
      limits: [
        "vm.max_map_count", "vm.overcommit_memory", "vm.swappiness", "fs.file-max",
        "net.core.somaxconn",
      ].reduce(into: [:]) { limits, name in
        limits[name] = text("/proc/sys/" + name.replacing(".", with: "/"))
      })
  }

  private static func memory() -> [String: String] {
    let wanted: Set<String> = [
      "MemTotal", "MemAvailable", "SwapTotal", "SwapFree", "Committed_AS", "CommitLimit",
    ]
    let lines = (text("/proc/meminfo") ?? "").split(separator: "\n")
    return lines.reduce(into: [:]) { memory, line in
      let parts = line.split(separator: ":", maxSplits: 1)
      guard parts.count == 2, wanted.contains(String(parts[0])) else { return }
      memory[String(parts[0])] = parts[1].drop { $0 == " " }.description
    }
  }

  /// The text of a small file, without the blanks around it.
  private static func text(_ path: String) -> String? { HostFiles.text(path)?.trimmingBlanks }
}
