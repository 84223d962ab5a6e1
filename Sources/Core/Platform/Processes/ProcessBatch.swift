/// Runs programs side by side on one thread, each with limits on time and output.
package struct ProcessBatch {
  /// One program to run; ``ChildProcess`` describes its first properties.
  package struct Job {
    let command: [String]
    let input: ChildProcess.Input
    let errors: ChildProcess.Errors
    let attachment: [UInt8]?
    /// Seconds from its start until it is killed.
    let timeout: Double
    let maxOutputBytes: Int
    let group: String

    package init(
      _ command: [String], input: ChildProcess.Input = .nothing,
      errors: ChildProcess.Errors = .discarded, attachment: [UInt8]? = nil,
      timeout: Double = 86_400, maxOutputBytes: Int, group: String = ""
    ) {
      (self.command, self.input, self.errors, self.attachment) = (
        command, input, errors, attachment
      )
      (self.timeout, self.maxOutputBytes, self.group) = (timeout, maxOutputBytes, group)
    }
  }

  /// How a job ended.
  package enum End: Equatable, Sendable {
    case exited(Int32)
    case notStarted, timedOut, tooLong
  }

  /// What a job printed until it ended.
  package struct Result: Sendable {
    package var end = End.timedOut
    package var output: [UInt8] = []
    package var errors: [UInt8] = []

    /// Nil unless the program ended by itself.
    package var status: Int32? { if case .exited(let status) = end { status } else { nil } }
  }

  private typealias Running = (index: Int, child: ChildProcess, deadline: ContinuousClock.Instant)

  private let environment: [String: String]
  private let maxPerGroup: Int
  private static let maxRunning = 32

  /// Takes the variables of all programs, and how many jobs of one group may run at once.
  package init(environment: [String: String], maxPerGroup: Int = 4) {
    self.environment = environment
    self.maxPerGroup = max(1, maxPerGroup)
  }

  package func run(_ job: Job) -> Result { run([job])[0] }

  /// Returns a result for each job, in their order; all that are unfinished at `deadline` time out.
  package func run(_ jobs: [Job], until deadline: ContinuousClock.Instant? = nil) -> [Result] {
    var results = jobs.map { _ in Result() }
    var waiting = Array(jobs.indices)
    var running: [Running] = []
    let chunk = UnsafeMutableRawBufferPointer.allocate(byteCount: 1 << 16, alignment: 16)
    defer { chunk.deallocate() }
    while !(waiting.isEmpty && running.isEmpty), deadline.map({ .now < $0 }) ?? true {
      waiting = waiting.filter { index in
        let job = jobs[index]
        let busy = running.count { jobs[$0.index].group == job.group }
        guard running.count < Self.maxRunning, busy < maxPerGroup else { return true }
        let child = try? ChildProcess(
          job.command, environment: environment, input: job.input, errors: job.errors,
          attachment: job.attachment)
        if let child {
          running.append((index, child, .now + .seconds(job.timeout)))
        } else {
          results[index].end = .notStarted
        }
        return false
      }
      if !running.isEmpty { ChildProcess.awaitOutput(of: running.map(\.child)) }
      running = running.filter { advance($0, jobs[$0.index], chunk, &results[$0.index]) }
    }
    return results
  }

  /// Reads one chunk of a job's output; false once the job has ended.
  private func advance(
    _ running: Running, _ job: Job, _ chunk: UnsafeMutableRawBufferPointer, _ result: inout Result
  ) -> Bool {
    switch running.child.read(into: chunk) {
    case .nothing: break
    case .bytes(let count):
      result.output += UnsafeRawBufferPointer(rebasing: chunk[..<count])
      if result.output.count > job.maxOutputBytes { result.end = .tooLong }
    case .end:
      // A busy machine may take long between the end of the output and the exit.
      running.child.wait(timeout: .seconds(2))
      (result.end, result.errors) = (.exited(running.child.status ?? 0), running.child.errors)
    }
    return result.end == .timedOut && .now < running.deadline
  }
}
