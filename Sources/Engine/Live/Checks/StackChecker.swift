package import Docker
package import Findings
import Platform
import Synchronization

/// Runs the read-only checks of a stack's containers within one time limit.
///
/// It reads what it can from the host, then queries the engine for the rest. Whatever is denied or
/// too slow stays nil in the result.
package struct StackChecker {
  private let program: DockerProgram
  private let allowsExec: Bool
  private let seconds: Double

  /// The time limit for a report, which should not keep its reader waiting.
  package static let usualSeconds: Double = 2

  /// Creates a checker.
  ///
  /// - Parameters:
  ///   - program: The engine's command line program.
  ///   - allowsExec: Whether `cat` and `df` may run inside containers.
  ///   - seconds: The time limit for all checks together.
  package init(_ program: DockerProgram, allowsExec: Bool, seconds: Double = usualSeconds) {
    self.program = program
    self.allowsExec = allowsExec
    self.seconds = seconds
  }

  /// Checks containers; those that failed or are unhealthy get the time first.
  package func check(_ containers: [ContainerInspection], now: Timestamp) -> [ContainerCheck] {
    let deadline = ContinuousClock.now + .seconds(seconds)
    let isUrgent: (ContainerInspection) -> Bool = {
      $0.hasFailed || $0.state.health?.status == "unhealthy"
    }
    let ordered =
      containers.filter(isUrgent) + containers.filter { !isUrgent($0) && $0.hasProcess }
    let fromHost = readHost(ordered)
    let checks = ordered.indices.map { index in
      var check = fromHost[index] ?? ContainerCheck(container: ordered[index].name)
      if ordered[index].hasProcess, let started = ordered[index].state.started {
        check.uptimeSeconds = Int(now.seconds(since: started))
      }
      return EngineCheck(container: ordered[index], known: check, allowsExec: allowsExec)
    }
    // Sockets decide the most faults, so on a slow engine they are read before the rest.
    let requests = checks.flatMap(\.requests)
    let responses = program.query(
      requests.filter(\.readsSockets) + requests.filter { !$0.readsSockets }, until: deadline)
    return checks.map { $0.completed(with: responses) }.sorted { $0.container < $1.container }
  }

  /// Reads on other threads, because a call on a dead network share never returns.
  ///
  /// They are several, since the kernel takes milliseconds for each table of sockets.
  private func readHost(_ containers: [ContainerInspection]) -> [Int: ContainerCheck] {
    let results = Mutex<[Int: ContainerCheck]>([:])
    let threads = min(4, containers.count)
    Threads.run(count: threads, timeout: seconds / 2) { first in
      guard let host = HostCheck(containers) else { return }
      for index in stride(from: first, to: containers.count, by: threads) {
        let check = host.check(containers[index])
        results.withLock { $0[index] = check }
      }
    }
    return results.withLock { $0 }
  }
}
