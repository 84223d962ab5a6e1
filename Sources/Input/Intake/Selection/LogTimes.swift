import EvidenceFiles
import Findings
import LogStream

/// The first and the last time in a log, found before it is analysed.
struct LogTimes {
  private(set) var first: Timestamp?
  private(set) var last: Timestamp?

  /// The size in bytes above which only both ends of a file are read.
  private static let maxWholeBytes = 32 << 20
  private static let head = 1 << 20
  private static let tail = 4 << 20

  init(_ set: LogSet) {
    if set.files.count == 1, let file = set.files.first, file.entry.size > Self.maxWholeBytes,
      let path = file.entry.plainFile, readEnds(of: file, path)
    {
      return
    }
    let reader = LogReader(options: .init(container: LogPart.unnamed))
    for file in set.files {
      // The analysis reports the read error.
      guard let source = try? file.entry.open() else { continue }
      try? reader.read(from: source, isLast: true) { _ in }
    }
    add(reader.statistics)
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
        (try? reader.read(from: source) { _ in }) != nil, reader.statistics.lastTime != nil
      else {
        (first, last) = (nil, nil)
        return false
      }
      add(reader.statistics)
    }
    return true
  }

  private mutating func add(_ statistics: SourceStatistics) {
    let times = [statistics.firstTime, statistics.lastTime].compactMap { $0 }
      .map(Timestamp.init(nanoseconds:))
    first = ([first].compactMap { $0 } + times).min()
    last = ([last].compactMap { $0 } + times).max()
  }
}
