import EvidenceFiles
import Findings
import LogStream

/// The first and the last time in a log, found before it is analysed.
struct LogTimes {
  /// The times of one container in nanoseconds, by whether their zone is certain.
  struct Clock {
    var withZone: ClosedRange<Int64>?
    var withoutZone: ClosedRange<Int64>?
  }

  /// By the container's name in the log.
  private(set) var clocks: [String: Clock] = [:]
  private var zones: LogZones
  private let isCombined: Bool

  /// The size in bytes above which only both ends of a file are read.
  private static let maxWholeBytes = 32 << 20
  private static let head = 1 << 20
  private static let tail = 4 << 20

  init(_ set: LogSet) {
    (zones, isCombined) = (set.zones, set.isCombined)
    if set.files.count == 1, let file = set.files.first, file.entry.size > Self.maxWholeBytes,
      let path = file.entry.plainFile, readEnds(of: file, path)
    {
      return
    }
    clocks = [:]
    let reader = LogReader(options: .init(container: LogPart.unnamed))
    for file in set.files {
      // The analysis reports the read error.
      guard let source = try? file.entry.open() else { continue }
      try? reader.read(from: source, isLast: true) { add($0) }
    }
  }

  var first: Timestamp? { spans.map(\.lowerBound).min().map(Timestamp.init(nanoseconds:)) }
  var last: Timestamp? { spans.map(\.upperBound).max().map(Timestamp.init(nanoseconds:)) }

  private var spans: [ClosedRange<Int64>] {
    clocks.values.flatMap { [$0.withZone, $0.withoutZone] }.compactMap(\.self)
  }

  /// Reads both ends of a file; returns whether both have a timestamp.
  private mutating func readEnds(of file: EvidenceFile, _ path: String) -> Bool {
    let size = file.entry.size
    guard let head = try? file.contents(limit: EvidenceKind.headBytes).bytes,
      let division = LogReader.division(head: head)
    else { return false }
    for range in [0..<Self.head, (size - Self.tail)..<size] {
      var options = LogReader.Options(container: LogPart.unnamed)
      options.head = head
      let reader = LogReader(options: options)
      guard let source = try? RangeSource(path: path, range, size: size, division),
        (try? reader.read(from: source) { add($0) }) != nil, reader.statistics.lastTime != nil
      else { return false }
    }
    return true
  }

  private mutating func add(_ record: Record) {
    guard let time = (zones.isEmpty ? record : zones.corrected(record)).time else { return }
    let container = isCombined ? record.container ?? LogPart.unnamed : LogPart.unnamed
    func widen(_ span: inout ClosedRange<Int64>?) {
      span = min(span?.lowerBound ?? time, time)...max(span?.upperBound ?? time, time)
    }
    if record.hasTimeWithoutZone, !zones.isKnown(container) {
      widen(&clocks[container, default: Clock()].withoutZone)
    } else {
      widen(&clocks[container, default: Clock()].withZone)
    }
  }
}
