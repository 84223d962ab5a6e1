/// Runs of NUL, which a crash or a truncation leaves in a log file in place of lost lines.
extension ByteText {
  /// Fewer in a row may be part of a message, of UTF-16 or of a binary frame.
  private static let minNULRun = 8

  /// The first run at or after an offset.
  package func nulRun(from start: Int = 0) -> Range<Int>? {
    var at = start
    while let first = firstIndex(of: 0, from: at) {
      at = end(from: first) { $0 == 0 }
      if at - first >= Self.minNULRun { return first..<at }
    }
    return nil
  }

  /// Passes the texts between the runs, and returns the number of bytes in the runs.
  @discardableResult
  package func forEachPartBetweenNULRuns(_ body: (ByteText) -> Void) -> Int {
    var (start, skipped) = (0, 0)
    while let run = nulRun(from: start) {
      if run.lowerBound > start { body(self[start..<run.lowerBound]) }
      (start, skipped) = (run.upperBound, skipped + run.count)
    }
    if start < count || start == 0 { body(dropping(start)) }
    return skipped
  }
}
