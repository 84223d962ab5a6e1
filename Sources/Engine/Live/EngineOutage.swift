/// Why the engine cannot be asked at all.
package struct EngineOutage: Equatable, Sendable {
  package enum Kind: Sendable {
    case notRunning, silent, denied, noClient
  }

  package let kind: Kind
  /// The words of the engine's client, or what became of it.
  package let message: String
  private let engine: String

  private static let unreachable = [
    "Is the docker daemon running", "if the daemon is running", "Cannot connect to Podman",
  ]

  init(_ kind: Kind, _ message: String, isPodman: Bool) {
    self.kind = kind
    self.message = message
    engine = isPodman ? "Podman" : "Docker"
  }

  /// Nil unless a line of the client says that it did not reach the engine.
  init?(reportedBy line: String, isPodman: Bool) {
    let isDenied = line.contains("permission denied while trying to connect")
    guard isDenied || Self.unreachable.contains(where: { words in line.contains(words) }) else {
      return nil
    }
    self.init(isDenied ? .denied : .notRunning, line, isPodman: isPodman)
  }

  /// A clause without a full stop.
  package var headline: String {
    switch kind {
    case .notRunning: "\(engine) is not running or cannot be reached"
    case .silent: "\(engine) does not answer"
    case .denied: "You have no permission to use \(engine)"
    case .noClient: "The client of \(engine) cannot be run"
    }
  }

  /// What to do, without a full stop.
  package var advice: String {
    switch kind {
    case .notRunning:
      "Start the engine: sudo systemctl start \(engine.lowercased()) on Linux, or open \(engine) "
        + "Desktop or its equivalent"
    case .silent:
      "Check whether `\(engine.lowercased()) ps` answers; if not, read the engine's own log"
    case .denied: "Join the group docker and log in again, or use sudo"
    case .noClient: "Install it, or name another program in LOGTRIAGE_DOCKER"
    }
  }
}
