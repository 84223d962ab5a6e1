package import Findings
package import LogStream

/// The newest part of a container's log, bounded in size and time.
package enum LogTail {
  /// The lines that were read, and whether they are complete.
  package struct Part: Sendable {
    package var bytes: [UInt8] = []
    /// Bytes that the whole log has, as far as it was read.
    package var total = 0
    /// The lines in those bytes.
    var lines = 0
    var end: LogRun.End = .complete
    /// Why it is not complete; nil where it is.
    package var problem: String?
    /// Whether `stream` was given exactly these bytes.
    package var isStreamed = false

    /// The time of its first line, in nanoseconds.
    var firstTime: Int64? { bytes.withUnsafeBytes(LogStamp.nanoseconds) }
  }

  /// The lines of the first request, which is the only one for most logs.
  private static let firstTail = 10_000

  /// Reads the last whole lines of a log.
  ///
  /// A log is read from its end with `--tail`, if its driver allows that (see `TailSearch`). A short
  /// tail comes first, so that the timeout costs old lines and never the newest. `ForwardLog` reads the others.
  ///
  /// - Parameters:
  ///   - id: The container.
  ///   - program: The engine's client.
  ///   - driver: The container's log driver.
  ///   - since: The earliest time that is wanted, as docker takes it.
  ///   - limit: The maximum bytes that are kept; memory is a quarter more.
  ///   - seconds: The timeout.
  ///   - progress: Is called with the bytes so far, once for each MiB.
  ///   - stream: May read each tail while it arrives; see `Part.isStreamed`.
  /// - Returns: What was read, also when something went wrong on the way.
  package static func read(
    _ id: String, _ program: DockerProgram, driver: String, since: String?, limit: Int,
    seconds: Double, progress: @escaping (Int) -> Void = { _ in },
    stream: (any ByteSource) -> Void = { _ in }
  ) -> Part {
    let deadline = ContinuousClock.now + .seconds(seconds)
    func run(tail: Int?) -> Part {
      let logs = DockerInvocation.logs(id, since: since, tail: tail, isFollowed: false)
      let run = LogRun(logs, program, limit: limit, deadline: deadline, progress: progress)
      stream(run)
      return run.finish()
    }
    guard TailSearch.isTailSafe(driver: driver) else {
      let forward = ForwardLog(id: id, program: program, limit: limit, seconds: seconds)
      return forward.read(since: since, progress: progress, stream: stream)
    }
    var part = newest(limit: limit) { run(tail: $0) }
    guard part.end == .damage, driver == "json-file" else { return part }
    // The longest tail that does not reach back to the damage.
    for tail in [firstTail, 1000, 100, 10, 1] {
      let rest = run(tail: tail)
      guard rest.end == .complete else { continue }
      part.bytes += rest.bytes
      part.total += rest.total
      break
    }
    keepNewest(&part.bytes, limit)
    return part
  }

  /// Adds the lines of a period that precede those of a part which lacks older lines.
  package static func extend(
    _ part: inout Part, since: Timestamp?, until: Timestamp?, of id: String,
    _ program: DockerProgram, limit: Int, seconds: Double
  ) {
    let isShortened = part.problem?.hasPrefix(Coverage.shortenedLog) == true
    guard isShortened || part.problem == nil && part.total > part.bytes.count,
      let first = part.firstTime, since?.nanoseconds ?? .min < first, limit > part.bytes.count
    else { return }
    let end = Timestamp(nanoseconds: min(until?.nanoseconds ?? .max, first - 1))
    let logs = DockerInvocation.logs(
      id, since: since?.description, until: end.description, tail: nil, isFollowed: false)
    let earlier = LogRun(
      logs, program, limit: limit - part.bytes.count, deadline: .now + .seconds(seconds)
    ) { _ in }.finish()
    let isWhole = earlier.end == .complete && earlier.total == earlier.bytes.count
    (part.bytes, part.isStreamed) = (earlier.bytes + part.bytes, false)
    part.total = part.bytes.count
    part.problem = isWhole ? nil : "only a part of the period was read; choose a shorter one"
  }

  /// Reads longer and longer tails, until one fills the limit or is the whole log.
  private static func newest(limit: Int, _ run: (Int) -> Part) -> Part {
    var shorter: Part?
    var tail = firstTail
    while true {
      let part = run(tail)
      if part.end == .timeout || part.end == .failure, var shorter {
        shorter.problem =
          Coverage.shortenedLog + (part.end == .timeout ? " in time" : ": \(part.problem ?? "")")
        shorter.isStreamed = false
        return shorter
      }
      // `--tail` counts records, and the engine stores a long line in records of 16 KiB.
      guard part.end == .complete, part.total <= limit,
        part.lines + part.bytes.count / (16 << 10) >= tail
      else { return part }
      shorter = part
      tail = max(limit / max(1, part.bytes.count / tail) * 9 / 8, tail * 2)
    }
  }

  /// Drops the oldest lines, so that no more than the limit is left.
  static func keepNewest(_ bytes: inout [UInt8], _ limit: Int) {
    guard bytes.count > limit else { return }
    let cut = bytes.count - limit
    let line = bytes[cut...].firstIndex(of: 0x0a).map { $0 + 1 } ?? cut
    bytes.removeFirst(line)
  }
}
