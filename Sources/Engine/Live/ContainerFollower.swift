import Platform

/// Follows the log of one container through its runs: each line once, none left out.
final class ContainerFollower {
  /// Receives whole lines, which are valid only during the call.
  typealias Consumer = (UnsafeRawBufferPointer) -> Void

  let id: String
  private(set) var child: ChildProcess?
  /// Until a line was read: how many of the last lines are wanted, and the earliest time.
  private var tail: Int?
  private var since: String?
  /// Set while the log is searched for its last lines, before it is followed.
  private var search: TailSearch?
  private var window = ResumeWindow()
  private var partial: [UInt8] = []
  private var filter = LogLineFilter()
  /// Whether the last bytes emitted were the start of an over-long line.
  private var isInLine = false
  /// Whether the log has a record that the engine cannot read past.
  private var isDamaged = false
  /// When to read again after the stream broke; nil if it did not.
  private(set) var retryAt: ContinuousClock.Instant?
  /// How often the stream broke since the last new line.
  private(set) var breaks = 0
  /// Whether the container restarted while its last run was still being read.
  private var isDue = false

  /// Longer lines are emitted in parts.
  private static let maxLineLength = 1 << 20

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
    (isDue, retryAt, filter) = (false, nil, LogLineFilter())
    let resumeTime = window.resume()
    // The engine reads a log from its start even with `--since`; only `--tail 0` passes damage.
    let wanted = isDamaged ? 0 : resumeTime == nil ? tail : nil
    child = program.start(
      .logs(id, since: resumeTime ?? since, tail: wanted, isFollowed: search == nil))
  }

  /// The result of one read.
  enum Outcome {
    case more
    case idle
    /// The start of the last lines is known; the log is to be followed now.
    case searched
    /// The log has ended: the container stopped, or the engine did.
    case ended
    /// The stream ended with an error, and is read again at `retryAt`.
    case broken(why: String, losesLines: Bool)
  }

  /// Reads at most one chunk, and emits its whole lines as one buffer.
  func read(_ chunk: UnsafeMutableRawBufferPointer, _ body: Consumer) -> Outcome {
    guard let child else { return .ended }
    switch child.read(into: chunk) {
    case .nothing: return .idle
    case .bytes(let count):
      let bytes = UnsafeRawBufferPointer(rebasing: UnsafeRawBufferPointer(chunk)[..<count])
      if search != nil { search?.take(bytes) } else { take(bytes, body) }
      return .more
    case .end where search != nil:
      // An error that ended the search recurs when the log is followed, and is reported then.
      child.wait()
      since = search?.since ?? since
      (self.child, search) = (nil, nil)
      return .searched
    case .end:
      if !partial.isEmpty { emitPartial(body) }
      child.wait()
      self.child = nil
      return end(status: child.status)
    }
  }

  private func end(status: Int32?) -> Outcome {
    // The container is gone, or its driver keeps no log:
    // `Error response from daemon: No such container`.
    let isFinal = ["Error response from daemon", "Error: "].contains {
      filter.message?.hasPrefix($0) == true
    }
    guard filter.isDamaged || status != 0 && !isFinal else { return .ended }
    isDamaged = isDamaged || filter.isDamaged
    retryAt = .now + .milliseconds(250 << min(breaks, 6))
    breaks += 1
    return .broken(why: filter.message ?? "exit status \(status ?? 0)", losesLines: isDamaged)
  }

  /// Whether it must be started again at once, because the next run has begun.
  var needsRestart: Bool { child == nil && isDue }

  /// Stops the child process.
  func stop() {
    child?.end()
    (child, retryAt) = (nil, nil)
  }

  /// Emits the whole lines of a chunk, and keeps the rest.
  private func take(_ bytes: UnsafeRawBufferPointer, _ body: Consumer) {
    var start = 0
    if !partial.isEmpty {
      guard let end = bytes.firstIndex(of: 0x0a) else { return keep(bytes[...], body) }
      partial += bytes[..<end]
      emitPartial(body)
      start = end + 1
    }
    guard let last = bytes[start...].lastIndex(of: 0x0a) else { return keep(bytes[start...], body) }
    emit(UnsafeRawBufferPointer(rebasing: bytes[start...last]), body)
    keep(bytes[(last + 1)...], body)
  }

  private func keep(_ rest: Slice<UnsafeRawBufferPointer>, _ body: Consumer) {
    partial += rest
    guard partial.count > Self.maxLineLength else { return }
    emitPartial(body)
    isInLine = true
  }

  /// Ends the partial line and emits it.
  private func emitPartial(_ body: Consumer) {
    let line = partial + [0x0a]
    partial = []
    line.withUnsafeBytes { emit($0, body) }
  }

  /// Emits the lines not seen before; adjacent lines share one buffer.
  private func emit(_ bytes: UnsafeRawBufferPointer, _ body: Consumer) {
    var unemitted = 0
    var line = 0
    while line < bytes.count, let end = bytes[line...].firstIndex(of: 0x0a) {
      let text = UnsafeRawBufferPointer(rebasing: bytes[line..<end])
      let isContinued = isInLine
      isInLine = false
      if isContinued || filter.admits(text), window.admits(text) {
        breaks = 0
      } else {
        if unemitted < line { body(UnsafeRawBufferPointer(rebasing: bytes[unemitted..<line])) }
        unemitted = end + 1
      }
      line = end + 1
    }
    if unemitted < line { body(UnsafeRawBufferPointer(rebasing: bytes[unemitted..<line])) }
  }
}
