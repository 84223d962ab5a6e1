import JSON
import Findings

extension ContainerInspection {
  /// The size limit of one `docker inspect` output.
  package static let maxBytes = 32 << 20
  private static let maxContainers = 2000

  /// Parses the output of `docker inspect` (a list, or one object; engine 1.13 and later).
  ///
  /// Images, networks and volumes in the list are left out.
  package static func list(json: [UInt8]) throws(EngineInputError) -> [ContainerInspection] {
    guard json.count <= maxBytes else { throw .tooLarge(limit: maxBytes) }
    guard let document = JSONValue(json) else { throw .notJSON }
    let objects: [JSONValue]
    switch document {
    case .array(let elements): objects = elements
    case .object: objects = [document]
    default: throw .unexpectedShape
    }
    var list = objects.prefix(maxContainers).compactMap(ContainerInspection.init(json:))
    // A failed hook keeps its service from starting, of which the engine knows nothing.
    for hook in list where hook.hookOf != nil && hook.state.exitCode != 0 {
      for (index, own) in list.enumerated()
      where own.service == hook.hookOf && own.project == hook.project && !own.state.isRunning {
        list[index].state.error = "pre_start hook exited with code \(hook.state.exitCode)"
      }
    }
    return list
  }

  /// Reads one object; nil when it describes no container.
  init?(json: JSONValue) {
    guard !json["State"].members.isEmpty else { return nil }
    let config = json["Config"]
    let host = json["HostConfig"]
    id = json["Id"].text ?? ""
    let fullName = json["Name"].text ?? ""
    name = fullName.hasPrefix("/") ? String(fullName.dropFirst()) : fullName
    guard !(id.isEmpty && name.isEmpty) else { return nil }
    labels = config["Labels"].members.compactMapValues(\.text)
    hookOf = labels["com.docker.compose.hook"] == nil ? nil : labels["com.docker.compose.service"]
    isOneOff = labels["com.docker.compose.oneoff"]?.lowercased() == "true" || hookOf != nil
    // A one-off container must not affect the health of its service.
    service = isOneOff ? name : labels["com.docker.compose.service"] ?? name
    project = labels["com.docker.compose.project"]
    image = config["Image"].text ?? ""
    imageID = json["Image"].text ?? ""
    let manifest = json["ImageManifestDescriptor"]
    manifestDigest = manifest["digest"].text
    platform = ["os", "architecture", "variant"].compactMap { manifest["platform"][$0].text }
      .joined(separator: "/")
    created = Self.time(json["Created"])
    environment = config["Env"].texts
    entrypoint = config["Entrypoint"].texts
    command = config["Cmd"].texts
    if entrypoint.isEmpty && command.isEmpty {
      command = (json["Path"].text.map { [$0] } ?? []) + json["Args"].texts
    }
    hostname = config["Hostname"].text ?? ""
    user = config["User"].text ?? ""
    workingDirectory = config["WorkingDir"].text ?? ""
    exposedPorts = config["ExposedPorts"].members.keys.sorted()
    healthcheck = config["Healthcheck"]["Test"].texts
    state = ContainerState(json: json["State"])
    hasExecSessions = !json["ExecIDs"].texts.isEmpty
    restartCount = json["RestartCount"].integer ?? 0
    restartPolicy = host["RestartPolicy"]["Name"].text ?? ""
    if restartCount > 0, !["", "no"].contains(restartPolicy) { state.normalizePodmanStatus() }
    if state.status == "stopped" { state.status = "exited" }
    limits = ContainerLimits(json: host)
    mounts = json["Mounts"].elements.map(ContainerMount.init(json:))
    for (index, mount) in mounts.enumerated() where mount.type == "bind" {
      mounts[index].source = HostPath.source(of: mount, labels: labels)
    }
    for written in host["Mounts"].elements {
      let target = written["Target"].text?.split(separator: "/")
      guard let subpath = written["VolumeOptions"]["Subpath"].text,
        let index = mounts.firstIndex(where: { $0.destination.split(separator: "/") == target })
      else { continue }
      mounts[index].subpath = subpath
    }
    tmpfsPaths = host["Tmpfs"].members.keys.sorted()
    imageLayers = (json["GraphDriver"]["Data"]["LowerDir"].text ?? "").split(separator: ":")
      .map(String.init)
    networkMode = host["NetworkMode"].text ?? ""
    networks = json["NetworkSettings"]["Networks"].members
      .map { ContainerNetwork(name: $0.key, json: $0.value) }.sorted { $0.name < $1.name }
    publishedPorts = PublishedPort.list(json: host["PortBindings"])
    boundPorts = PublishedPort.list(json: json["NetworkSettings"]["Ports"])
    droppedCapabilities = host["CapDrop"].texts
    hasReadOnlyRoot = host["ReadonlyRootfs"].flag
    isRemovedAtStop = host["AutoRemove"].flag
    extraHosts = host["ExtraHosts"].texts
    logDriver = host["LogConfig"]["Type"].text ?? ""
    logOptions = host["LogConfig"]["Config"].members.compactMapValues(\.text)
  }

  /// Parses an engine time; nil for `0001-01-01T00:00:00Z`, which means never.
  static func time(_ value: JSONValue) -> Timestamp? {
    value.text.flatMap { $0.hasPrefix("0001-") ? nil : Timestamp(rfc3339: $0) }
  }
}

extension ContainerState {
  /// Maps Podman's statuses between two runs to `restarting`, or to `running` for exit code 0.
  fileprivate mutating func normalizePodmanStatus() {
    guard ["stopped", "created", "configured", "initialized"].contains(status) else { return }
    isRestarting = exitCode != 0
    isRunning = !isRestarting
    status = isRestarting ? "restarting" : "running"
  }

  init(json: JSONValue) {
    status = json["Status"].text ?? ""
    isRunning = json["Running"].flag
    isPaused = json["Paused"].flag
    // Podman leaves it at true when the container runs again.
    isRestarting = json["Restarting"].flag && ["", "restarting"].contains(status)
    wasOutOfMemory = json["OOMKilled"].flag
    processID = json["Pid"].integer.flatMap { $0 > 0 ? $0 : nil }
    exitCode = json["ExitCode"].integer ?? 0
    error = json["Error"].text ?? ""
    started = ContainerInspection.time(json["StartedAt"])
    finished = ContainerInspection.time(json["FinishedAt"])
    if status.isEmpty { status = isRunning ? "running" : started == nil ? "created" : "exited" }
    // Podman writes the same object under `Healthcheck`.
    let healthJSON = json["Health", "Healthcheck"]
    if let status = healthJSON["Status"].text, status != "none", !status.isEmpty {
      let probes = healthJSON["Log"].elements.map { probe in
        ContainerHealth.Probe(
          exitCode: probe["ExitCode"].integer ?? 0, output: probe["Output"].text ?? "",
          end: ContainerInspection.time(probe["End"]),
          start: ContainerInspection.time(probe["Start"]))
      }
      health = ContainerHealth(
        status: status, failingStreak: healthJSON["FailingStreak"].integer ?? 0, probes: probes)
    }
  }
}

extension ContainerLimits {
  init(json host: JSONValue) {
    func positive(_ name: String) -> Int? {
      host[name].integer.flatMap { $0 > 0 ? $0 : nil }
    }
    memory = positive("Memory")
    processes = positive("PidsLimit")
    sharedMemory = positive("ShmSize")
    if let nano = positive("NanoCpus") {
      processors = Double(nano) / 1e9
    } else if let quota = positive("CpuQuota") {
      processors = Double(quota) / Double(positive("CpuPeriod") ?? 100_000)
    }
    let nofile = host["Ulimits"].elements.first { $0["Name"].text == "nofile" }
    openFiles = nofile.map { $0["Soft"].integer ?? 0 }
  }
}

extension ContainerMount {
  init(json: JSONValue) {
    // Engines before 1.13 report no type; a driver then means a volume.
    let type = json["Type"].text ?? (json["Driver"].text == nil ? "bind" : "volume")
    self.init(
      type: type, name: json["Name"].text.flatMap { $0.isEmpty ? nil : $0 },
      source: json["Source"].text ?? "", destination: json["Destination"].text ?? "",
      isWritable: json["RW"].text != "false")
    // Only Podman has it here.
    subpath = json["SubPath"].text ?? ""
  }
}

extension ContainerNetwork {
  init(name: String, json: JSONValue) {
    let addresses = ["IPAddress", "GlobalIPv6Address"].compactMap { json[$0].text }
    self.init(
      name: name, aliases: Array(Set(json["Aliases"].texts + json["DNSNames"].texts)).sorted(),
      addresses: addresses.filter { !$0.isEmpty })
  }
}

extension PublishedPort {
  static func list(json bindings: JSONValue) -> [PublishedPort] {
    bindings.members.sorted { $0.key < $1.key }.flatMap { port, hosts in
      hosts.elements.map { host in
        PublishedPort(
          containerPort: port, hostAddress: host["HostIp"].text ?? "",
          hostPort: host["HostPort"].text ?? "")
      }
    }
  }
}
