import LogStream
import Platform

/// One run of `docker logs`: keeps the newest lines, and is a source of them while they arrive.
final class LogRun: ByteSource {
  enum End { case complete, timeout, damage, failure }

  private let child: ChildProcess?
  private let program: String
  private let limit: Int
  private let deadline: ContinuousClock.Instant
  private let progress: (Int) -> Void
  private var part = LogTail.Part()
  private var filter = LogLineFilter()
  private var chunk = [UInt8](repeating: 0, count: 1 << 17)
  /// The end of what the program printed, for its error message.
  private var lastOutput: [UInt8] = []
  /// The bytes of `part` that are whole lines of the container, and those that `read` returned.
  private var accepted = 0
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
    (child, self.program, self.limit) = (program.start(invocation), program.name, limit)
    (self.progress, self.deadline) = (progress, deadline)
  }

  /// Fills the buffer as a file would; the source ends early once the log has outgrown the limit.
  func read(into buffer: UnsafeMutableRawBufferPointer) -> Int {
    while part.total <= limit, accepted - delivered < buffer.count, receive() {}
    guard part.total <= limit else { return 0 }
    let count = min(buffer.count, accepted - delivered)
    part.bytes[delivered..<(delivered + count)].withUnsafeBytes { buffer.copyMemory(from: $0) }
    delivered += count
    return count
  }

  /// Reads the rest.
  func finish() -> (part: LogTail.Part, end: End) {
    while receive() {}
    guard let child else {
      return (LogTail.Part(problem: "the program `\(program)` cannot be run"), .failure)
    }
    accept(lineEnds: true)
    LogTail.keepNewest(&part.bytes, limit)
    var end = End.complete
    if filter.isDamaged {
      (end, part.problem) = (.damage, "damaged, so lines are missing: \(filter.message ?? "")")
    } else if child.status == nil {
      end = .timeout
      part.problem = "not read to its end within the time limit, so its newest lines are missing"
    } else if child.status != 0 {
      (end, part.problem) = (.failure, DockerProgram.errorMessage(lastOutput, program))
    }
    part.isStreamed = end == .complete && delivered == part.total
    child.end()
    return (part, end)
  }

  /// Waits briefly for more; false when no more will come.
  private func receive() -> Bool {
    guard let child, child.status == nil, .now < deadline else {
      return false
    }
    switch chunk.withUnsafeMutableBytes({ child.read(into: $0) }) {
    case .bytes(let count):
      if (part.total + count) >> 20 > part.total >> 20 { progress(part.total + count) }
      part.total += count
      // Growing by doubling would hold a large log twice; unused pages cost nothing.
      if part.total > 1 << 20 { part.bytes.reserveCapacity(limit + limit / 4 + chunk.count) }
      part.bytes += chunk[..<count]
      if lastOutput.count > 8192 { lastOutput.removeFirst(lastOutput.count - 4096) }
      lastOutput += chunk[..<count].suffix(4096)
      accept(lineEnds: false, from: part.bytes.count - count)
      guard part.bytes.count > limit + limit / 4 else { break }
      let unfinished = part.bytes.count - accepted
      LogTail.keepNewest(&part.bytes, limit)
      accepted = max(0, part.bytes.count - unfinished)
    case .nothing: ChildProcess.awaitOutput(of: [child])
    case .end:
      child.wait()
      accept(lineEnds: child.status != nil)
    }
    return true
  }

  /// Drops the program's own messages from the lines that are whole now.
  private func accept(lineEnds: Bool, from new: Int? = nil) {
    var searched = new ?? accepted
    while accepted < part.bytes.count {
      let newline = part.bytes.withUnsafeBytes { ByteText($0).firstIndex(of: 0x0A, from: searched) }
      guard let end = newline ?? (lineEnds ? part.bytes.count : nil) else { return }
      let line = accepted..<min(end + 1, part.bytes.count)
      if part.bytes.withUnsafeBytes({ filter.admits(.init(rebasing: $0[accepted..<end])) }) {
        accepted = line.upperBound
        part.lines += 1
      } else {
        part.bytes.removeSubrange(line)
        part.total -= line.count
      }
      searched = accepted
    }
  }
}
