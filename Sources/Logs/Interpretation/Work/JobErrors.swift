import Basics
import Findings
import LogStream

/// Finds the jobs that log an error and then return, which their framework reports as a success.
struct JobErrors: Sendable {
  private struct OpenError {
    let time: Int64?
    let worker: Double?
    /// The hash of the name of the job that had begun last, and had not ended.
    let job: UInt64?
    var laterRecords = 0
  }

  private var open: OpenError?
  private var runningJob: UInt64?
  /// The errors right after a failed job are that job's own.
  private var followsFailedWork = false

  /// A job that gives up logs little more than its cleanup.
  private static let maxLaterRecords = 3
  /// Durations are rounded, and the end of a job is logged a moment late.
  private static let toleranceSeconds = 0.05

  /// Takes the next event, and marks its job as failed if that has logged an error.
  ///
  /// `job` is the name of the job that begins or ends with the event.
  mutating func apply(to event: inout LogEvent, job: ByteText?) {
    let name = job?.withBytes { bytes in FNV.hash(bytes) }
    if case nil = event.work, name != nil { runningJob = name }
    if let work = event.work {
      guard case .served = work.category else { return }
      if name == runningJob { runningJob = nil }
      if work.status == nil, work.outcome == .done, let open {
        guard open.worker == Self.worker(of: event.record) else { return }
        if Self.isDuringJob(open, named: name, endingWith: event) { event.work?.outcome = .failed }
      }
      open = nil
      followsFailedWork = work.outcome == .failed
    } else if case .error = event.role {
      guard !followsFailedWork, !event.isHarmless else { return }
      open = OpenError(
        time: event.record.time, worker: Self.worker(of: event.record), job: runningJob)
    } else if !event.continuesError, !event.isDebugLine {
      // Lines without a level may be the rest of the error's message.
      if open?.job == nil || event.record.level != nil { open?.laterRecords += 1 }
      followsFailedWork = false
    }
  }

  private static func isDuringJob(
    _ error: OpenError, named name: UInt64?, endingWith event: LogEvent
  ) -> Bool {
    // Where a framework logs no duration, its line about the start tells.
    if event.work?.seconds == nil, name != nil, error.job == name {
      return error.laterRecords <= maxLaterRecords
    }
    guard let end = event.record.time, let time = error.time else { return error.laterRecords == 0 }
    let secondsBeforeEnd = Double(end &- time) / 1e9
    return error.laterRecords <= maxLaterRecords
      && secondsBeforeEnd <= (event.work?.seconds ?? 0) + toleranceSeconds
  }

  /// The number of the process or thread in a header such as `[… ERROR/PoolWorker-3]`.
  private static func worker(of record: Record) -> Double? {
    let header = record.text[0..<96].prefix(before: "]")
    guard let dash = header.lastIndex(of: UInt8(ascii: "-")), header.byte(dash - 1).isLetter,
      let number = header.number(at: dash + 1), number.end == header.count
    else { return nil }
    return number.value
  }
}
