import Docker

/// One look at a container through the host's proc and cgroup files.
struct HostSample: Sendable {
  private(set) var reading = ContainerReading()
  private let periods: (all: Int, throttled: Int)?

  /// The seconds between two samples, and the scheduler's periods of 100 ms in that time.
  static let interval: Double = 0.5
  private static let periodsInInterval = 5

  /// Returns nil unless the container runs on this machine.
  init?(_ container: ContainerInspection) {
    guard let folder = HostCheck.folder(of: container, in: "/proc") else { return nil }
    let (group, processes) = (ControlGroup(of: folder), HostProcesses(main: folder, proc: "/proc"))
    periods = container.limits.processors == nil ? nil : group.periods
    reading.processes = processes?.states
    reading.files = processes?.files
    reading.tasks = group.tasks
    reading.memory = group.memory(limit: container.limits.memory ?? 0)
  }

  /// Its connections; the kernel walks all sockets of the machine for them, so they are read once.
  static func connections(of container: ContainerInspection, services: [String: String])
    -> ConnectionCounts?
  {
    guard container.hasOwnNetwork, let folder = HostCheck.folder(of: container, in: "/proc") else {
      return nil
    }
    let tables = ["tcp", "tcp6"].compactMap { HostFiles.text("\(folder)/net/\($0)") }
    return ConnectionCounts(procNetTCP: tables.joined(), services: services)
  }

  func reading(since first: HostSample) -> ContainerReading {
    var result = reading.following(first.reading)
    if let periods, let old = first.periods {
      result.throttledPercent =
        100 * (periods.throttled - old.throttled)
        / max(Self.periodsInInterval, periods.all - old.all)
    }
    return result
  }
}

extension ContainerInspection {
  /// Whether its table of sockets is its own, and not that of the host or another container.
  var hasOwnNetwork: Bool { networkMode != "host" && !networkMode.hasPrefix("container:") }
}
