import Platform

/// Runs a user's program for each notification, which is passed on standard input.
///
/// No shell is used. At most four run at once, each for ten seconds, and sixty start in a minute. A
/// few more are queued; the rest are counted and dropped.
package final class NotificationRunner {
  private let arguments: [String]
  private let environment: [String: String]
  private var running: [(child: ChildProcess, until: ContinuousClock.Instant)] = []
  private var waiting: [String] = []
  private var starts: [ContinuousClock.Instant] = []
  /// The number of dropped notifications.
  package private(set) var dropped = 0
  /// The last error of starting or running the program.
  package private(set) var problem: String?

  private static let maxAtOnce = 4
  private static let maxWaiting = 100
  private static let maxInMinute = 60
  private static let runTimeout = Duration.seconds(10)
  private static let maxTextLength = 32 << 10

  /// - Parameters:
  ///   - command: A program, or a program and its arguments, with blanks between them.
  ///   - environment: The program's variables.
  package init(_ command: String, environment: [String: String]) {
    // A program's path may contain spaces.
    arguments =
      FileSystem.isExecutable(command) ? [command] : command.split(separator: " ").map(String.init)
    self.environment = environment
  }

  /// Sends or queues a notification.
  package func notify(_ text: String) {
    guard waiting.count < Self.maxWaiting, text.utf8.count <= Self.maxTextLength else {
      dropped += 1
      return
    }
    waiting.append(text)
    poll()
  }

  /// Kills the programs that timed out, and starts queued ones.
  package func poll(_ now: ContinuousClock.Instant = .now) {
    running.removeAll { isOver($0.child, until: $0.until, now) }
    starts.removeAll { now - $0 > .seconds(60) }
    while !waiting.isEmpty, running.count < Self.maxAtOnce, starts.count < Self.maxInMinute {
      start(waiting.removeFirst(), now)
    }
  }

  private func isOver(
    _ child: ChildProcess, until end: ContinuousClock.Instant, _ now: ContinuousClock.Instant
  ) -> Bool {
    // Its output is discarded, but must be read so that it does not block.
    let isEnded = withUnsafeTemporaryAllocation(byteCount: 4096, alignment: 1) { buffer in
      for _ in 0..<16 {
        switch child.read(into: buffer) {
        case .bytes: continue
        case .nothing: return false
        case .end: return true
        }
      }
      return false
    }
    if isEnded {
      child.wait()
      if let status = child.status, status != 0 { problem = "\(name) ended with \(status)" }
      return true
    }
    guard now >= end else { return false }
    problem = "\(name) was ended after 10 s"
    child.end()
    return true
  }

  private var name: String { arguments.first ?? "" }

  private func start(_ text: String, _ now: ContinuousClock.Instant) {
    starts.append(now)
    let input = ChildProcess.Input.bytes(Array((text + "\n").utf8))
    guard let child = try? ChildProcess(arguments, environment: environment, input: input) else {
      return problem = "the program `\(name)` cannot be run"
    }
    running.append((child, now + Self.runTimeout))
  }

  /// Waits for queued notifications, up to the timeout of one run.
  package func finish() {
    let end = ContinuousClock.now + Self.runTimeout
    while !running.isEmpty || !waiting.isEmpty, ContinuousClock.now < end,
      !running.isEmpty || starts.count < Self.maxInMinute
    {
      poll()
      Poller.sleep(seconds: 0.02)
    }
    dropped += waiting.count
    running = []
    waiting = []
  }
}
