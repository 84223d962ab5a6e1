import LogStream
import Platform

/// One run of `docker logs`: keeps the newest lines, and is a source of them while they arrive.
final class LogRun: ByteSource {
  enum End { case complete, timeout, damage, failure }

  private let command: LogCommand?
  private let program: String
  private let limit: Int
  /// It may be moved, to go on after a pause.
  var deadline: ContinuousClock.Instant
  private let progress: (Int) -> Void
  private var part = LogTail.Part()
  /// The bytes of `part` that `read` has returned.
  private var delivered = 0

  /// Starts the program.
  ///
  /// - Parameters:
  ///   - invocation: The `docker logs` command.
  ///   - program: The engine's client.
  ///   - limit: The maximum bytes that are kept.
  ///   - deadline: When to give up.
  ///   - progress: Is called with the bytes so far, once for each MiB.
  init(
    _ invocation: DockerInvocation, _ program: DockerProgram, limit: Int,
    deadline: ContinuousClock.Instant, progress: @escaping (Int) -> Void
  ) {
    command = LogCommand(invocation, program, lineLimit: max(limit, LineFramer.lineLimit))
    (self.program, self.limit) = (program.name, limit)
    (self.progress, self.deadline) = (progress, deadline)
  }

  /// Fills the buffer as a file would; the source ends early once the log has outgrown the limit.
  func read(into buffer: UnsafeMutableRawBufferPointer) -> Int {
    while part.total <= limit, part.total - delivered < buffer.count, receive() {}
    guard part.total <= limit else { return 0 }
    let count = min(buffer.count, part.total - delivered)
    part.bytes[delivered..<(delivered + count)].withUnsafeBytes { buffer.copyMemory(from: $0) }
    delivered += count
    return count
  }

  /// Reads until the deadline; returns whether the log has ended.
  func readAvailable() -> Bool {
    while receive() {}
    return command?.hasEnded != false
  }

  /// The time of the last line so far, in nanoseconds.
  var lastTime: Int64? {
    let start = part.bytes.dropLast().lastIndex(of: 0x0A).map { $0 + 1 } ?? 0
    return part.bytes[start...].withUnsafeBytes(LogStamp.nanoseconds)
  }

  /// Reads the rest.
  func finish() -> LogTail.Part {
    while receive() {}
    guard let command else {
      return LogTail.Part(end: .failure, problem: "the program `\(program)` cannot be run")
    }
    LogTail.keepNewest(&part.bytes, limit)
    if command.isDamaged {
      (part.end, part.problem) = (
        .damage, "damaged, so lines are missing: \(command.message ?? "")"
      )
    } else if !command.hasEnded {
      part.end = .timeout
      part.problem = "not read to its end within the time limit, so its newest lines are missing"
    } else if command.child.status != 0 {
      (part.end, part.problem) = (
        .failure, DockerProgram.errorMessage(command.lastUnstamped, program)
      )
    }
    part.isStreamed = part.end == .complete && delivered == part.total
    command.child.end()
    return part
  }

  /// Waits briefly for more; false when no more will come.
  private func receive() -> Bool {
    guard let command, !command.hasEnded, .now < deadline else { return false }
    let lines = command.read { _ in
      part.lines += 1
      return true
    }
    if (part.total + lines.count) >> 20 > part.total >> 20 { progress(part.total + lines.count) }
    part.total += lines.count
    // Growing by doubling would hold a large log twice; unused pages cost nothing.
    if part.total > 1 << 20 { part.bytes.reserveCapacity(limit + limit / 4 + 1 << 20) }
    lines.withBytes { part.bytes += $0 }
    if part.bytes.count > limit + limit / 4 { LogTail.keepNewest(&part.bytes, limit) }
    return true
  }
}
