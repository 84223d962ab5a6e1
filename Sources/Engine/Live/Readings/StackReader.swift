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

  /// What one look at a stack has shown.
  package struct Result: Sendable {
    /// By container name.
    package var readings: [String: ContainerReading] = [:]
    /// The logins that were refused just now, by container id.
    package var refusals: [String: RefusedLogin] = [:]
  }

  /// The time limit; `docker stats` takes two samples a second apart, and its client waits again.
  private static let usualSeconds = 5.0
  /// The time limit with `--exec`, for which a database's client has to start and log in.
  private static let execSeconds = 8.0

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

  /// Whether the host shows a stopped process, of which no log may tell.
  package var seesStoppedProcess: Bool {
    containers.contains { container in
      guard let folder = HostCheck.folder(of: container, in: "/proc") else { return false }
      return HostProcesses(main: folder, proc: "/proc")?.states?.stopped != nil
    }
  }

  /// Takes the readings; without a sign of trouble, only the queries run.
  ///
  /// - Parameters:
  ///   - isTroubled: Whether anything shows a sign of trouble.
  ///   - checks: What is known of the containers' users.
  ///   - refusing: The ids of the servers that have refused the query's login; they are not asked.
  /// - Returns: What came in time.
  package func read(isTroubled: Bool, checks: [ContainerCheck], refusing: Set<String>) -> Result {
    let deadline = ContinuousClock.now + .seconds(seconds)
    var result = Result(readings: isTroubled ? readHost() : [:])
    var wanted: [DockerInvocation] = []
    for container in containers where !refusing.contains(container.id) {
      if let query = query(of: container) { wanted.append(.exec(container.id, .query(query))) }
    }
    let load = isTroubled ? loadRequest(beside: result.readings) : nil
    if let load { wanted.append(load) }
    for container in containers where isTroubled {
      let listing = fileListing(of: container, checks)
      wanted += requests(for: container, beside: result.readings[container.name], listing)
    }
    let responses = program.query(
      wanted.map { BatchRequest(invocation: $0, maxBytes: 4 << 20) }, until: deadline)
    let loads = ContainerLoad.list(load.flatMap { responses[$0] }?.output ?? [])
    for container in containers {
      var reading = result.readings[container.name] ?? ContainerReading()
      complete(&reading, of: container, with: responses, fileListing(of: container, checks))
      loads.first { container.id.hasPrefix($0.id) }?.add(to: &reading, limits: container.limits)
      if let query = query(of: container) {
        let output = responses.text(of: .exec(container.id, .query(query))) ?? ""
        switch query.outcome(of: output, services: services) {
        case .noServer: break
        case .answer(let answer): reading.answer = answer
        case .refused(let login):
          reading.missingAnswer = .loginRefused
          result.refusals[container.id] = login
        case .noAnswer:
          reading.missingAnswer = refusing.contains(container.id) ? .loginRefused : .noAnswer
        }
      }
      if reading != ContainerReading() { result.readings[container.name] = reading }
    }
    return result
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
    Threads.run(count: 2 * threads, timeout: seconds / 2) { index in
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

  private func query(of container: ContainerInspection) -> ProductQuery? {
    allowsExec ? ProductQuery(image: container.ownImage) : nil
  }

  /// One request for the figures that the host did not show; they say little without a limit.
  private func loadRequest(beside known: [String: ContainerReading]) -> DockerInvocation? {
    let limited = containers.filter { container in
      let limits = container.limits
      let hasLimit = limits.processors != nil || limits.processes != nil || limits.memory != nil
      return hasLimit && known[container.name] == nil
    }
    return limited.isEmpty ? nil : .load(limited.map(\.id))
  }

  private func fileListing(of container: ContainerInspection, _ checks: [ContainerCheck])
    -> DockerInvocation
  {
    let worker = checks.first { $0.container == container.name }?.unprivilegedWorker
    return .exec(container.id, .openFiles(user: worker?.text))
  }

  private func requests(
    for container: ContainerInspection, beside known: ContainerReading?,
    _ fileListing: DockerInvocation
  ) -> [DockerInvocation] {
    var list: [DockerInvocation] = known?.processes == nil ? [.processes(container.id)] : []
    guard allowsExec else { return list }
    if known?.knowsOpenFiles != true { list.append(fileListing) }
    if known?.connections == nil, container.hasOwnNetwork {
      list.append(.exec(container.id, .sockets))
    }
    return list
  }

  private func complete(
    _ reading: inout ContainerReading, of container: ContainerInspection,
    with responses: [DockerInvocation: BatchResponse], _ fileListing: DockerInvocation
  ) {
    if let top = responses.text(of: .processes(container.id)) {
      reading.processes = ProcessStates(top: top, main: container.state.processID)
    }
    if let files = responses.text(of: fileListing).flatMap(OpenFiles.init(listing:)) {
      reading.files = files
    }
    if let table = responses.text(of: .exec(container.id, .sockets)) {
      reading.connections = ConnectionCounts(procNetTCP: table, services: services)
    }
  }
}
