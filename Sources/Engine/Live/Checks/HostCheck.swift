package import Docker

/// The checks that read the host's own files, for an engine that runs on this machine.
struct HostCheck {
  /// Where the proc file system is mounted.
  private let proc: String
  /// Whether the engine's user ids are this machine's; rootless and remapped engines shift them.
  private let hasHostIDs: Bool

  /// Returns nil unless a running container is found among this machine's processes.
  init?(_ containers: [ContainerInspection], proc: String = "/proc") {
    guard let folder = containers.lazy.compactMap({ Self.folder(of: $0, in: proc) }).first else {
      return nil
    }
    self.proc = proc
    let map = HostFiles.text(folder + "/uid_map")?.split(whereSeparator: \.isWhitespace)
    hasHostIDs = map == ["0", "0", "4294967295"]
  }

  /// The container's folder in /proc.
  ///
  /// A remote engine's pid belongs to some other process here.
  static func folder(of container: ContainerInspection, in proc: String) -> String? {
    guard container.hasProcess, let pid = container.state.processID, container.id.count >= 12
    else { return nil }
    let folder = "\(proc)/\(pid)"
    return HostFiles.text(folder + "/cgroup")?.contains(container.id) == true ? folder : nil
  }

  func check(_ container: ContainerInspection) -> ContainerCheck {
    var check = ContainerCheck(container: container.name)
    let folder = Self.folder(of: container, in: proc)
    if let folder { readProcess(folder, of: container, into: &check) }
    let mounts = folder.map(MountTable.init)
    for mount in container.checkedMounts where mount.source.hasPrefix("/") {
      var result = PathCheck()
      // A volume with driver options is mounted on its folder only while a container uses it.
      if hasHostIDs, mount.type == "bind" || container.hasProcess {
        result.status = HostFiles.status(mount.source)
        if mount.isWritable { result.entries = HostFiles.entries(mount.source) }
      }
      if mount.isWritable { result.space = HostFiles.space(mount.source) }
      if mount.type == "bind", mount.destination == container.workingDirectory {
        result.coversImageFiles = Self.hasFiles(at: mount.destination, in: container.imageLayers)
      }
      result.replaced = mounts?.timeOfReplacement(of: mount)
      if result != PathCheck() { check.paths[mount.destination] = result }
    }
    for (path, mount) in container.writtenFoldersBelowMounts where hasHostIDs {
      let rest = String(path.dropFirst(mount.destination.count))
      guard HostFiles.hasNoLinks(rest, below: mount.source),
        let status = HostFiles.status(mount.source + rest)
      else { continue }
      check.paths[path, default: PathCheck()].status = status
      check.paths[path]?.entries = HostFiles.entries(mount.source + rest)
    }
    return check
  }

  private func readProcess(
    _ folder: String, of container: ContainerInspection, into check: inout ContainerCheck
  ) {
    // In the host's network the table lists the sockets of every program on the machine.
    if container.networkMode != "host", let tcp = HostFiles.text(folder + "/net/tcp") {
      let tcp6 =
        HostFiles.status(folder + "/net/tcp6") == nil ? "" : HostFiles.text(folder + "/net/tcp6")
      check.listeners = tcp6.flatMap { ListeningSocket.list(procNetTCP: tcp + $0) }
      check.peers = tcp6.flatMap { ListeningSocket.peers(procNetTCP: tcp + $0) }
    }
    if hasHostIDs {
      check.user = HostFiles.text(folder + "/status").flatMap { ProcessUser(procStatus: $0) }
    }
    check.engineOpenFiles = HostFiles.numbers(after: "PPid:", in: folder + "/status").last.flatMap {
      HostFiles.numbers(after: "Max open files", in: "\(proc)/\($0)/limits").last
    }
    let processes = HostProcesses(main: folder, proc: proc)
    check.workers = hasHostIDs ? processes?.workers : nil
    check.openFiles = processes?.openFiles
    check.memory = container.limits.memory.flatMap {
      ControlGroup(of: folder).memory(limit: $0)
    }
    for path in container.scratchPaths where HostFiles.hasNoLinks(path, below: folder + "/root") {
      guard let space = HostFiles.space(folder + "/root" + path) else { continue }
      check.paths[path, default: PathCheck()].space = space
    }
  }

  /// Whether any layer has an entry below a path; nil where a layer cannot be read.
  static func hasFiles(at path: String, in layers: [String]) -> Bool? {
    guard !layers.isEmpty else { return nil }
    for layer in layers {
      guard HostFiles.isEmptyFolder(layer) != nil, HostFiles.hasNoLinks(path, below: layer),
        let isEmpty = HostFiles.isEmptyFolder(layer + path) ?? HostFiles.absence(layer + path)
      else { return nil }
      if !isEmpty { return true }
    }
    return false
  }
}

extension ContainerInspection {
  /// Its root folder as its process sees it; nil unless it runs on this machine.
  package var rootOnHost: String? { HostCheck.folder(of: self, in: "/proc").map { $0 + "/root" } }
}
