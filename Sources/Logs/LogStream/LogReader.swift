/// Reads one source and emits its records, in bounded memory, independent of chunk sizes.
///
/// It detects each line's wrapper (engine timestamps, json-file, compose prefixes, CRI, journald),
/// joins split lines, strips terminal codes and passes the rest to the `RecordAssembler`. Records
/// and their texts are borrowed for the call, and keep their order within a container.
package final class LogReader {
  package struct Options: Sendable {
    /// The container for lines that do not name one.
    package var container: String?
    /// Whether the format is detected from the first line instead of the first 64 KiB.
    package var isLive = false
    /// The size of one read, in bytes.
    package var chunkSize = 1 << 16
    /// The first bytes of the file, to detect the format when the source is a later part of it.
    package var head: [UInt8]?
    /// Whether the first lines may continue records of an earlier part of the log.
    package var isLaterPart = false
    /// The `streamTime` of the lines before a later part.
    package var streamTime: Int64?
    /// Whether the source is only a part of its log; `edges` is then set.
    package var isPart = false
    /// Whether reading stops at a line that may continue a record of an earlier part.
    package var stopsWhereUnsure = false
    /// Whether a JSON line's own time is parsed even if the engine stamped it; this is slower.
    package var readsBothClocks = false
    /// Whether each line is emitted as its own record, without parsing its header.
    package var keepsLinesApart = false
    /// Whether blank lines are records too, and a long record is divided instead of shortened.
    package var keepsEveryLine = false

    package init(container: String? = nil, isLive: Bool = false, chunkSize: Int = 1 << 16) {
      self.container = container
      self.isLive = isLive
      self.chunkSize = max(1, chunkSize)
    }
  }

  private let options: Options
  @exclusivity(unchecked) private var framer = LineFramer()
  private let intake: LineIntake
  @exclusivity(unchecked) private var format: SniffedFormat?
  /// The offset of the next check of buffered memory.
  @exclusivity(unchecked) private var nextMemoryCheck = 0
  @exclusivity(unchecked) private var frames = 0
  /// The open records at both boundaries, after the source was read as a part.
  package private(set) var edges = PartEdges()
  /// Maps lines back to the user's file, if they differ.
  @exclusivity(unchecked) private var rewritten: (any RewrittenText)?
  /// The number of consecutive lines with a compose prefix, while the source is not known to have
  /// any.
  @exclusivity(unchecked) private var composeStreak = 0
  private var leadingNULs = 0
  private var nextIdleCheck = ContinuousClock.now

  package init(options: Options = Options()) {
    self.options = options
    intake = LineIntake(container: options.container, readsBothClocks: options.readsBothClocks)
    intake.isLaterPart = options.isLaterPart
    intake.streamTime = options.streamTime
    intake.keepsLinesApart = options.keepsLinesApart
    intake.keepsEveryLine = options.keepsEveryLine
  }

  /// The rule for splitting a source into ranges, from its first 64 KiB; nil if it cannot be split.
  package static func division(head: [UInt8]) -> LineDivision? {
    let format = sniffed(head)
    guard format.binary == nil, format.wrapper == nil, format.refusal == nil, !format.hasDetails
    else { return nil }
    return LineDivision(namesContainers: format.hasComposePrefix, blanks: format.prefixBlanks)
  }

  /// The wrapper format of a source, from its first 64 KiB; nil for text, json-file and compose.
  package static func wrapperFormat(head: [UInt8]) -> ContainerFormat? {
    let format = sniffed(head)
    return format.binary ?? format.wrapper
  }

  private static func sniffed(_ head: [UInt8]) -> SniffedFormat {
    head.withUnsafeBytes { FormatSniffer.sniff(ByteText($0)[0..<FormatSniffer.window]) }
  }

  /// The latest timestamp in a log of several containers, which Compose's line about an exit gets.
  package var streamTime: Int64? { intake.streamTime }

  /// What was read so far; complete after `finish`.
  package var statistics: SourceStatistics { intake.statistics }

  /// Reads a source to its end.
  ///
  /// Records before an error are emitted. The files of a rotated set are read one
  /// after the other, oldest first, all but the last with `isLast` false: then pieces and traces
  /// join across files, and `Record.file` counts them.
  package func read(
    from source: any ByteSource, isLast: Bool = true, _ body: (Record) -> Void
  ) throws(LogStreamError) {
    let before = intake.tally.bytes
    defer {
      drain(atEnd: true, body)
      if let size = source.fileBytes { intake.tally.count(fileBytes: size, since: before) }
      if options.isPart { edges = intake.edges(body) }
      endFile(isLast: isLast, body)
    }
    while try readBlock(from: source, body) {
      if options.stopsWhereUnsure, intake.hasUnsureStart { break }
    }
  }

  /// Reads one chunk of a source; returns false at its end, where `endFile` must follow.
  package func readBlock(from source: any ByteSource, _ body: (Record) -> Void)
    throws(LogStreamError) -> Bool
  {
    rewritten = source.rewritten
    framer.compact()
    let length = try framer.buffer.append(from: source, limit: options.chunkSize)
    guard length > 0 else { return false }
    intake.tally.bytes += length
    drain(atEnd: false, body)
    return true
  }

  /// Emits the last line of a file; after the last file of a set, also all pending records.
  package func endFile(isLast: Bool, _ body: (Record) -> Void) {
    drain(atEnd: true, body)
    if isLast { intake.finish(body) } else { beginNextFile() }
  }

  /// Parses the next bytes of a source that the caller reads itself.
  package func consume(_ bytes: ByteText, _ body: (Record) -> Void) {
    framer.compact()
    framer.buffer.append(bytes)
    intake.tally.bytes += bytes.count
    drain(atEnd: false, body)
  }

  /// Accepts compose prefixes from now on, whatever the first lines were.
  package func expectComposePrefixes() {
    format = format ?? SniffedFormat()
    format?.hasComposePrefix = true
    format?.prefixBlanks = 1
  }

  /// Emits the records that wait for a next line.
  package func flush(_ body: (Record) -> Void) { intake.flush(body) }

  /// Emits the record of each container of a live source that has been silent for 0.2 s.
  package func flushIdle(at now: ContinuousClock.Instant = .now, _ body: (Record) -> Void) {
    guard now >= nextIdleCheck else { return }
    nextIdleCheck = now + .milliseconds(200)
    intake.flushUnchanged(body)
  }

  /// Emits the last line, unfinished pieces and pending records.
  package func finish(_ body: (Record) -> Void) { endFile(isLast: true, body) }

  private func beginNextFile() {
    framer = LineFramer()
    nextMemoryCheck = 0
    format = nil
    frames = 0
    composeStreak = 0
    intake.file += 1
  }

  private func drain(atEnd: Bool, _ body: (Record) -> Void) {
    guard let format = format ?? sniff(atEnd: atEnd) else { return }
    if format.refusal != nil {
      let length = framer.unread.count
      framer.skip(length)
      intake.tally.skippedBytes += length
    } else if let binary = format.binary {
      drainFrames(binary, atEnd: atEnd, body)
    } else {
      while let line = framer.next(atEnd: atEnd) { accept(line, body) }
    }
  }

  /// Detects the format as soon as enough bytes have arrived.
  private func sniff(atEnd: Bool) -> SniffedFormat? {
    guard skipLeadingNULs(atEnd: atEnd) else { return nil }
    let head = framer.unread
    guard atEnd || options.isLive || head.count >= FormatSniffer.window else { return nil }
    if options.isLive, !atEnd, head.firstIndex(of: UInt8(ascii: "\n")) == nil { return nil }
    var found =
      options.head.map { Self.sniffed($0) } ?? FormatSniffer.sniff(head[0..<FormatSniffer.window])
    if options.head != nil { found.markLength = 0 }
    format = found
    framer.skip(found.markLength)
    intake.tally.skippedBytes += found.markLength
    if let refusal = found.refusal { intake.tally.refusal = refusal }
    intake.hasDetails = found.hasDetails
    return found
  }

  private static let nulDamage = "NUL bytes"

  /// Skips the hole that a truncation has left before the first line; false until it has ended.
  private func skipLeadingNULs(atEnd: Bool) -> Bool {
    let head = framer.unread
    let length = head.end(from: 0) { $0 == 0 }
    guard leadingNULs > 0 || head[0..<length].nulRun() != nil else { return true }
    framer.skip(length)
    leadingNULs += length
    guard atEnd || length < head.count else { return false }
    intake.tally.nulBytes += leadingNULs
    intake.tally.addDamage(offset: framer.offset - leadingNULs, length: leadingNULs, Self.nulDamage)
    leadingNULs = 0
    return true
  }

  // MARK: Lines

  /// The limit on the bytes buffered for all containers.
  private static let maxBufferedBytes = 24 << 20

  /// Checks the buffered bytes once per MiB, and flushes pending records above the limit.
  ///
  /// That takes hundreds of containers with lines of a hundred KiB.
  private func limitMemory(at offset: Int, _ body: (Record) -> Void) {
    guard offset >= nextMemoryCheck else { return }
    nextMemoryCheck = offset + (1 << 20)
    let containers = intake.directory.all
    guard containers.reduce(0, { $0 + $1.bufferedBytes }) > Self.maxBufferedBytes else { return }
    intake.finish(body)
    for container in containers { container.shrink() }
  }

  private func accept(_ line: FramedLine, _ body: (Record) -> Void) {
    var line = line
    if let rewritten { line.number = rewritten.fileLine(of: line.number) }
    limitMemory(at: line.offset, body)
    intake.tally.lines += 1
    intake.tally.readBytes += line.text.count + (line.isTerminated ? 1 : 0)
    if line.cut > 0 {
      intake.tally.cutLines += 1
      intake.tally.cutBytes += line.cut
    }
    if line.text.byte(0) == 0, !line.text.isEmpty {
      let length = line.text.end(from: 0) { $0 == 0 }
      intake.tally.nulBytes += length
      intake.damage(line, 0..<length, Self.nulDamage)
      guard length < line.text.count else { return }
      (line.text, line.offset) = (line.text.dropping(length), line.offset + length)
    }
    if let wrapper = format?.wrapper, intake.acceptWrapped(line, wrapper, body) { return }
    if JSONFileLine.looksLikeOne(line.text) || line.text.isEmpty {
      composeStreak = 0
      intake.acceptJSONFile(line, body)
    } else if let prefix = composePrefix(line.text) {
      intake.count(prefix.format)
      intake.acceptStamped(
        line, from: prefix.payload, intake.directory.container(named: line.text[prefix.name]),
        stampedFormat: nil, body)
    } else if let cri = CRILine.parse(line.text) {
      intake.acceptCRI(line, cri, body)
    } else {
      let directory = intake.directory
      intake.acceptStamped(
        line, from: 0,
        format?.hasComposePrefix == true ? directory.owner(ofBare: line.text) : directory.main,
        stampedFormat: .dockerLogsTimestamps, body)
    }
  }

  /// The compose prefix of a line, such as `web-1  | `, if the source has prefixes.
  ///
  /// Eight such lines in a row show that it has, even if its first lines had none.
  private func composePrefix(_ line: ByteText) -> ComposePrefix? {
    guard let prefix = ComposePrefix.parse(line, blanks: format?.prefixBlanks ?? 2) else {
      if composeStreak > 0, format?.hasComposePrefix == false { composeStreak = 0 }
      return nil
    }
    if format?.hasComposePrefix == true { return prefix }
    composeStreak += 1
    guard composeStreak >= 8 else { return nil }
    format?.hasComposePrefix = true
    return prefix
  }

  // MARK: Frames

  private func drainFrames(
    _ format: ContainerFormat, atEnd: Bool, _ body: (Record) -> Void
  ) {
    while true {
      let unread = framer.unread
      guard !unread.isEmpty else { return }
      switch BinaryFrame.next(unread, format, atEnd: atEnd) {
      case .more: return
      case .damaged(let length, let reason):
        intake.tally.addDamage(offset: framer.offset, length: length, reason)
        framer.skip(length)
      case .frame(let length, let frame):
        limitMemory(at: framer.offset, body)
        frames += 1
        intake.tally.lines += 1
        intake.tally.readBytes += length
        intake.count(format)
        let line = FramedLine(
          text: frame.text, offset: framer.offset, number: frames, isTerminated: true, cut: 0)
        intake.acceptFrame(frame, line, body)
        framer.skip(length)
      }
    }
  }
}
