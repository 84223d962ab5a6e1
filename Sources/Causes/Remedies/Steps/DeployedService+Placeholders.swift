import ComposeFile
import Docker
import StackModel

/// The facts of a service under the names that the steps of cause files use.
extension DeployedService {
  /// Nil for an unknown name or fact.
  subscript(placeholder name: String) -> String? {
    switch name {
    case "node": node
    case "user": user
    case "written-user": written?.user?.value
    case "pulled-image": isBuilt ? nil : written?.image?.value
    case "port": hostPorts.first
    case "endpoint": endpoint ?? hostPorts.first.map { "localhost:\($0)" }
    case "inner-port": innerPorts.first
    case "network": inspection?.networks.first?.name
    case "network-key": written.map { $0.networks.first?.name ?? "default" }
    case "volume": inspection?.mounts.compactMap(\.name).first
    case "data-path": dataFolder ?? writablePaths.first { !$0.hasSuffix(".sock") }
    case "sized-mount": sizedMount
    case "memory-setting": memorySetting
    case "pids-setting": limitSetting("pids", or: "pids_limit")
    case "cpu-setting": limitSetting("cpus", or: "cpus")
    case "heap": memoryLimit.map { "\(max(1, ($0 / 4 * 3) >> 20))" }
    case "memory-doubled": memoryLimit.map { "\(max(1, $0 >> 19))m" }
    case "open-files": raisedOpenFiles.map(String.init)
    default: nil
    }
  }

  /// Where the compose file has, or would have, the limit of its memory.
  var memorySetting: String { limitSetting("memory", or: "mem_limit") }

  private func limitSetting(_ key: String, or short: String) -> String {
    let path = ["deploy", "resources", "limits", key]
    return written?.node[path: path] == nil ? short : path.joined(separator: ".")
  }

  var memoryLimit: Int? {
    let limit = written?.memoryLimit?.value ?? inspection?.limits.memory ?? 0
    return (1..<(1 << 50)).contains(limit) ? limit : nil
  }

  private var innerPorts: [String] {
    written?.ports.map { "\($0.target.lowerBound)" }
      ?? inspection?.publishedPorts.map { String($0.containerPort.prefix { $0 != "/" }) } ?? []
  }

  private var writablePaths: [String] {
    written?.volumes.filter { !$0.isReadOnly }.map(\.target)
      ?? inspection?.mounts.filter(\.isWritable).map(\.destination) ?? []
  }

  /// A higher limit of open files that the host can grant; nil if there is none.
  private var raisedOpenFiles: Int? {
    let current =
      written?.ulimits.first { $0.name == "nofile" }?.soft ?? inspection?.limits.openFiles
    let doubled = min(max(current ?? 0, 0), 1 << 19) * 2
    // Linux gives every process a hard limit of at least 4096, unless somebody lowered it.
    let wanted = maxOpenFiles.map { min($0, max(65536, doubled)) } ?? max(4096, doubled)
    let isKnown = current != nil || maxOpenFiles != nil
    return isKnown ? (wanted > current ?? 0 ? wanted : nil) : 65536
  }
}
