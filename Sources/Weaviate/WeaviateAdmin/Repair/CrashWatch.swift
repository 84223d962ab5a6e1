import JSON
import Weaviate

/// Tells a node that crashes from one that is slow to start.
struct CrashWatch {
  private var lastLook: Double
  private var firstRestarts: Int?
  private var wasDown = false

  init(since start: Double) { lastLook = start }

  /// What the node does instead of starting; it looks at the container every five seconds.
  mutating func crash(at now: Double, _ inspect: () -> JSONValue?) -> String? {
    guard now - lastLook >= 5 else { return nil }
    lastLook = now
    guard let container = inspect() else { return nil }
    let restarts: Int = max(0, container["RestartCount"]?.integer ?? 0)
    let first: Int = firstRestarts ?? restarts
    firstRestarts = first
    if restarts - first >= 3 { return "has crashed \(restarts - first) times during this wait" }
    let status: Int = container["State"]?["ExitCode"]?.integer ?? 0
    let isDown: Bool = container["State"]?["Status"]?.string == "exited" && status != 0
    defer { wasDown = isDown }
    return isDown && wasDown ? "has exited with status \(status)" : nil
  }
}
