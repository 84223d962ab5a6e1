import Basics
import BuiltInPatterns
import Findings

extension EngineRecords {
  /// Limits and restrictions in force; none is a fault by itself.
  func settingFindings(_ container: ContainerInspection) -> [Finding] {
    var list: [Finding] = []
    func add(_ id: String, _ value: String) {
      list.append(
        Finding(
          container: id, subject: .service(container.service),
          samples: [Evidence(source: inspections.source, text: value)], values: ["value": [value]]))
    }
    let limits = container.limits
    if let memory = limits.memory {
      add("memory-limit", "\(memory >> 20)m")
    }
    if let processors = limits.processors {
      add("cpu-limit", "\(processors) cores")
      // A busy service then runs for less than 30 ms of every 100 ms.
      if processors < 0.3 {
        add("cpu-limit-low", "\(processors) cores")
      }
    }
    if let processes = limits.processes {
      add("pids-limit", "\(processes)")
    }
    if let nofile = limits.openFiles {
      add("nofile-limit", "\(nofile)")
      // Standard streams, libraries and listeners of a bare server take a third of this.
      if nofile <= 64 { add("nofile-limit-low", "\(nofile)") }
    }
    if let shared = limits.sharedMemory, shared < 64 << 20 {
      add("shm-limit", "\(shared >> 10)k")
    }
    if !container.droppedCapabilities.isEmpty {
      add("capabilities-dropped", container.droppedCapabilities.joined(separator: " "))
    }
    if !container.user.isEmpty {
      add("user-set", container.user)
    }
    if container.hasReadOnlyRoot {
      add("read-only-rootfs", "read_only")
    }
    for mount in container.mounts where !mount.isWritable && mount.type != "tmpfs" {
      add("read-only-mount", mount.destination)
    }
    if let driver = container.unreadableLogDriver {
      list.append(
        Finding(
          id: "container/log-unreadable", kind: .container, severity: .warning,
          title: "The engine keeps no log of it that can be read",
          proves: "Its log was not analysed; look where the logging driver sends it.",
          subject: .service(container.service),
          samples: [Evidence(source: inspections.source, text: "log driver \(driver)")],
          values: ["value": [driver]]))
    }
    for mount in container.mounts
    where mount.type == "bind" && container.workingDirectory.utf8.count > 1
      && mount.destination == container.workingDirectory
    {
      add("mount-over-workdir", mount.destination)
    }
    if container.networkMode.hasPrefix("container:") {
      let other = service(named: String(container.networkMode.dropFirst("container:".count)))
      add("shares-network-namespace", other)
    }
    if let port = probedPort(container), !container.exposedPorts.isEmpty,
      !container.exposedPorts.contains(where: { $0.hasPrefix("\(port)/") })
    {
      add("healthcheck-port-not-exposed", port)
    }
    return list
  }

  /// The port of a local URL in the health check:
  /// `curl -f http://localhost:8080/v1/.well-known/ready`.
  package func probedPort(_ container: ContainerInspection) -> String? {
    let test = container.healthcheck.joined(separator: " ")
    for host in ["localhost:", "127.0.0.1:", "0.0.0.0:", "[::1]:"] {
      guard let range = test.firstRange(of: host) else { continue }
      let port = test[range.upperBound...].prefix(while: \.isNumber)
      if !port.isEmpty { return String(port) }
    }
    return nil
  }

  /// Data folders that two containers of different services both write.
  func sharingFindings() -> [Finding] {
    var users: [String: [(service: String, mount: ContainerMount)]] = [:]
    // A container of `docker compose run` has the volumes of its service by design.
    for container in inspections.values where !container.isOneOff {
      // A job that has ended, such as one that prepares the folder, no longer uses it.
      if container.state.status == "exited", container.state.exitCode == 0 { continue }
      for mount in container.mounts where mount.isWritable && mount.type != "tmpfs" {
        users[mount.identity, default: []].append((container.service, mount))
      }
    }
    var list: [Finding] = []
    for (identity, users) in users.sorted(by: { $0.key < $1.key }) {
      let services = Set(users.map(\.service)).sorted()
      guard services.count > 1, !Self.isSystemPath(identity) else { continue }
      // The same mount point suggests two instances of one server on the same data.
      let hasSameTarget = Dictionary(grouping: users, by: \.mount.destination)
        .contains { _, group in
          Set(group.map(\.service)).count > 1 && group.contains { holdsData($0.mount, $0.service) }
        }
      let id = hasSameTarget ? "container/shared-volume" : "container/volume-handed-over"
      for service in services {
        let mount = users.first { $0.service == service }?.mount.destination ?? ""
        let others = services.filter { $0 != service }.joined(separator: ", ")
        let text = "\(service) mounts \(identity) at \(mount), and shares it with \(others)"
        list.append(
          Finding(
            id: id, kind: .container, severity: hasSameTarget ? .warning : .neutral,
            title: "Several services write to one volume", subject: .service(service),
            samples: [Evidence(source: inspections.source, text: text)],
            values: ["volume": [identity], "service": services]))
      }
    }
    return list
  }

  /// Whether a mount holds the data of a server, which only one process may use.
  private func holdsData(_ mount: ContainerMount, _ service: String) -> Bool {
    guard let container = container(of: service) else { return false }
    let own = ImageCatalog.builtIn.folders(ofImage: container.ownImage).filter(\.isStore)
    // An image of the user's own may hold any server, and only a name such as `/data` says nothing.
    return (own.isEmpty ? ImageCatalog.builtIn.stores : own).contains { store in
      if let set = store.variable.flatMap(container.variable), !set.isEmpty {
        return set.isWithin(mount.destination)
      }
      return own.isEmpty
        ? store.path != "/data" && mount.destination.isWithin(store.path)
        : mount.destination.isWithin(store.path)
          || container.mount(holding: store.path) == mount
    }
  }

  /// Whether a host path is one that services share by design: `/var/run/docker.sock`.
  private static func isSystemPath(_ path: String) -> Bool {
    path.hasSuffix(".sock") || path.hasPrefix("/etc/") || path.hasPrefix("/var/run/")
      || path == "/sys" || path == "/proc"
  }
}
