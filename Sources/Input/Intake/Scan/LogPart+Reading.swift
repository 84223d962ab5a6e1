import EvidenceFiles
import LogImport
package import LogStream
import Redaction
package import Rules

extension LogPart {
  /// Reads a log whole: a file, or the parts of a rotated set from the oldest to the newest.
  ///
  /// With `isMining`, the templates of all records are kept.
  package static func read(
    _ set: LogSet, _ index: RuleIndex, progress: ReadingProgress? = nil,
    isMining: Bool = false, choice: RecordChoice? = nil
  ) -> LogPart {
    var part = LogPart(set.name, index, isMining: isMining)
    var choice = choice
    let reader = LogReader(options: LogReader.Options(container: set.isCombined ? nil : unnamed))
    var before = SourceStatistics()
    let earlierRuns = RotatedSet.earlierRuns(in: set.name.paths)
    for (number, file) in set.files.enumerated() {
      if file.entry.plainFile != nil { part.files[number].size = file.entry.size }
      do throws(LogStreamError) {
        let opened = try file.entry.open()
        let source = progress?.watching(opened, path: file.path) ?? opened
        try part.read(
          source, reader, isLast: number == set.files.count - 1, endsRun: number < earlierRuns,
          zones: set.zones, choice: &choice)
      } catch {
        part.files[number].failure = error.reason
      }
      let after = reader.statistics
      part.files[number].statistics = after.since(before)
      before = after
    }
    return part
  }

  /// Reads the log of one container while it arrives, before it is a file at `path`.
  package init(streaming source: any ByteSource, path: String, _ index: RuleIndex)
    throws(LogStreamError)
  {
    self.init(LogName(paths: [path], isCombined: false), index)
    let reader = LogReader(options: LogReader.Options(container: Self.unnamed))
    var all: RecordChoice?
    try read(source, reader, isLast: true, choice: &all)
    files[0].statistics = reader.statistics
  }

  /// A streamed log as the part for a set; nil if reading the set would give another result.
  func adopted(by set: LogSet, _ index: RuleIndex) -> LogPart? {
    guard set.name.paths == name.paths, !set.isCombined, matcher.index === index,
      let entry = set.files.first?.entry, !entry.isRewritten,
      entry.size == files.first?.statistics.bytes
    else { return nil }
    var part = self
    part.name = set.name
    return part
  }

  /// Reads an aligned range of a single-file log, except what another thread takes over meanwhile.
  ///
  /// In a log of several containers, a record may span the start of the range, which the edges show.
  /// With `stopsWhereUnsure`, reading stops at a line that may be part of such a record.
  package static func read(
    _ set: LogSet, _ range: SharedRange, _ index: RuleIndex, progress: ReadingProgress? = nil,
    isMining: Bool = false, stopsWhereUnsure: Bool = false
  ) -> (part: LogPart, edges: PartEdges) {
    var part = LogPart(set.name, offset: range.start, index, isMining: isMining)
    guard let file = set.files.first, let path = file.entry.plainFile else {
      return (part, PartEdges())
    }
    part.files[0].size = file.entry.size
    var options = LogReader.Options(container: set.isCombined ? nil : unnamed)
    options.isPart = set.isCombined
    options.isLaterPart = set.isCombined && range.start > 0
    options.stopsWhereUnsure = stopsWhereUnsure
    var edges = PartEdges()
    do throws(LogStreamError) {
      options.head = try file.contents(limit: EvidenceKind.headBytes).bytes
      if range.start > 0 { options.streamTime = try part.recall(path, options) }
      let reader = LogReader(options: options)
      defer {
        part.files[0].statistics = reader.statistics
        edges = reader.edges
      }
      let opened = try RangeSource(path: path, range)
      let source = progress?.watching(opened, path: file.path) ?? opened
      var all: RecordChoice?
      try part.read(source, reader, isLast: true, zones: set.zones, choice: &all)
    } catch {
      part.files[0].failure = error.reason
    }
    return (part, edges)
  }

  /// Interprets the lines just before the part without counting them, since work may span its start.
  ///
  /// - Returns: The time that the log has reached there.
  private mutating func recall(_ path: String, _ options: LogReader.Options) throws(LogStreamError)
    -> Int64?
  {
    let (source, length) = (try DescriptorSource(path: path), min(offset, 32 << 10))
    try source.seek(to: offset - length)
    let bytes = try source.bytes(limit: length)
    var earlier = LogPart(name, matcher.index)
    let reader = LogReader(options: options)
    func take(_ record: Record) {
      earlier.take(record, path: path, container: record.container ?? Self.unnamed)
    }
    bytes.withUnsafeBytes { reader.consume(ByteText($0), take) }
    reader.finish(take)
    readers = earlier.readers
    return reader.streamTime
  }

  /// The part for a log that is skipped as a duplicate; it has only the file sizes.
  package static func unread(_ set: LogSet, _ index: RuleIndex) -> LogPart {
    var part = LogPart(set.name, index)
    for (number, file) in set.files.enumerated() {
      part.files[number].statistics.bytes = file.entry.size
    }
    return part
  }

  /// Reads one source; all lines of a single-container log belong to that container.
  ///
  /// A record goes on in the next file of a rotated set, unless this file `endsRun`.
  package mutating func read(
    _ source: any ByteSource, _ reader: LogReader, isLast: Bool, endsRun: Bool = false,
    zones: LogZones = LogZones(), choice: inout RecordChoice?
  ) throws(LogStreamError) {
    let isCombined = name.isCombined
    let paths = files.map(\.path)
    // The parts of thousands of logs are kept until they are merged.
    defer { if isLast { matcher.forgetShapes() } }
    func receive(_ record: Record) {
      let path = paths[min(record.file, paths.count - 1)]
      // Below lines that were copied without their prefixes, only compose's form of a name counts.
      if isCombined ? record.container == nil : record.time == nil,
        let exit = ComposeExit(record.text),
        isCombined || exit.name.withByteText(ComposePrefix.isReplica)
      {
        if record.time != nil, choice?.decision(record, container: exit.name) == .isOutsideTime {
          return
        }
        return take(exit, in: record, path: path, container: isCombined ? exit.name : Self.unnamed)
      }
      let container = isCombined ? record.container ?? LineSource.compose.rawValue : Self.unnamed
      if let decision = choice?.decision(record, container: container) {
        guard decision == .isAnalysed else {
          secrets.take(record.text, cues: SecretCues(in: record.text))
          leftOut[container, default: 0] += 1
          // Lines that the filter rejects still count toward the distance between two lines.
          if decision == .hasOtherWords { skipRecord(path, container: container) }
          return
        }
        chosen[container, default: 0] += 1
      }
      take(record, path: path, container: container)
    }
    guard !zones.isEmpty else {
      try reader.read(from: source, isLast: isLast, receive)
      if endsRun { reader.flush(receive) }
      return
    }
    var zones = zones
    try reader.read(from: source, isLast: isLast) { receive(zones.corrected($0)) }
    if endsRun { reader.flush { receive(zones.corrected($0)) } }
  }
}

extension SourceStatistics {
  /// The statistics accumulated since an earlier snapshot of the same reader.
  fileprivate func since(_ earlier: SourceStatistics) -> SourceStatistics {
    var part = self
    part.bytes -= earlier.bytes
    part.lines -= earlier.lines
    part.records -= earlier.records
    part.nulBytes -= earlier.nulBytes
    part.invalidLines -= earlier.invalidLines
    part.cutLines -= earlier.cutLines
    part.cutBytes -= earlier.cutBytes
    part.cutRecordBytes -= earlier.cutRecordBytes
    part.damage = Array(damage.dropFirst(earlier.damage.count))
    return part
  }
}
