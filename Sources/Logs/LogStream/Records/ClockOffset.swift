/// The offset between an application's clock and the engine's, from lines that have both times.
///
/// A time without a zone is read as UTC, so an offset of whole hours indicates a zone.
package struct ClockOffset: Sendable, Equatable {
  /// The median of engine time minus application time; positive if the application is behind.
  package var nanoseconds: Int64
  /// How many lines carried both times.
  package var lines: Int

  /// The number of bytes examined.
  private static let window = 1 << 18
  /// The minimum of lines for an estimate.
  private static let minLines = 3

  /// Measures the offset at the start of a source; nil if too few lines have both times.
  package static func measure(_ source: any ByteSource) throws(LogStreamError) -> ClockOffset? {
    let head = MemorySource(try source.bytes(limit: window))
    var options = LogReader.Options()
    options.readsBothClocks = true
    let reader = LogReader(options: options)
    var offsets: [Int64] = []
    try reader.read(from: head) { record in
      guard record.clock == .engine, let engine = record.time,
        let application = record.applicationTime
      else { return }
      let (offset, overflow) = engine.subtractingReportingOverflow(application)
      if !overflow { offsets.append(offset) }
    }
    guard offsets.count >= minLines else { return nil }
    return ClockOffset(nanoseconds: median(offsets), lines: offsets.count)
  }

  /// How far each clock is from the median of the others; nil where nothing can be compared.
  package static func skews(_ offsets: [ClockOffset?]) -> [Int64?] {
    offsets.indices.map { at in
      guard let own = offsets[at] else { return nil }
      let others = offsets.indices.filter { $0 != at }.compactMap { offsets[$0]?.nanoseconds }
      guard !others.isEmpty else { return nil }
      let (skew, overflow) = own.nanoseconds.subtractingReportingOverflow(median(others))
      return overflow ? nil : skew
    }
  }

  /// The median, the lower of two middle values; 0 for no values.
  private static func median(_ values: [Int64]) -> Int64 {
    values.isEmpty ? 0 : values.sorted()[(values.count - 1) / 2]
  }
}
