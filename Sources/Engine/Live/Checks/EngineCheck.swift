package import Docker

/// The checks of one container that go through the engine: `docker cp`, and `docker exec` if allowed.
///
/// They request only what the host did not show.
struct EngineCheck {
  let container: ContainerInspection
  /// What is known from the host.
  let known: ContainerCheck
  let allowsExec: Bool

  /// Enough of an archive for its header and the first line of a script.
  private static let headBytes = 4 << 10
  private static let textBytes = 4 << 20

  var requests: [BatchRequest] {
    let programs = execs.map { BatchRequest(invocation: exec($0), maxBytes: Self.textBytes) }
    let isLocal = HostCheck.folder(of: container, in: "/proc") != nil
    if isLocal, container.lacksMountSource { return programs }
    let heads = [entrypoint].compactMap { $0 } + pathsWithoutStatus
    let texts = needsAccounts ? ["/etc/passwd", "/etc/group"] : []
    return heads.map { BatchRequest(invocation: archive($0), maxBytes: Self.headBytes) }
      + texts.map { BatchRequest(invocation: archive($0), maxBytes: Self.textBytes) } + programs
  }

  private func archive(_ path: String) -> DockerInvocation { .archive(container.id, path: path) }
  private func exec(_ probe: ExecProbe) -> DockerInvocation { .exec(container.id, probe) }

  private var entrypoint: String? { container.hasFailed ? container.entrypointPath : nil }

  private var needsAccounts: Bool { known.user == nil && !container.isSetToRoot }

  /// The mounts and written folders of which the host did not show the owner or the entries.
  private var pathsWithoutStatus: [String] {
    // Permissions matter only to a process that is not root.
    let isMainUnprivileged =
      known.user.map { $0.uid != 0 } ?? (!container.isSetToRoot || execs.contains(.user))
    guard isMainUnprivileged || known.unprivilegedWorker != nil else { return [] }
    let mounts = container.checkedMounts.filter { mount in
      let seen = known.paths[mount.destination]
      guard let status = seen?.status else { return true }
      return mount.isWritable && status.isFolder && seen?.entries == nil
    }
    let folders = container.writtenFoldersBelowMounts.map(\.path)
    return mounts.map(\.destination) + folders.filter { known.paths[$0]?.status == nil }
  }

  private var pathsWithoutSpace: [String] {
    (container.scratchPaths + container.checkedMounts.filter(\.isWritable).map(\.destination))
      .filter { known.paths[$0]?.space == nil }
  }

  private var execs: [ExecProbe] {
    guard allowsExec, container.hasProcess, !container.state.isPaused else { return [] }
    return (known.listeners == nil && container.networkMode != "host" ? [.sockets] : [])
      + (known.user == nil && container.isSetToRoot ? [.user] : [])
      + (pathsWithoutSpace.isEmpty ? [] : [.space, .inodes])
  }

  /// Adds the engine's responses to what is known.
  func completed(with responses: [DockerInvocation: BatchResponse]) -> ContainerCheck {
    func text(_ probe: ExecProbe) -> String { responses.text(of: exec(probe)) ?? "" }
    func entry(_ path: String) -> ArchiveHead? {
      responses[archive(path)].flatMap { ArchiveHead($0.output) }
    }
    /// The text of a file, empty where it is missing, and nil where that is not known.
    func file(_ path: String) -> String? {
      entry(path).map { String(decoding: $0.content, as: UTF8.self) }
        ?? (responses[archive(path)]?.isPathMissing == true ? "" : nil)
    }
    var check = known
    check.listeners = check.listeners ?? ListeningSocket.list(procNetTCP: text(.sockets))
    check.peers = check.peers ?? ListeningSocket.peers(procNetTCP: text(.sockets))
    check.user = check.user ?? ProcessUser(procStatus: text(.user))
    if needsAccounts, let passwd = file("/etc/passwd"), let group = file("/etc/group") {
      check.user = ProcessUser(setting: container.user, passwd: passwd, group: group)
    }
    for path in pathsWithoutStatus {
      guard let head = entry(path) else { continue }
      check.paths[path, default: PathCheck()].status = head.status
      if head.isEmptyFolder { check.paths[path]?.entries = [] }
    }
    let (spaces, inodes) = (
      DiskSpace.list(df: text(.space)), DiskSpace.freeInodes(df: text(.inodes))
    )
    for path in pathsWithoutSpace {
      guard var space = spaces[path] else { continue }
      space.freeInodes = inodes[path]
      check.paths[path, default: PathCheck()].space = space
    }
    if let entrypoint {
      if let head = entry(entrypoint) {
        var result = check.paths[entrypoint] ?? PathCheck()
        (result.exists, result.status) = (true, head.status)
        let line = head.content.prefix { $0 != UInt8(ascii: "\n") }
        result.hasCRLFShebang = line.starts(with: "#!".utf8) && line.last == UInt8(ascii: "\r")
        result.isBinary = head.content.starts(with: "\u{7F}ELF".utf8)
        check.paths[entrypoint] = result
      } else if responses[archive(entrypoint)]?.isPathMissing == true {
        check.paths[entrypoint, default: PathCheck()].exists = false
      }
    }
    return check
  }
}

extension ContainerInspection {
  /// Whether the source of a bind mount is gone from this machine.
  ///
  /// Nothing is copied from such a container: `docker cp` would put a folder of root's in that place.
  package var lacksMountSource: Bool {
    mounts.contains { $0.type == "bind" && HostFiles.absence($0.source) == true }
  }
}

/// The programs that `--exec` runs in a container.
///
/// They only read, and take no input.
package enum ExecProbe: Hashable, Sendable {
  case sockets, user, space, inodes
  /// Lists descriptors as `UID:GID`; the container's root may not see those of another user.
  case openFiles(user: String?)
  case query(ProductQuery)

  /// The options of `docker exec`.
  var options: [String] {
    if case .openFiles(let user?) = self { ["--user", user] } else { [] }
  }

  var arguments: [String] {
    switch self {
    case .sockets: ["cat", "/proc/net/tcp", "/proc/net/tcp6"]
    case .user: ["cat", "/proc/1/status"]
    case .space: ["df", "-Pka"]
    case .inodes: ["df", "-Pia"]
    case .openFiles:
      [
        "sh", "-c",
        "for p in /proc/[0-9]*; do [ $p != /proc/$$ ] && grep 'open files' $p/limits && ls -l $p/fd; done",
      ]
    case .query(let query): ["sh", "-c", query.script]
    }
  }
}
