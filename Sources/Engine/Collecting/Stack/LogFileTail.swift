import Basics
import Findings
import LogStream

/// The last lines of a log file, which get the engine's timestamps so that they belong to a run.
struct LogFileTail {
  private let lines: [ArraySlice<UInt8>]
  private let modified: Int64

  /// Time zones differ by multiples of a quarter of an hour.
  private static let zoneStep: Int64 = 900 * second
  private static let second: Int64 = 1_000_000_000
  /// Without times, only the very end of a file is known to be recent.
  private static let maxUntimedLines = 20

  /// Nil for binary data.
  init?(_ bytes: [UInt8], isCut: Bool, modified: Timestamp) {
    guard !bytes.contains(0) else { return nil }
    lines = Array(bytes.split(separator: UInt8(ascii: "\n")).dropFirst(isCut ? 1 : 0))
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

  /// The lines that were written since a time, as `docker logs --timestamps` would print them.
  func stampedLines(since start: Timestamp) -> [UInt8] {
    let store = ByteStore(capacity: 1 << 16)
    // Many programs write whole seconds.
    for (line, time) in timedLines where time > start.nanoseconds - Self.second {
      EngineStamp.write(max(time, start.nanoseconds), to: store)
      store.append(UInt8(ascii: " "))
      line.withUnsafeBytes { store.append(ByteText($0)) }
      store.append(UInt8(ascii: "\n"))
    }
    return store.text.withBytes { Array($0) }
  }

  /// The program's time zone is the difference between its last line and the file's last change.
  private var timedLines: [(line: ArraySlice<UInt8>, time: Int64)] {
    let times = lines.map(Self.time)
    guard let last = times.compactMap({ $0 }).last, abs(modified - last) < 96 * Self.zoneStep
    else { return lines.suffix(Self.maxUntimedLines).map { ($0, modified) } }
    let zone = (modified - last + Self.zoneStep / 2).flooredDivision(by: Self.zoneStep).quotient
    var current: Int64 = 0
    return zip(lines, times).map { line, time in
      if let time { current = min(time + zone * Self.zoneStep, modified) }
      return (line, current)
    }
  }

  /// The time in a line's header, or else the first one near its start, as in JSON.
  private static func time(of line: ArraySlice<UInt8>) -> Int64? {
    let time = line.withUnsafeBytes { bytes in
      let text = ByteText(bytes)
      return TextHeader.parse(text).time
        ?? (0..<min(text.count, 120)).lazy.filter { text.byte($0).isDigit }
        .compactMap { InstantParser.dateTime(text, at: $0)?.nanoseconds }.first
    }
    return time.flatMap { (0..<(Int64.max / 2)).contains($0) ? $0 : nil }
  }
}
