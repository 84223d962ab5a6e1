package import LogStream

/// The newest part of a container's log, bounded in size and time.
package enum LogTail {
  /// The lines that were read, and whether they are complete.
  package struct Part: Sendable {
    package var bytes: [UInt8] = []
    /// Bytes that the whole log has, as far as it was read.
    package var total = 0
    /// Why it is not complete; nil where it is.
    package var problem: String?
    /// Whether `stream` was given exactly these bytes.
    package var isStreamed = false
  }

  /// Reads the last whole lines of a log.
  ///
  /// A log is read from its start first. One that takes too long for that, or is damaged, is read
  /// from its end with `--tail`, if its driver allows that (see `TailSearch`).
  ///
  /// - Parameters:
  ///   - id: The container.
  ///   - program: The engine's client.
  ///   - driver: The container's log driver.
  ///   - since: The earliest time that is wanted, as docker takes it.
  ///   - limit: The maximum bytes that are kept; memory is a few times as much.
  ///   - seconds: The timeout.
  ///   - progress: Is called with the bytes so far, once for each MiB.
  ///   - stream: May read the log while it arrives; see `Part.isStreamed`.
  /// - Returns: What was read, also when something went wrong on the way.
  package static func read(
    _ id: String, _ program: DockerProgram, driver: String, since: String?, limit: Int,
    seconds: Double, progress: @escaping (Int) -> Void = { _ in },
    stream: (any ByteSource) -> Void = { _ in }
  ) -> Part {
    let start = ContinuousClock.now
    func makeRun(tail: Int?, isOver: @escaping (Int, Duration) -> Bool) -> LogRun {
      let logs = DockerInvocation.logs(id, since: since, tail: tail, isFollowed: false)
      return LogRun(logs, program, limit: limit, progress: progress, isOver: isOver)
    }
    func run(tail: Int) -> (part: Part, end: LogRun.End) {
      makeRun(tail: tail) { _, _ in .now - start >= .seconds(seconds) }.finish()
    }
    let isTailSafe = TailSearch.isTailSafe(driver: driver)
    let first = makeRun(tail: nil) { total, silence in
      // A tail would have to deliver as much again, so a log that flows and still fits gets more time.
      let isPromising = total <= limit && silence < .seconds(1)
      return .now - start >= .seconds(isTailSafe ? seconds / (isPromising ? 2 : 10) : seconds)
    }
    stream(first)
    let forward = first.finish()
    guard isTailSafe else { return forward.part }
    if forward.end == .timeout {
      return newest(limit: limit, seen: forward.part) { run(tail: $0) }
    }
    var part = forward.part
    guard forward.end == .damage, driver == "json-file" else { return part }
    // The longest tail that does not reach back to the damage.
    for tail in [10_000, 1000, 100, 10, 1] {
      let rest = run(tail: tail)
      guard rest.end == .complete else { continue }
      part.bytes += rest.part.bytes
      part.total += rest.part.total
      break
    }
    keepNewest(&part.bytes, limit)
    return part
  }

  /// Reads longer and longer tails, until one fills the limit or is the whole log.
  private static func newest(limit: Int, seen: Part, _ run: (Int) -> (part: Part, end: LogRun.End))
    -> Part
  {
    var best: Part?
    var tail = 1000
    while true {
      let next = run(tail)
      guard next.end == .complete else {
        var part = best ?? (next.part.bytes.isEmpty ? seen : next.part)
        let reason = next.part.problem ?? ""
        part.problem = best == nil ? reason : "only its newest lines were read: \(reason)"
        return part
      }
      var part = next.part
      // `--tail` counts records, and the engine stores a long line in records of 16 KiB.
      let records = part.bytes.count { $0 == 0x0a } + part.bytes.count / (16 << 10)
      let (isWhole, isFull) = (records < tail, part.total > limit)
      let needed = limit / max(1, part.bytes.count / tail) * 5 / 4
      part.total = max(part.total, seen.total)
      if isWhole || isFull { return part }
      best = part
      tail = min(max(needed, tail * 2), tail * 16)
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
