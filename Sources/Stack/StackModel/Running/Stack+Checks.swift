import ComposeFile
import Docker
package import Findings

extension Stack {
  /// The mismatches that checks saw, as findings, with what else the checks show.
  ///
  /// A mismatch that a current error confirms takes its times; no finding is an error by itself.
  ///
  /// - Parameter findings: The current findings, including those of `connectionFindings`.
  /// - Returns: One finding per id and service.
  package func checkFindings(for findings: [Finding]) -> [Finding] {
    let limits = engine.checked.flatMap { usedUpLimits(of: $0.service, $1, findings) }
    let ofEngine = engine.checkFindings(for: findings).map { unopenedPort(behind: $0) ?? $0 }
    return FindingSet(ofEngine + storageFindings(findings) + limits).all
  }

  // MARK: Ports

  /// Whether a client has connections, and the sockets of each one's server show its port.
  package func asksOnlyOpenPorts(_ client: String) -> Bool {
    let own = service(named: client).map(connections(of:)) ?? []
    return !own.isEmpty
      && own.allSatisfy { connection in
        guard let server = server(of: connection), let port = connection.requestedPort else {
          return false
        }
        let replicas = engine.checked.filter { container, _ in container.service == server.name }
        return !replicas.isEmpty
          && replicas.allSatisfy { _, check in
            check.listeners?.contains { socket in socket.port == port && !socket.isLoopback }
              == true
          }
      }
  }

  private static let closedPortOrigins: [String: PortIntent.Origin] = [
    "check/published-port-closed": .publishedPort, "check/healthcheck-port-closed": .healthCheck,
  ]

  /// The finding that takes the place of a wrong port, if that port is the intended one.
  private func unopenedPort(behind finding: Finding) -> Finding? {
    guard let origin = Self.closedPortOrigins[finding.id], let name = finding.subject?.name,
      let port = finding.values["port"]?.first.flatMap({ Int($0) })
    else { return nil }
    let open = directory.observedPorts(of: name)
    guard intent(of: origin, in: name, closed: port, open: open) == .closedPort else { return nil }
    let others = open.sorted().map(String.init).joined(separator: ", ")
    return engine.checkFinding(
      "port-not-opened",
      "Its settings agree on port \(port), but \(name) listens only on \(others)",
      service: name, values: ["port": ["\(port)"]])
  }

  // MARK: Storage

  /// Whether a check has seen that a mounted folder of a service has no entries.
  package func isEmpty(_ path: String, in service: String) -> Bool {
    engine.checked.contains { container, check in
      container.service == service && check.paths[path]?.entries == []
    }
  }

  /// The closed mounts that a permission error names, and the first closed data folder of another service.
  ///
  /// Only one data folder is given, so that the values of its finding belong to one service.
  private func storageFindings(_ findings: [Finding]) -> [Finding] {
    let errors = findings.filter { $0.condition == .deniedPath }
    let all = StorageMismatch.all(in: self)
    let named = all.filter { $0.kind != .unwritableData }.flatMap { mismatch in
      let container = mismatch.container
      return errors.filter { $0.subject?.name == mismatch.service }.flatMap { error in
        error.paths.filter {
          container.mount(holding: container.absolutePath($0))?.destination == mismatch.path
        }.map { _ in finding(of: mismatch, confirming: error) }
      }
    }
    let silent = all.first { mismatch in
      mismatch.kind == .unwritableData && !named.contains { $0.subject?.name == mismatch.service }
    }
    return named + [silent].compactMap { $0 }.map { finding(of: $0, confirming: nil) }
  }

  private func finding(of mismatch: StorageMismatch, confirming error: Finding?) -> Finding {
    let (path, user, status) = (mismatch.path, mismatch.user.text, mismatch.status)
    let (owner, mode) = ("\(status.uid):\(status.gid)", String(status.mode, radix: 8))
    var values = ["path": [path], "user": [user], "current-owner": [owner]]
    if mismatch.kind != .unwritableData {
      (values["mount"], values["mode"]) = ([path], [mode])
    } else if mismatch.container.mount(holding: path)?.destination == path {
      // A repair changes the owner of a whole mount, which is right only if that is the folder.
      (values["data"], values["owner"]) = ([path], [user])
    }
    let (name, text) =
      switch mismatch.kind {
      case .unwritableMount: ("path-not-writable", "It runs as \(user) and may not write to")
      case .unreadableMount: ("path-not-readable", "It runs as \(user) and may not read")
      case .unwritableData: ("data-not-writable", "It works as \(user) and may not write to")
      }
    return engine.checkFinding(
      name, "\(text) \(path), which belongs to \(owner) with mode \(mode)",
      service: mismatch.service, values: values, confirming: error)
  }

  // MARK: Limits

  /// The share of a limit from which it counts as used up.
  private static let fullShare = 0.9

  /// The findings of the limits that are used up: causes where an error confirms them, or else risks.
  private func usedUpLimits(of service: String, _ check: ContainerCheck, _ findings: [Finding])
    -> [Finding]
  {
    let disks = check.paths.sorted { $0.key < $1.key }.map { path, result -> Finding? in
      guard let space = result.space, space.isFull else { return nil }
      let error = failedWrite(to: path, of: service, findings)
      let free =
        space.freeInodes == 0
        ? "no free inodes" : "\(space.freeBytes >> 20) of \(space.totalBytes >> 20) MiB free"
      return engine.checkFinding(
        error == nil ? "disk-nearly-full" : "disk-full", "\(path) has \(free)", service: service,
        values: ["mount": [path]], confirming: error)
    }
    let memory = check.memory.flatMap { use -> Finding? in
      guard use.share >= Self.fullShare else { return nil }
      // A program with a fixed heap may work well just below its limit.
      let timeout = findings.first { isTimeout($0, of: service) }
      let (used, limit) = ("\(use.used >> 20)", "\(use.limit >> 20)")
      return engine.checkFinding(
        timeout == nil ? "memory-nearly-full" : "memory-used-up",
        "It uses \(used) of the \(limit) MiB that its limit allows", service: service,
        values: ["used": [used], "limit": [limit], "service": [service]], confirming: timeout)
    }
    let files = check.openFiles.flatMap { use -> Finding? in
      guard use.share >= Self.fullShare else { return nil }
      return engine.checkFinding(
        "open-files-used-up",
        "A process has \(use.used) of the \(use.limit) open files that its limit allows",
        service: service, values: ["used": ["\(use.used)"], "limit": ["\(use.limit)"]])
    }
    return (disks + [memory, files]).compactMap { $0 }
  }

  /// The error that a full file system explains.
  ///
  /// Only the client may log that its server is full. All containers share the root disk.
  private func failedWrite(to path: String, of service: String, _ findings: [Finding]) -> Finding? {
    let errors = findings.filter { $0.condition == .fullDisk }
    let isFullAtReporter = engine.checked.contains { container, check in
      check.paths.values.contains { $0.space?.isFull == true }
        && errors.contains { $0.subject?.name == container.service }
    }
    return errors.first { $0.subject?.name == service }
      ?? (isFullAtReporter || path == "/" ? nil : errors.first)
  }

  /// Whether a finding shows a timeout in a service, or in a client that names it.
  private func isTimeout(_ finding: Finding, of service: String) -> Bool {
    guard finding.severity >= .warning, finding.kind != .compose else { return false }
    return finding.samples.contains { sample in
      let text = sample.text.lowercased()
      return ["timed out", "timeout", "deadline exceeded"].contains { text.contains($0) }
        && (finding.subject?.name == service
          || directory.services(in: text, acceptsBareNames: true).contains(service))
    }
  }
}
