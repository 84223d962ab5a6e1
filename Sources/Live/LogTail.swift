import Platform

/// The newest part of a container's log, bounded in size and time.
package enum LogTail {
  /// What was read.
  package struct Part: Sendable {
    package var bytes: [UInt8] = []
    /// Bytes that the whole log has, as far as it was read.
    package var total = 0
    /// Why it is not complete; nil where it is.
    package var problem: String?
  }

  /// Reads the last whole lines of a log.
  ///
  /// A log is read from its start first. One that takes too long for that, or is damaged, is read
  /// from its end with `--tail`, if its driver allows that (see `TailSearch`).
  ///
  /// - Parameters:
  ///   - id: The container.
  ///   - program: Speaks to the engine.
  ///   - driver: The container's log driver.
  ///   - since: The earliest time that is wanted, as docker takes it.
  ///   - limit: Bytes that are kept at most; memory is a few times as much.
  ///   - seconds: After so many reading ends.
  /// - Returns: What was read, also when something went wrong on the way.
  package static func read(
    _ id: String, _ program: DockerProgram, driver: String, since: String?, limit: Int,
    seconds: Double
  ) -> Part {
    let start = ContinuousClock.now
    func run(tail: Int?, within seconds: Double) -> Run {
      Run(
        .logs(id, since: since, tail: tail, isFollowed: false), program, limit: limit,
        until: start + .seconds(seconds))
    }
    guard TailSearch.isTailSafe(driver: driver) else { return run(tail: nil, within: seconds).part }
    let forward = run(tail: nil, within: seconds / 10)
    if forward.end == .timeout {
      return newest(limit: limit, seen: forward.part) { run(tail: $0, within: seconds) }
    }
    var part = forward.part
    guard forward.end == .damage, driver == "json-file" else { return part }
    // The longest tail that does not reach back to the damage.
    for tail in [10_000, 1000, 100, 10, 1] {
      let rest = run(tail: tail, within: seconds)
      guard rest.end == .complete else { continue }
      part.bytes += rest.part.bytes
      part.total += rest.part.total
      break
    }
    keepNewest(&part.bytes, limit)
    return part
  }

  /// Reads longer and longer tails, until one fills the limit or is the whole log.
  private static func newest(limit: Int, seen: Part, _ run: (Int) -> Run) -> Part {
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

  /// One run of `docker logs`.
  private struct Run {
    enum End { case complete, timeout, damage, failure }

    var part = Part()
    var end = End.timeout

    init(
      _ question: DockerInvocation, _ program: DockerProgram, limit: Int,
      until deadline: ContinuousClock.Instant
    ) {
      guard let child = program.start(question) else {
        (end, part.problem) = (.failure, "the program `\(program.name)` cannot be run")
        return
      }
      var output: [UInt8] = []
      var chunk = [UInt8](repeating: 0, count: 1 << 17)
      while child.status == nil, ContinuousClock.now < deadline {
        switch chunk.withUnsafeMutableBytes({ child.read(into: $0) }) {
        case .bytes(let count):
          part.total += count
          output += chunk[..<count]
          if output.count > 2 * limit { keepNewest(&output, limit) }
        case .nothing: ChildProcess.awaitOutput(of: [child])
        case .end: child.wait()
        }
      }
      var filter = LogLineFilter()
      part.bytes = filter.lines(of: output)
      part.total -= output.count - part.bytes.count
      keepNewest(&part.bytes, limit)
      if filter.isDamaged {
        (end, part.problem) = (.damage, "damaged, so lines are missing: \(filter.message ?? "")")
      } else if child.status == nil {
        part.problem = "not read to its end within the time limit; --since skips older lines"
      } else if child.status != 0 {
        (end, part.problem) = (.failure, DockerProgram.words(output, program.name))
      } else {
        end = .complete
      }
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
