import Basics
import Diagnosis
import Docker
import Findings
import StackModel
import Weaviate

/// Checks the containers of the nodes as they are, whatever the compose file says now.
struct NodeContainers {
  private let engine: EngineRecords
  private let layout: ClusterLayout
  private let found: FindingSet
  private let now: Timestamp?
  private let containers: [ContainerInspection]

  /// The ports for gRPC, metrics and profiling, which say nothing about REST.
  private static let sidePorts: Set<Int> = [50051, 2112, 6060]
  /// The seconds in which nodes are stopped before placeholders start, and settle after they end.
  private static let restartMargin = 30.0
  /// The seconds that a start may take; it is the default of RAFT_BOOTSTRAP_TIMEOUT.
  private static let maxStartTime = 600.0

  init(_ engine: EngineRecords, _ layout: ClusterLayout, _ found: FindingSet, now: Timestamp?) {
    self.now = now
    self.engine = engine
    self.layout = layout
    self.found = found
    let services = Set(layout.expected.map(\.service))
    containers = engine.inspections.values.filter { $0.isWeaviate && services.contains($0.service) }
  }

  var findings: [Finding] {
    let checks = [wrongPort, randomTLSPort, dataInContainer, stalled, starting]
    return containers.flatMap { container in checks.compactMap { $0(container) } }
      + [freedDisks, dataOnDisk, readdressing].compactMap { $0 }
  }

  private func finding(
    _ id: String, _ severity: Severity, _ title: String, about container: ContainerInspection,
    kind: Finding.Kind = .container, values: [String: [String]]
  ) -> Finding {
    Finding(
      id: id, kind: kind, severity: severity, title: title, subject: .service(container.service),
      samples: [Evidence(source: engine.inspections.source, text: title)], values: values)
  }

  // MARK: One container

  /// The only published port is one between nodes; a peer on another host would need several.
  private func wrongPort(_ container: ContainerInspection) -> Finding? {
    func port(_ name: String) -> Int? {
      container.variable(name).flatMap { UInt16($0) }.map(Int.init)
    }
    let gossip = port("CLUSTER_GOSSIP_BIND_PORT") ?? 7946
    let inner = [
      gossip, port("CLUSTER_DATA_BIND_PORT") ?? gossip + 1, port("RAFT_PORT") ?? 8300,
      port("RAFT_INTERNAL_RPC_PORT") ?? 8301,
    ]
    let targets = Set(
      container.publishedPorts.compactMap { Int($0.containerPort.prefix { $0 != "/" }) }
    )
    .subtracting(Self.sidePorts)
    guard container.state.isRunning, container.variable("CLUSTER_ADVERTISE_ADDR") == nil,
      targets.count == 1, let target = targets.first, inner.contains(target),
      target != container.weaviatePort,
      let published = container.reachablePorts.first(where: { $0.containerPort == "\(target)/tcp" })
    else { return nil }
    return finding(
      "weaviate/port-leads-inside", .error,
      "Port \(published.hostPort) of the host leads to \(target), which is for traffic between nodes",
      about: container,
      values: ["host-port": [published.hostPort], "rest-port": ["\(container.weaviatePort)"]])
  }

  /// With HTTPS the server ignores `--port`, and without `--tls-port` it takes any free port.
  private func randomTLSPort(_ container: ContainerInspection) -> Finding? {
    guard container.servesOnlyTLS, container.options("--tls-port").isEmpty,
      container.variable("TLS_PORT") == nil,
      found.finding("weaviate/startup/serving", about: .service(container.service)) != nil
    else { return nil }
    let port: Int = container.weaviatePort
    var finding = finding(
      "weaviate/tls-port-random", .error,
      "With --scheme https and no --tls-port, nothing listens on \(port)", about: container,
      values: [:])
    finding.fixes = [.environment(container.service, "TLS_PORT", "\(port)")]
    return finding
  }

  /// A node in its first run that waits for its shards, or for a service that is starting too.
  private func starting(_ container: ContainerInspection) -> Finding? {
    func line(_ name: String) -> Finding? {
      found.finding("weaviate/\(name)", about: .service(container.service))
    }
    func isRecent(_ time: Timestamp?, within seconds: Double) -> Bool {
      time.flatMap { engine.lastLogTime?.seconds(since: $0) } ?? .infinity < seconds
    }
    func isNew(_ other: ContainerInspection) -> Bool {
      other.state.isRunning && !other.state.isPaused && other.restartCount == 0
        && isRecent(other.state.started, within: Self.maxStartTime)
    }
    guard isNew(container), line("api/not-ready") ?? line("api/unreachable") != nil else {
      return nil
    }
    var awaited = "its shards to load"
    if let wait = line("module/not-ready"), isRecent(wait.last, within: Self.restartMargin) {
      let text = wait.samples.last?.text ?? ""
      let host = text.split(separator: "://").dropFirst().first?.prefix { !":/".contains($0) }
      // A service that listens has started, so the node asks at a wrong place.
      guard let peer = engine.inspections.values.first(where: { $0.service[...] == host }),
        isNew(peer), text.contains("connection refused"),
        (engine.checks.values.first { $0.container == peer.name }?.listeners ?? []).isEmpty
      else { return nil }
      awaited = "\(peer.service), which does not listen yet"
    } else if isElectingItself(container) {
      awaited = "its election as leader, which takes a few seconds after a start"
    } else {
      // A node without a leader logs the same line, and waits in vain.
      guard isRecent(line("raft/waiting-for-database")?.last, within: 2 * Self.restartMargin),
        line("api/no-leader") == nil, found.contains("weaviate/api/one-leader")
      else { return nil }
    }
    return finding(
      "weaviate/start-in-progress", .warning, "\(container.service) waits for \(awaited)",
      about: container, kind: .api, values: [:])
  }

  /// Whether the only node has just started, and shows nothing that would keep it from being ready.
  private func isElectingItself(_ container: ContainerInspection) -> Bool {
    guard layout.expected.count == 1, let started = container.state.started, let now,
      now.seconds(since: started) < Self.restartMargin
    else { return false }
    let own: [Finding] = found.all.filter { $0.service == container.service }
    func isFromCurrentRun(_ line: Finding) -> Bool { line.last.map { $0 >= started } ?? false }
    let hasObstacle: Bool = own.contains { finding in
      finding.severity >= .error
        && (finding.kind == .compose || finding.kind == .log && isFromCurrentRun(finding))
    }
    guard !hasObstacle else { return false }
    if let leaderless = own.first(where: { $0.id == "weaviate/api/leader-lost" }) {
      return leaderless.values["voters"]?.count == 1
        && leaderless.values["away", default: []].isEmpty
    }
    return own.contains { $0.id == "weaviate/api/unreachable" }
      && !own.contains { $0.id == "weaviate/startup/serving" && isFromCurrentRun($0) }
  }

  /// The compose file has the data on a volume, and the container that was made earlier has not.
  private func dataInContainer(_ container: ContainerInspection) -> Finding? {
    let id = "compose/weaviate/data-path-not-on-volume"
    guard let written = layout.members.first(where: { $0.service == container.service })?.dataPath,
      found.finding(id, about: .service(container.service)) == nil,
      let path = container.weaviateDataPath, container.mount(holding: path) == nil
    else { return nil }
    var finding = finding(
      id, .warning, "The container keeps its data in \(path), which is not on a volume",
      about: container, kind: .compose,
      values: [
        "path": [path], "mounts": [written],
        "hint": [
          "The compose file has \(written) on a volume, but the containers are older and still keep "
            + "their data in \(path): `docker compose up -d` would delete it."
        ],
      ])
    finding.dataInContainer = path
    finding.fixes = [.environment(container.service, "PERSISTENCE_DATA_PATH", written)]
    return finding
  }

  /// A node that runs and does not respond; at its memory limit it may stall without being killed.
  private func stalled(_ container: ContainerInspection) -> Finding? {
    let signs = ["weaviate/api/unreachable", "weaviate/api/node-missing"]
    guard container.state.isRunning, !container.state.isPaused, !container.state.isRestarting,
      let limit = container.limits.memory,
      signs.contains(where: { found.finding($0, about: .service(container.service)) != nil })
    else { return nil }
    return finding(
      "weaviate/silent-with-memory-limit", .neutral,
      "It runs with a memory limit of \(limit >> 20) MiB, and does not respond", about: container,
      values: [
        "hint": [
          "\(container.service) still runs, with a memory limit of \(limit >> 20) MiB. A node at "
            + "its limit can stall without being killed: `docker stats` shows its usage."
        ]
      ])
  }

  // MARK: All containers

  /// Every node has its data on a volume or in a folder of the host, so warnings about a tmpfs do not apply.
  private var dataOnDisk: Finding? {
    let isMounted = containers.allSatisfy { container in
      container.weaviateDataPath.map(container.place(of:))?.storage.outlivesContainer == true
    }
    // Only the compose file says whether a named volume is a tmpfs.
    guard !containers.isEmpty, isMounted, !layout.members.isEmpty,
      !found.contains("compose/volume-size-small")
    else { return nil }
    let title = "The data of all nodes is on a disk"
    return Finding(
      id: "weaviate/data-on-disk", kind: .container, severity: .info, title: title,
      samples: [Evidence(source: engine.inspections.source, text: title)])
  }

  /// Every disk that was above its limit is below it now, and the shards are writable.
  private var freedDisks: Finding? {
    let full = found.all("weaviate/disk/set-readonly")
    guard !full.isEmpty, !found.all("weaviate/api/shards-writable").isEmpty,
      full.allSatisfy(isBelowLimit)
    else { return nil }
    let title = "The disks that were above their limit are below it now"
    return Finding(
      id: "weaviate/disk-freed", kind: .api, severity: .info, title: title,
      samples: [Evidence(source: engine.checks.source, text: title)])
  }

  private func isBelowLimit(_ full: Finding) -> Bool {
    guard let container = containers.first(where: { .service($0.service) == full.subject }),
      let path = container.weaviateDataPath,
      let paths = engine.checks.values.first(where: { $0.container == container.name })?.paths,
      let mount = paths.keys.filter({ $0 == "/" || path.isWithin($0) }).max(by: {
        $0.count < $1.count
      }),
      let space = paths[mount]?.space, space.totalBytes > 0,
      let limit = full.values["limit"]?.compactMap({ Double($0) }).min()
    else { return false }
    return 100 * (1 - Double(space.freeBytes) / Double(space.totalBytes)) < limit
  }

  /// All exits happened while temporary containers held the nodes' addresses, and all is well.
  private var readdressing: Finding? {
    let services = Set(containers.map(\.service))
    guard services.count > 1, !found.all("weaviate/api/whole").isEmpty else { return nil }
    let events = engine.events.values
    let exits = events.filter {
      $0.action == "die" && $0.exitCode ?? 0 != 0 && services.contains($0.service)
    }
    guard let first = exits.compactMap(\.time).min(), let last = exits.compactMap(\.time).max()
    else { return nil }
    let isRestart = services.allSatisfy { service in
      let starts = events.filter { $0.action == "start" && $0.service == service }.compactMap(
        \.time)
      let temporary = events.filter { $0.name.contains("-\(service)-run-") }
      return Dictionary(grouping: temporary, by: \.container).values.contains { own in
        guard let from = own.first(where: { $0.action == "start" })?.time,
          let until = own.first(where: { $0.action == "die" })?.time
        else { return false }
        return starts.contains { from < $0 && $0 < until }
          && from.seconds(since: first) <= Self.restartMargin
          && last.seconds(since: until) <= Self.restartMargin
      }
    }
    guard isRestart else { return nil }
    let title = "All nodes were started while temporary containers held their old addresses"
    return Finding(
      id: "weaviate/readdressed", kind: .container, severity: .info, title: title,
      proves: "Exits at that moment belong to the restart.", first: first, last: last,
      samples: [Evidence(source: engine.events.source, text: title)])
  }
}
