import Platform

/// Runs a program of the user's for each thing that is announced, which it reads on its standard
/// input.
///
/// No shell takes part. At most four run at once, each for ten seconds, and sixty are started in a
/// minute; a few more wait, and what is beyond that is counted and left out.
package final class NotificationRunner {
  private let words: [String]
  private let environment: [String: String]
  private var running: [(child: ChildProcess, until: ContinuousClock.Instant)] = []
  private var waiting: [String] = []
  private var starts: [ContinuousClock.Instant] = []
  /// How many were left out.
  package private(set) var dropped = 0
  /// Why the program could not be started, or how it failed last; nil while all is well.
  package private(set) var problem: String?

  private static let maxAtOnce = 4
  private static let maxWaiting = 100
  private static let maxInMinute = 60
  private static let longestRun = Duration.seconds(10)
  private static let maxTextLength = 32 << 10

  /// - Parameters:
  ///   - command: A program, or a program and its arguments, with blanks between them.
  ///   - environment: What it is given.
  package init(_ command: String, environment: [String: String]) {
    // A path with blanks is a program, too.
    words =
      FileSystem.isExecutable(command) ? [command] : command.split(separator: " ").map(String.init)
    self.environment = environment
  }

  /// Announces a text, now or when it is its turn.
  package func announce(_ text: String) {
    guard waiting.count < Self.maxWaiting, text.utf8.count <= Self.maxTextLength else {
      dropped += 1
      return
    }
    waiting.append(text)
    turn()
  }

  /// Ends those that have run for too long, and starts those whose turn it is.
  package func turn(_ now: ContinuousClock.Instant = .now) {
    running.removeAll { isOver($0.child, until: $0.until, now) }
    starts.removeAll { now - $0 > .seconds(60) }
    while !waiting.isEmpty, running.count < Self.maxAtOnce, starts.count < Self.maxInMinute {
      start(waiting.removeFirst(), now)
    }
  }

  private func isOver(
    _ child: ChildProcess, until end: ContinuousClock.Instant, _ now: ContinuousClock.Instant
  ) -> Bool {
    // What it prints is nobody's: it is read so that it need not wait.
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

  private var name: String { words.first ?? "" }

  private func start(_ text: String, _ now: ContinuousClock.Instant) {
    starts.append(now)
    let input = ChildProcess.Input.bytes(Array((text + "\n").utf8))
    guard let child = try? ChildProcess(words, environment: environment, input: input) else {
      return problem = "the program `\(name)` cannot be run"
    }
    running.append((child, now + Self.longestRun))
  }

  /// Waits for what is still to be announced, for as long as one program may take.
  package func finish() {
    let end = ContinuousClock.now + Self.longestRun
    while !running.isEmpty || !waiting.isEmpty, ContinuousClock.now < end,
      !running.isEmpty || starts.count < Self.maxInMinute
    {
      turn()
      Poller.sleep(seconds: 0.02)
    }
    dropped += waiting.count
    running = []
    waiting = []
  }
}
