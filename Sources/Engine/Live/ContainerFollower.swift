import LogStream
import Platform

/// Follows the log of one container through its runs: each line once, none left out.
final class ContainerFollower {
  let id: String
  private let program: DockerProgram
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
  private var breaks = 0
  /// Whether the container restarted while its last run was still being read.
  private var isDue = false

  var child: ChildProcess? { command?.child }

  /// - Parameters:
  ///   - id: The container.
  ///   - program: The engine's client.
  ///   - driver: Its log driver; empty if unknown.
  ///   - tail: How many of the last lines are wanted; nil for all.
  ///   - since: The earliest time that is wanted.
  init(id: String, _ program: DockerProgram, driver: String, tail: Int?, since: String?) {
    (self.id, self.program, self.since) = (id, program, since)
    if let tail, tail > 0, !TailSearch.isTailSafe(driver: driver) {
      search = TailSearch(lines: tail)
    } else {
      self.tail = tail
    }
  }

  /// Starts or resumes reading; while a run is still read, only notes that the next one is due.
  func start() {
    guard child == nil else { return isDue = true }
    (isDue, retryAt) = (false, nil)
    let resumeTime = window.resume()
    // The engine reads a log from its start even with `--since`; only `--tail 0` passes damage.
    let wanted = isDamaged ? 0 : resumeTime == nil ? tail : nil
    command = LogCommand(
      .logs(id, since: resumeTime ?? since, tail: wanted, isFollowed: search == nil), program)
  }

  /// Reads at most one chunk, and passes on its new lines and the end of the log.
  func read(_ body: (StackEvent) -> Void) {
    guard let command else { return }
    let lines = command.read { line in
      search?.take(line)
      return search == nil && window.admits(line)
    }
    if !lines.isEmpty {
      breaks = 0
      lines.withBytes { body(.lines(container: id, $0)) }
    }
    guard command.hasEnded else { return }
    self.command = nil
    if let search = search.take() {
      // An error that ended the search recurs when the log is followed, and is reported then.
      (since, isDue) = (search.since ?? since, true)
    } else if let event = end(of: command) {
      body(event)
    }
    if isDue { start() }
  }

  /// A log ends when its container or the engine stops; after an error it is read again at `retryAt`.
  private func end(of command: LogCommand) -> StackEvent? {
    let status = command.child.status
    // The container is gone, or its driver keeps no log:
    // `Error response from daemon: No such container`.
    let isFinal = ["Error response from daemon", "Error: "].contains {
      command.message?.hasPrefix($0) == true
    }
    guard command.isDamaged || status != 0 && !isFinal else { return .runEnded(container: id) }
    isDamaged = isDamaged || command.isDamaged
    retryAt = .now + .milliseconds(250 << min(breaks, 6))
    breaks += 1
    // Only the first of repeated breaks is reported.
    guard isDamaged || breaks == 1 else { return nil }
    let why = command.message ?? "exit status \(status ?? 0)"
    return .logBroken(container: id, why: why, losesLines: isDamaged)
  }

  /// Ends the program, which is killed with its last reference.
  func stop() { (command, retryAt) = (nil, nil) }
}
