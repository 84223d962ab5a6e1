package import Findings

/// Everything that the screen of a watch shows at one moment, without secrets.
package struct WatchSnapshot: Sendable {
  /// One service in one line.
  package struct Service: Equatable, Sendable {
    package var name: String
    package var state: ServiceStatus.State
    var restarts: Int
    /// Errors in each of the last minutes, the present one last.
    package var errors: [Int]
    /// The CPU usage as the engine prints it; empty if unknown.
    var cpu: String
    package var memory: String

    package init(
      name: String, state: ServiceStatus.State, restarts: Int = 0, errors: [Int] = [],
      cpu: String = "", memory: String = ""
    ) {
      self.name = name
      self.state = state
      self.restarts = restarts
      self.errors = errors
      self.cpu = cpu
      self.memory = memory
    }
  }

  /// The left and the right end of the first line.
  package var title = ""
  package var clock = ""
  package var services: [Service] = []
  package var diagnosis: WatchDiagnosis?
  /// The newest first.
  package var history: [WatchEpisode] = []
  /// The newest first.
  package var findings: [WatchFinding] = []
  /// The last lines of the selected service, the oldest first.
  package var lines: [String] = []
  /// A temporary notice, shown above the key hints.
  package var notice = ""

  package init() {}
}
