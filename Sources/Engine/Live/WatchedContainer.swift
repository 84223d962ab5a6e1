package import Docker
import Findings

/// One container as `docker inspect` described it last, brought up to date by its events.
package struct WatchedContainer: Equatable, Sendable {
  package internal(set) var inspection: ContainerInspection
  /// Whether a stop was requested since it was started.
  package internal(set) var isStopRequested = false
  /// Whether the engine has sent it any signal since it was started.
  var wasSignalled = false
  /// Whether the kernel killed a process of it since it was started.
  var wasOutOfMemory = false
  /// The time of the last event that changed its state.
  var changed: Timestamp?
  /// Whether an inspection has described it yet.
  var isInspected = false
  /// Whether the engine's restart count already includes the pending restart.
  private var hasCounted = false

  init(_ inspection: ContainerInspection) {
    self.inspection = inspection
    isInspected = true
  }

  /// Creates the container from its first event.
  init(_ event: ContainerEvent) {
    inspection = ContainerInspection()
    inspection.id = event.container
    inspection.name = event.name
    inspection.service = event.service
    inspection.project = event.project
    inspection.image = event.image
    inspection.created = event.time
    inspection.state.status = "created"
  }

  /// Whether the engine restarts it after it exits.
  var restartsAfterExit: Bool {
    switch inspection.restartPolicy {
    case "always", "unless-stopped": true
    case "on-failure": inspection.state.exitCode != 0
    default: false
    }
  }

  /// Applies a newer inspection, and keeps the changes of events that came after its request.
  mutating func take(_ newer: ContainerInspection, requestedAt time: Timestamp?) {
    let state = inspection.state
    let restarts = inspection.restartCount
    inspection = newer
    hasCounted = newer.state.isRestarting || newer.state.status == "restarting"
    if let changed, let time, changed >= time {
      inspection.state = state
      inspection.restartCount = max(restarts, newer.restartCount)
      if inspection.state.error.isEmpty { inspection.state.error = newer.state.error }
    }
    // The engine's history lacks its last second, so a start may have come without an event.
    if inspection.state.isUp, inspection.state.started != state.started { isStopRequested = false }
    isInspected = true
  }

  mutating func start(at time: Timestamp?) {
    changed = time
    let state = inspection.state
    if isStopRequested {
      inspection.restartCount = 0
    } else if state.finished != nil, isInspected, !hasCounted {
      inspection.restartCount += 1
    }
    hasCounted = false
    (isStopRequested, wasSignalled, wasOutOfMemory) = (false, false, false)
    inspection.state.status = "running"
    inspection.state.isRunning = true
    inspection.state.isRestarting = false
    inspection.state.error = ""
    inspection.state.started = time
    if inspection.state.health != nil {
      inspection.state.health = ContainerHealth(status: "starting")
    }
  }

  mutating func end(_ code: Int?, at time: Timestamp?) {
    changed = time
    inspection.state.exitCode = code ?? inspection.state.exitCode
    inspection.state.finished = time
    inspection.state.isPaused = false
    inspection.state.wasOutOfMemory = inspection.state.wasOutOfMemory || wasOutOfMemory
    let restartsAfterExit = !isStopRequested && restartsAfterExit
    inspection.state.isRunning = restartsAfterExit
    inspection.state.isRestarting = restartsAfterExit
    inspection.state.status = restartsAfterExit ? "restarting" : "exited"
  }

  mutating func pause(_ isPaused: Bool) {
    inspection.state.isPaused = isPaused
    inspection.state.status = isPaused ? "paused" : "running"
  }

  mutating func setHealth(_ status: String) {
    inspection.state.health = ContainerHealth(
      status: status, failingStreak: inspection.state.health?.failingStreak ?? 0,
      probes: inspection.state.health?.probes ?? [])
  }
}
