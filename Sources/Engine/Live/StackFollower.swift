package import Docker
package import Platform

/// An event in a followed stack.
package enum StackEvent {
  /// Whole lines of a container, as `docker logs --timestamps` prints them.
  case lines(container: String, UnsafeRawBufferPointer)
  /// A container's log has ended for now.
  case runEnded(container: String)
  /// A container's log stream ended with an error and is opened again.
  case logBroken(container: String, why: String, losesLines: Bool)
  /// A container event, with its raw line.
  case event(ContainerEvent, line: [UInt8])
  /// The engine does not respond, and is retried after `retryIn` seconds.
  case engineLost(retryIn: Double, why: String)
  /// The engine responds again, with the containers that are left.
  case engineBack(containers: [String])
}

/// Follows the logs of the selected containers on one thread, including new containers and
/// restarts.
///
/// Containers are read round-robin, one chunk each, so that a busy one cannot starve the others.
/// Unread data waits in the pipe: memory is bounded by one chunk and one partial line per
/// container.
package final class StackFollower {
  private let program: DockerProgram
  private let choice: ContainerChoice
  private let names: [String]
  private let tail: Int?
  private let since: String?
  /// In a container it is the start of the container's id.
  private let ownHostName = Machine.hostName
  private(set) var followers: [String: ContainerFollower] = [:]
  /// Containers that are gone while their logs are still read.
  private var leaving: Set<String> = []
  private var events: ChildProcess?
  private var partialEvent: [UInt8] = []
  private var delay = 0.25
  private var retryAt: ContinuousClock.Instant?

  private static let maxDelay = 10.0

  /// - Parameters:
  ///   - program: The engine's client.
  ///   - choice: The filter on containers.
  ///   - names: Of those, only containers or compose services with these names; all if empty.
  ///   - tail: How many of the last lines a container begins with; nil for all.
  ///   - since: The earliest time that is wanted, as docker takes it.
  package init(
    program: DockerProgram, choice: ContainerChoice, names: [String], tail: Int?, since: String?
  ) {
    self.program = program
    self.choice = choice
    self.names = names
    self.tail = tail
    self.since = since
  }

  /// The containers that are followed, whether they run or not.
  package var containers: [String] { followers.keys.sorted() }

  /// Starts following the existing containers, without missing events from before the listing.
  ///
  /// - Returns: All containers of the choice, those with other names too.
  /// - Throws: Why the engine does not respond.
  package func start() throws(DockerProgram.Failure) -> [ListedContainer] {
    events = program.start(.events(choice, since: nil, until: nil))
    let listed = try program.containers(choice)
    let ids = listed.filter { isWanted($0.identity) }.map(\.id)
    let inspections = tail == nil ? [] : program.inspections(of: ids)
    for id in ids where !id.isEmpty {
      let driver = inspections.first { $0.id == id }?.logDriver ?? ""
      followers[id] = ContainerFollower(id: id, program, driver: driver, tail: tail, since: since)
      follow(id)
    }
    return listed
  }

  /// The events of the last hour that the engine still has; empty on failure.
  package func history() -> [ContainerEvent] {
    // Docker counts `--until` back from now; Podman counts forward, and returns nothing for 0s.
    for until in ["0s", "1s"] {
      let invocation = DockerInvocation.events(choice, since: "60m", until: until)
      guard let lines = try? program.query(invocation, seconds: 3) else { return [] }
      let events = ContainerEvent.list(lines: lines).events
      guard events.isEmpty else {
        return events.filter { isWanted($0.identity) }
      }
    }
    return []
  }

  /// The names that no listed container has.
  package func unknownNames(_ listed: [ListedContainer]) -> [String] {
    names.filter { name in !listed.contains { Self.matches(name, $0.identity) } }
  }

  /// Ends every program that was started.
  package func stop() {
    events = nil
    for follower in followers.values { follower.stop() }
  }

  private func isWanted(_ container: Identity) -> Bool {
    // A watch in a container would read its own output, which quotes the errors of the others.
    guard !names.isEmpty else { return container.id.prefix(12) != ownHostName }
    return names.contains { Self.matches($0, container) }
  }

  /// Whether a name is one of a container's: its own, its service's, or the start of its id.
  private static func matches(_ name: String, _ container: Identity) -> Bool {
    [container.name, container.service, container.id].contains(name)
      || container.id.hasPrefix(name) && name.count >= 6
  }

  private func follow(_ id: String) {
    guard !id.isEmpty else { return }
    // A container that was made during the watch has no earlier lines to leave out.
    let follower =
      followers[id] ?? ContainerFollower(id: id, program, driver: "", tail: nil, since: since)
    followers[id] = follower
    follower.start()
  }

  // MARK: Polling

  /// Waits for activity, up to a timeout in milliseconds, and emits the events.
  ///
  /// - Parameters:
  ///   - milliseconds: The longest wait.
  ///   - others: Descriptors to wait for as well, such as standard input; their owner reads them.
  ///   - body: Receives each event.
  /// - Returns: Which of the others are ready.
  package func poll(
    _ milliseconds: Int, others: [FileDescriptor] = [], _ body: (StackEvent) -> Void
  ) -> [FileDescriptor] {
    if let retryAt, ContinuousClock.now >= retryAt { retry(body) }
    // While the engine is away, its return restarts every log.
    for follower in followers.values where retryAt == nil {
      guard let time = follower.retryAt, ContinuousClock.now >= time else { continue }
      follower.start()
    }
    let open = followers.values.filter { $0.child != nil }
    let outputs = (open.map(\.child) + [events]).compactMap { $0?.output }
    let ready = Poller.wait(reading: outputs + others, timeout: .milliseconds(milliseconds))
    for follower in open {
      if let child = follower.child, ready.contains(child.output) { read(follower, body) }
    }
    if let events, ready.contains(events.output) { readEvents(body) }
    for id in leaving where followers[id]?.child == nil {
      followers[id] = nil
      leaving.remove(id)
    }
    return others.filter(ready.contains)
  }

  private func read(_ follower: ContainerFollower, _ body: (StackEvent) -> Void) {
    follower.read { event in
      // A break says nothing while the engine is unreachable.
      if case .logBroken(_, _, losesLines: false) = event, retryAt != nil { return }
      body(event)
    }
  }

  // MARK: Events

  private func readEvents(_ body: (StackEvent) -> Void) {
    guard let events else { return }
    var chunk = [UInt8](repeating: 0, count: 1 << 16)
    switch chunk.withUnsafeMutableBytes(events.read) {
    case .nothing: return
    case .bytes(let count):
      partialEvent += chunk[..<count]
      while let end = partialEvent.firstIndex(of: 0x0a) {
        let line = Array(partialEvent[..<end])
        partialEvent.removeFirst(end + 1)
        take(line, body)
      }
      if partialEvent.count > ContainerEvent.maxLineLength { partialEvent = [] }
    case .end:
      reportEngineLost("the stream of events has ended", body)
    }
  }

  private func take(_ line: [UInt8], _ body: (StackEvent) -> Void) {
    for event in ContainerEvent.list(lines: line).events where isWanted(event.identity) {
      if event.action == "start" { follow(event.container) }
      body(.event(event, line: line))
      if event.action == "destroy" { leaving.insert(event.container) }
    }
  }

  // MARK: The engine

  private func reportEngineLost(_ why: String, _ body: (StackEvent) -> Void) {
    (events, retryAt) = (nil, .now + .seconds(delay))
    body(.engineLost(retryIn: delay, why: why))
    delay = min(Self.maxDelay, delay * 2)
  }

  private func retry(_ body: (StackEvent) -> Void) {
    retryAt = nil
    do {
      events = program.start(.events(choice, since: nil, until: nil))
      let listed = try program.containers(choice, seconds: 3)
      delay = 0.25
      body(.engineBack(containers: listed.map(\.id)))
      for container in listed where isWanted(container.identity) {
        // Running followers need no restart.
        if followers[container.id]?.child == nil { follow(container.id) }
      }
    } catch {
      reportEngineLost(error.reason, body)
    }
  }
}

/// The names by which a user can select a container.
private typealias Identity = (name: String, service: String, id: String)

extension ListedContainer {
  fileprivate var identity: Identity { (name, service, id) }
}

extension ContainerEvent {
  fileprivate var identity: Identity { (name, service, container) }
}
