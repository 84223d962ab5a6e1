package import Docker
import Platform
import Synchronization

/// Takes the readings of running containers: from the host, and through the engine for the rest.
package struct StackReader: Sendable {
  private let program: DockerProgram
  private let containers: [ContainerInspection]
  private let allowsExec: Bool
  /// The service of each address and container name.
  private let services: [String: String]

  private let seconds: Double

  private static let usualSeconds = 1.5
  /// The time limit with `--exec`, for which a database's client has to start and log in.
  private static let execSeconds = 6.0

  /// Creates a reader; a caller that gives the checks more time than usual gives it to the readings too.
  package init(
    _ program: DockerProgram, _ all: [ContainerInspection], allowsExec: Bool, checkSeconds: Double
  ) {
    let usual = allowsExec ? Self.execSeconds : Self.usualSeconds
    seconds = checkSeconds > StackChecker.usualSeconds ? max(usual, checkSeconds) : usual
    (self.program, self.allowsExec) = (program, allowsExec)
    containers = all.filter { $0.hasProcess && !$0.state.isPaused && !$0.isOneOff }
    let pairs = all.flatMap { container in
      (container.networks.flatMap(\.addresses) + [container.name]).map { ($0, container.service) }
    }
    services = Dictionary(pairs) { first, _ in first }
  }

  /// Whether the host shows a stopped process or a deadlock, of which no log may tell.
  ///
  /// Locks are looked for only in the containers of the names in `silent`.
  package func seesStandstill(silent: Set<String>) -> Bool {
    containers.contains { container in
      guard let folder = HostCheck.folder(of: container, in: "/proc"),
        let processes = HostProcesses(main: folder, proc: "/proc")
      else { return false }
      return processes.states?.stopped != nil
        || silent.contains(container.name) && processes.waitsForLock
    }
  }

  /// The readings by container name; without a sign of trouble, only the queries run.
  package func read(isTroubled: Bool) -> [String: ContainerReading] {
    let deadline = ContinuousClock.now + .seconds(seconds)
    var readings = isTroubled ? readHost() : [:]
    var wanted = containers.compactMap(query)
    if isTroubled { wanted += containers.flatMap { requests(for: $0, beside: readings[$0.name]) } }
    let responses = program.query(
      wanted.map { BatchRequest(invocation: $0, maxBytes: 4 << 20) }, until: deadline)
    for container in containers {
      var reading = readings[container.name] ?? ContainerReading()
      complete(&reading, of: container, with: responses)
      if reading != ContainerReading() { readings[container.name] = reading }
    }
    return readings
  }

  // MARK: The host

  private final class Results: Sendable {
    let byName = Mutex<[String: ContainerReading]>([:])
    let connections = Mutex<[String: ConnectionCounts]>([:])
  }

  private func readHost() -> [String: ContainerReading] {
    let results = Results()
    let threads = min(8, containers.count)
    // A busy machine is slow to list sockets, which must not hold up the other readings.
    Threads.run(count: 2 * threads, timeout: max(Self.usualSeconds, seconds / 2)) { index in
      let own = stride(from: index % threads, to: containers.count, by: threads).map {
        containers[$0]
      }
      guard index >= threads else { return sample(own, into: results) }
      for container in own {
        let counts = HostSample.connections(of: container, services: services)
        results.connections.withLock { $0[container.name] = counts }
      }
    }
    var readings = results.byName.withLock { $0 }
    for (name, counts) in results.connections.withLock({ $0 }) {
      readings[name]?.connections = counts
    }
    return readings
  }

  /// Samples twice; the first sample stands if the time ends before the second.
  private func sample(_ containers: [ContainerInspection], into results: Results) {
    let firsts = containers.compactMap { container in HostSample(container).map { (container, $0) }
    }
    guard !firsts.isEmpty else { return }
    for (container, first) in firsts {
      results.byName.withLock { $0[container.name] = first.reading }
    }
    Poller.sleep(seconds: HostSample.interval)
    for (container, first) in firsts {
      let reading = HostSample(container)?.reading(since: first)
      results.byName.withLock { $0[container.name] = reading }
    }
  }

  // MARK: The engine

  private func query(of container: ContainerInspection) -> DockerInvocation? {
    guard allowsExec else { return nil }
    return ProductQuery(image: container.ownImage).map { .exec(container.id, .query($0)) }
  }

  private func requests(for container: ContainerInspection, beside known: ContainerReading?)
    -> [DockerInvocation]
  {
    var list: [DockerInvocation] = known?.processes == nil ? [.processes(container.id)] : []
    let limits = container.limits
    // The engine takes a second or two for its figures, which say little without a limit.
    if known == nil, limits.processors != nil || limits.processes != nil || limits.memory != nil {
      list.append(.load([container.id]))
    }
    guard allowsExec else { return list }
    if known?.files == nil { list.append(.exec(container.id, .openFiles)) }
    if known?.connections == nil, container.hasOwnNetwork {
      list.append(.exec(container.id, .sockets))
    }
    return list
  }

  private func complete(
    _ reading: inout ContainerReading, of container: ContainerInspection,
    with responses: [DockerInvocation: BatchResponse]
  ) {
    func text(_ invocation: DockerInvocation?) -> String? {
      guard let invocation, let response = responses[invocation], response.isComplete else {
        return nil
      }
      return String(decoding: response.output, as: UTF8.self)
    }
    if let top = text(.processes(container.id)) {
      reading.processes = ProcessStates(top: top, main: container.state.processID)
    }
    if let listing = text(.exec(container.id, .openFiles)) {
      reading.files = OpenFiles(listing: listing)
    }
    if let table = text(.exec(container.id, .sockets)) {
      reading.connections = ConnectionCounts(procNetTCP: table, services: services)
    }
    ContainerLoad.list(responses[.load([container.id])]?.output ?? []).first?
      .add(to: &reading, limits: container.limits)
    reading.answer = text(query(of: container)).flatMap {
      QueryAnswer(rows: $0, services: services)
    }
  }
}
