import LogStream
import Platform

/// Follows the log of one container through its runs: each line once, none left out.
final class ContainerFollower {
  let id: String
  private var command: LogCommand?
  /// Until a line was read: how many of the last lines are wanted, and the earliest time.
  private var tail: Int?
  private var since: String?
  /// Set while the log is searched for its last lines, before it is followed.
  private var search: TailSearch?
  private var window = ResumeWindow()
  /// Whether the log has a record that the engine cannot read past.
  private var isDamaged = false
  /// When to read again after the stream broke; nil if it did not.
  private(set) var retryAt: ContinuousClock.Instant?
  /// How often the stream broke since the last new line.
  private(set) var breaks = 0
  /// Whether the container restarted while its last run was still being read.
  private var isDue = false

  var child: ChildProcess? { command?.child }

  /// - Parameters:
  ///   - id: The container.
  ///   - driver: Its log driver; empty if unknown.
  ///   - tail: How many of the last lines are wanted; nil for all.
  ///   - since: The earliest time that is wanted.
  init(id: String, driver: String, tail: Int?, since: String?) {
    self.id = id
    self.since = since
    if let tail, tail > 0, !TailSearch.isTailSafe(driver: driver) {
      search = TailSearch(lines: tail)
    } else {
      self.tail = tail
    }
  }

  /// Starts or resumes reading; while a run is still read, only notes that the next one is due.
  func start(_ program: DockerProgram) {
    guard child == nil else { return isDue = true }
    (isDue, retryAt) = (false, nil)
    let resumeTime = window.resume()
    // The engine reads a log from its start even with `--since`; only `--tail 0` passes damage.
    let wanted = isDamaged ? 0 : resumeTime == nil ? tail : nil
    command = LogCommand(
      .logs(id, since: resumeTime ?? since, tail: wanted, isFollowed: search == nil), program)
  }

  /// The result of one read.
  enum Outcome {
    case more
    /// The start of the last lines is known; the log is to be followed now.
    case searched
    /// The log has ended: the container stopped, or the engine did.
    case ended
    /// The stream ended with an error, and is read again at `retryAt`.
    case broken(why: String, losesLines: Bool)
  }

  /// Reads at most one chunk, and lends its new lines as one buffer.
  func read(_ body: (UnsafeRawBufferPointer) -> Void) -> Outcome {
    guard let command else { return .ended }
    let lines = command.read { line in
      search?.take(line)
      return search == nil && window.admits(line)
    }
    if !lines.isEmpty {
      breaks = 0
      lines.withBytes(body)
    }
    guard command.hasEnded else { return .more }
    self.command = nil
    guard let search = search.take() else { return end(of: command) }
    // An error that ended the search recurs when the log is followed, and is reported then.
    since = search.since ?? since
    return .searched
  }

  private func end(of command: LogCommand) -> Outcome {
    let status = command.child.status
    // The container is gone, or its driver keeps no log:
    // `Error response from daemon: No such container`.
    let isFinal = ["Error response from daemon", "Error: "].contains {
      command.message?.hasPrefix($0) == true
    }
    guard command.isDamaged || status != 0 && !isFinal else { return .ended }
    isDamaged = isDamaged || command.isDamaged
    retryAt = .now + .milliseconds(250 << min(breaks, 6))
    breaks += 1
    return .broken(why: command.message ?? "exit status \(status ?? 0)", losesLines: isDamaged)
  }

  /// Whether it must be started again at once, because the next run has begun.
  var needsRestart: Bool { child == nil && isDue }

  /// Stops the child process.
  func stop() {
    child?.end()
    (command, retryAt) = (nil, nil)
  }
}
