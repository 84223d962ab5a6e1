import Findings

/// Finds where the last lines of a log begin, by reading the log from its start.
///
/// It replaces `docker logs --tail`, which reads backwards: on a damaged log of the driver `local`
/// that can crash the engine (seen with 20.10). Other drivers keep their cache in the same format.
struct TailSearch {
  private let lines: Int
  /// The times of at least the last `lines` lines, and of at most twice as many.
  private var times: [Int64] = []
  private var isWholeLog = true

  /// Whether `--tail` is safe with a log driver; false for an unknown one.
  static func isTailSafe(driver: String) -> Bool {
    ["json-file", "journald", "k8s-file"].contains(driver)
  }

  init(lines: Int) { self.lines = lines }

  /// Takes the next line of `docker logs --timestamps`.
  mutating func take(_ line: UnsafeRawBufferPointer) {
    if let time = LogStamp.nanoseconds(line) { times.append(time) }
    guard times.count / 2 > lines else { return }
    times.removeFirst(times.count - lines)
    isWholeLog = false
  }

  /// The time of the first wanted line, as `--since` takes it; nil if all lines are wanted.
  var since: String? {
    guard !isWholeLog || times.count > lines else { return nil }
    return times.suffix(lines).min().map { Timestamp(nanoseconds: $0).description }
  }
}
