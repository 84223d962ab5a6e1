import Basics
import Findings
import LogStream

/// The last lines of a log file, which get the engine's timestamps so that they belong to a run.
struct LogFileTail {
  private let lines: [ArraySlice<UInt8>]
  private let modified: Int64
  /// The bytes of the file before these lines.
  let skippedBytes: Int

  /// Time zones differ by multiples of a quarter of an hour.
  private static let zoneStep: Int64 = 900 * second
  private static let second: Int64 = 1_000_000_000
  /// Without times, only the very end of a file is known to be recent.
  private static let maxUntimedLines = 20

  /// Takes the end of a file of some size; nil for binary data.
  init?(_ bytes: [UInt8], size: Int, modified: Timestamp) {
    // A writer that keeps its offset after a truncation leaves NULs at the start.
    let text = bytes.drop { $0 == 0 }
    guard !text.isEmpty, !text.contains(0) else { return nil }
    skippedBytes = text.count < bytes.count ? 0 : size - bytes.count
    lines = Array(text.split(separator: UInt8(ascii: "\n")).dropFirst(skippedBytes > 0 ? 1 : 0))
    self.modified = modified.nanoseconds
  }

  /// Whether the container also prints these lines, or somebody has saved compose's output here.
  func isCopy(of printed: [UInt8]) -> Bool {
    let recent = printed.suffix(64 << 10).split(separator: UInt8(ascii: "\n"))
    let texts = Set(recent.map { $0.drop { !$0.isBlank }.dropFirst() })
    let last = lines.suffix(Self.maxUntimedLines)
    let copied = last.count { line in
      texts.contains(line)
        || line.withUnsafeBytes { bytes in
          let text = ByteText(bytes)
          return ComposePrefix.parse(text, blanks: 1).map { ComposePrefix.isReplica(text[$0.name]) }
        } == true
    }
    return copied * 2 > last.count
  }

  /// Whether lines that were written since a time may lie before those that were read.
  func mayLackLines(since start: Timestamp) -> Bool {
    guard skippedBytes > 0 else { return false }
    return timedLines.first?.time ?? .max > start.nanoseconds
  }

  /// The lines that were written since a time, as `docker logs --timestamps` would print them.
  ///
  /// A line whose time is unknown gets none.
  func stampedLines(since first: Timestamp, lastStart: Timestamp) -> [UInt8] {
    let store = ByteStore(capacity: 1 << 16)
    for (line, time) in timedLines {
      if let time {
        // Many programs write whole seconds.
        guard let start = [lastStart, first].first(where: { time > $0.nanoseconds - Self.second })
        else { continue }
        EngineStamp.write(max(time, start.nanoseconds), to: store)
        store.append(UInt8(ascii: " "))
      }
      line.withUnsafeBytes { store.append(ByteText($0)) }
      store.append(UInt8(ascii: "\n"))
    }
    return store.text.withBytes { Array($0) }
  }

  /// The program's time zone is the difference between its last line and the file's last change.
  private var timedLines: [(line: ArraySlice<UInt8>, time: Int64?)] {
    let parser = RecordParser()
    let year = Array(Timestamp(nanoseconds: modified).description.utf8.prefix(4))
    let times = lines.map { line in Self.time(of: line, parser, year: year) }
    guard let last = times.compactMap({ $0 }).last, abs(modified - last) < 96 * Self.zoneStep
    else { return untimedLines }
    let zone = (modified - last + Self.zoneStep / 2).flooredDivision(by: Self.zoneStep).quotient
    var current: Int64?
    return zip(lines, times).compactMap { line, time in
      if let time { current = min(time + zone * Self.zoneStep, modified) }
      return current == nil ? nil : (line, current)
    }
  }

  /// The end of a file without times; only its last record was written at the file's last change.
  private var untimedLines: [(line: ArraySlice<UInt8>, time: Int64?)] {
    let end = lines.suffix(Self.maxUntimedLines)
    var lastRecordLine = 1
    let source = MemorySource(Array(end.joined(separator: [UInt8(ascii: "\n")])))
    try? LogReader().read(from: source) { record in lastRecordLine = record.line }
    return zip(end, 1...).map { line, number in (line, number < lastRecordLine ? nil : modified) }
  }

  /// The time on the program's clock: of a line's header or fields, or else the first near its start.
  private static func time(of line: ArraySlice<UInt8>, _ parser: RecordParser, year: [UInt8])
    -> Int64?
  {
    let time = line.withUnsafeBytes { bytes -> Int64? in
      let text = ByteText(bytes)
      if let time = TextHeader.parse(text).time { return time }
      for field in parser.fields(of: text)?.all ?? [] where FieldRole(field.name) == .time {
        if let time = FieldRole.instant(field.value) { return time }
      }
      for start in 0..<min(text.count, 120) where text.byte(start).isDigit {
        let instant =
          InstantParser.dateTime(text, at: start) ?? InstantParser.accessLog(text, at: start)
        if let instant { return instant.nanoseconds }
      }
      // With any weekday and a year, syslog's `Jan  2 03:04:05` is a date as C prints it.
      var dated = Array("Mon ".utf8)
      dated += line.prefix("Jan  2 03:04:05 ".utf8.count)
      dated += year
      return dated.withUnsafeBytes { InstantParser.weekday(ByteText($0), at: 0)?.nanoseconds }
    }
    return time.flatMap { (0..<(Int64.max / 2)).contains($0) ? $0 : nil }
  }
}
