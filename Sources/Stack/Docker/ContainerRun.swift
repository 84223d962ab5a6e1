import Findings
import Health

/// One run of a container from start to exit, built from events.
struct ContainerRun: Equatable {
  var container: String
  var service: String
  var image: String
  var start: Timestamp?
  var end: Timestamp?
  var exitCode: Int?
  /// Signals that the engine was asked to send, in order.
  var signals: [Int] = []
  var wasOutOfMemory = false
  var lastOutOfMemory: Timestamp?
  /// Whether the engine reported a stop after a signal; an image may choose any signal for that.
  var hasStopEvent = false
  /// Whether `docker stop`, `restart`, `kill` or `rm -f` ended it, rather than a crash.
  var isStopRequested: Bool {
    // The engine keeps only its last events, which may begin between a stop request and the exit.
    let isRequestLost =
      start == nil && exitCode.map(ContainerTimeline.signalStatuses.contains) == true
    return hasStopEvent || isRequestLost
      || signals.contains(where: ContainerEvent.stopSignals.contains)
  }
  /// Whether SIGKILL followed a stop signal after the grace period.
  var hitStopTimeout: Bool {
    guard exitCode == 137, signals.last == 9 else { return false }
    return signals.dropLast().contains { $0 != 9 && ContainerEvent.stopSignals.contains($0) }
  }
  /// The line of the event that ended it.
  var endLine: Int?

  /// Takes a `kill`, an `oom` or a `die`.
  fileprivate mutating func take(ending event: ContainerEvent) {
    switch event.action {
    // Podman omits the signal; its `kill` defaults to KILL.
    case "kill": signals.append(event.signal ?? 9)
    case "oom": (wasOutOfMemory, lastOutOfMemory) = (true, event.time)
    default: (end, exitCode, endLine) = (event.time, event.exitCode, event.line)
    }
  }
}

/// The runs of all containers of an event stream.
struct ContainerHistory {
  /// By service, in the order of their starts.
  private(set) var runs: [String: [ContainerRun]] = [:]
  private(set) var created: [String: [ContainerEvent]] = [:]
  private(set) var destroyed: Set<String> = []
  private(set) var restartedByHand: [String: [ContainerEvent]] = [:]
  /// The times in which a container was paused, by service.
  private(set) var pauses: [String: [ContainerTimeline.Run]] = [:]
  /// The changes of health since the last start, by container.
  private var healthEvents: [String: [ContainerEvent]] = [:]
  /// The time of the latest event.
  let last: Timestamp?

  init(_ events: [ContainerEvent]) {
    var open: [String: Position] = [:]
    last = events.lazy.compactMap(\.time).max()
    for event in events where event.type == "container" && !event.service.isEmpty {
      take(event, &open)
    }
  }

  /// The periods in which a container was unhealthy and then healthy again; a slow start is none.
  func unhealthyPeriods(of container: ContainerInspection) -> [ClosedRange<Timestamp>] {
    var isStarting = false
    var onset: Timestamp?
    var periods: [ClosedRange<Timestamp>] = []
    for event in healthEvents[container.id] ?? [] {
      if event.action == "start" { isStarting = true }
      // Podman reports the state after each check, and Docker only its changes.
      if event.detail == "unhealthy", !isStarting { onset = onset ?? event.time }
      guard event.detail == "healthy" else { continue }
      isStarting = false
      if let start = onset.take(), let end = event.time, start <= end {
        periods.append(start...end)
      }
    }
    return periods
  }

  /// The position of an open run in `runs`; `docker rename` can change an event's service.
  private typealias Position = (service: String, index: Int)

  private mutating func begin(_ run: ContainerRun) -> Position {
    runs[run.service, default: []].append(run)
    return (run.service, (runs[run.service]?.count ?? 1) - 1)
  }

  private mutating func take(_ event: ContainerEvent, _ open: inout [String: Position]) {
    let new = ContainerRun(container: event.container, service: event.service, image: event.image)
    switch event.action {
    case "create": created[event.service, default: []].append(event)
    case "destroy": destroyed.insert(event.container)
    case "restart": restartedByHand[event.service, default: []].append(event)
    case "stop":
      guard let index = runs[event.service]?.lastIndex(where: { $0.container == event.container }),
        runs[event.service]?[index].signals.isEmpty == false
      else { return }
      runs[event.service]?[index].hasStopEvent = true
    case "pause": pauses[event.service, default: []].append(.init(start: event.time))
    case "unpause":
      guard let last = pauses[event.service]?.indices.last else { return }
      pauses[event.service]?[last].end = event.time
    case "health_status": healthEvents[event.container, default: []].append(event)
    case "start":
      healthEvents[event.container] = [event]
      var run = new
      run.start = event.time
      open[event.container] = begin(run)
    case "kill", "oom", "die":
      // The stream may start in the middle of a run.
      let position = open[event.container] ?? begin(new)
      runs[position.service]?[position.index].take(ending: event)
      open[event.container] = event.action == "die" ? nil : position
    default: break
    }
  }
}
