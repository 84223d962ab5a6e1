package import Findings

/// The `State` object of `docker inspect`.
package struct ContainerState: Equatable, Sendable {
  /// created, running, paused, restarting, removing, exited, dead.
  package var status = ""
  package var isRunning = false
  package var isPaused = false
  package var isRestarting = false
  /// A process of the container was killed for its memory limit, at any time of this run.
  ///
  /// Engines before 24 set it when a run ends, and keep it after a restart.
  package var wasOutOfMemory = false
  /// The pid of its main process on the engine's host; nil while there is none.
  package var processID: Int?
  package var exitCode = 0
  /// Why the engine could not start it; empty when it could.
  package var error = ""
  /// Nil when it never started.
  package var started: Timestamp?
  /// Nil while it has never ended.
  package var finished: Timestamp?
  package var health: ContainerHealth?

  /// Whether it was never started, or has ended with an error.
  package var hasFailed: Bool { status == "created" || status == "exited" && exitCode != 0 }
}

/// The status and last probes of a container's health check.
package struct ContainerHealth: Equatable, Sendable {
  /// One run of the check; the output is cut by the engine to 4096 bytes.
  package struct Probe: Equatable, Sendable {
    package var exitCode: Int
    package var output: String
    package var end: Timestamp?
    var start: Timestamp?
  }

  /// starting, healthy, unhealthy.
  package var status: String
  package var failingStreak: Int
  /// The last probes (the engine keeps five), oldest first.
  package var probes: [Probe]

  package init(status: String, failingStreak: Int = 0, probes: [Probe] = []) {
    self.status = status
    self.failingStreak = failingStreak
    self.probes = probes
  }
}
