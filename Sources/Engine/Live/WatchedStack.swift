package import Docker
package import Findings

/// The current state of a followed stack's containers: their last inspections, updated by events.
///
/// Times are the engine's. An inspection requested before an event does not undo that event.
package struct WatchedStack: Sendable {
  private var byID: [String: WatchedContainer] = [:]
  /// The containers that were removed last: an inspection that was under way may still hold them.
  private var removed: [String] = []
  /// When somebody last stopped a container.
  private var lastStop: Timestamp?

  private static let maxRemoved = 100
  /// Seconds within which `docker restart` or `compose up` starts what it has stopped or created.
  private static let restartPause = 3.0

  package init() {}

  /// The containers, sorted by service.
  package var inspections: [ContainerInspection] {
    byID.values.map(\.inspection).sorted { ($0.service, $0.id) < ($1.service, $1.id) }
  }

  /// The ids of the existing containers.
  package var containers: [String] { byID.keys.sorted() }

  package func container(_ id: String) -> WatchedContainer? { byID[id] }

  /// Whether somebody has just stopped or created a container, which may be about to start.
  package func isBetweenRuns(at now: Timestamp) -> Bool {
    let creations = byID.values.map(\.inspection).filter { $0.state.status == "created" }
      .map(\.created)
    return (creations + [lastStop]).contains { time in
      time.map { now.seconds(since: $0) < Self.restartPause } ?? false
    }
  }

  /// Applies the result of a `docker inspect` that was requested at `time`.
  package mutating func take(_ list: [ContainerInspection], requestedAt time: Timestamp?) {
    for inspection in list where !removed.contains(inspection.id) {
      if inspection.isOneOff {
        // A container of `docker compose run` exists alongside the service's own.
        drop([inspection.id])
      } else if byID[inspection.id]?.take(inspection, requestedAt: time) == nil {
        byID[inspection.id] = WatchedContainer(inspection)
      }
    }
  }

  /// Applies an event; call it in order of arrival.
  package mutating func take(_ event: ContainerEvent) {
    guard event.type == "container", !event.container.isEmpty, !event.service.isEmpty,
      !removed.contains(event.container)
    else { return }
    var container = byID[event.container] ?? WatchedContainer(event)
    switch event.action {
    case "destroy": return drop([event.container])
    case "create": break
    case "start": container.start(at: event.time)
    case "kill":
      container.wasSignalled = true
      if ContainerEvent.stopSignals.contains(event.signal ?? 9) { container.isStopRequested = true }
    case "stop" where container.wasSignalled && !container.isStopRequested:
      // The image has a stop signal of its own, such as WINCH for Apache.
      container.isStopRequested = true
      if !container.inspection.state.isUp { container.end(nil, at: event.time) }
      lastStop = event.time
    case "oom": container.wasOutOfMemory = true
    case "die":
      container.end(event.exitCode, at: event.time)
      if container.isStopRequested { lastStop = event.time }
    case "pause", "unpause": container.pause(event.action == "pause")
    case "health_status": container.setHealth(event.detail)
    default: return
    }
    byID[event.container] = container
  }

  /// Forgets containers that are gone.
  package mutating func drop(_ ids: [String]) {
    for id in ids { byID[id] = nil }
    removed = Array((removed + ids).suffix(Self.maxRemoved))
  }
}

extension ContainerState {
  /// Whether its process runs; the engine also reports a restarting container as running.
  package var isUp: Bool { isRunning && !isRestarting && status != "restarting" }
}
