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
  /// The start of the current line, as far as its timestamp goes.
  private var head: [UInt8] = []

  private static let maxStampBytes = 40

  /// Whether `--tail` is safe with a log driver; false for an unknown one.
  static func isTailSafe(driver: String) -> Bool {
    ["json-file", "journald", "k8s-file"].contains(driver)
  }

  init(lines: Int) { self.lines = lines }

  /// Takes the next bytes of `docker logs --timestamps`.
  mutating func take(_ bytes: UnsafeRawBufferPointer) {
    var start = 0
    while start < bytes.count {
      let end = bytes[start...].firstIndex(of: 0x0a)
      head += bytes[start..<(end ?? bytes.count)].prefix(Self.maxStampBytes - head.count)
      guard let end else { return }
      if let time = head.withUnsafeBytes(LogStamp.nanoseconds) { times.append(time) }
      head.removeAll(keepingCapacity: true)
      if times.count / 2 > lines {
        times.removeFirst(times.count - lines)
        isWholeLog = false
      }
      start = end + 1
    }
  }

  /// The time of the first wanted line, as `--since` takes it; nil if all lines are wanted.
  var since: String? {
    guard !isWholeLog || times.count > lines else { return nil }
    return times.suffix(lines).min().map { Timestamp(nanoseconds: $0).description }
  }
}
