import Basics

/// Assembles a container's lines: parses timestamps, joins pieces and strips terminal codes.
final class LineIntake {
  let directory: ContainerDirectory
  @exclusivity(unchecked) var tally = SourceStatistics()
  /// Whether each line starts with the attributes of `docker logs --details`.
  @exclusivity(unchecked) var hasDetails = false
  @exclusivity(unchecked) private var linesByFormat = [Int](
    repeating: 0, count: ContainerFormat.allCases.count)
  /// The index of the current file in a rotated set.
  @exclusivity(unchecked) var file = 0
  /// Whether the first lines may continue records of an earlier part.
  @exclusivity(unchecked) var isLaterPart = false {
    didSet { assembler.keepsUnsureStarts = isLaterPart }
  }
  /// The latest timestamp of any named container so far.
  @exclusivity(unchecked) var streamTime: Int64?
  var keepsLinesApart = false
  var keepsEveryLine = false {
    didSet { assembler.keepsEveryLine = keepsEveryLine }
  }
  private let assembler: RecordAssembler
  private let plainText = ByteStore(capacity: 4096)
  private let joined = ByteStore(capacity: 4096)
  /// The decoded text of a line that an engine wrapped in JSON.
  let unescaped = ByteStore(capacity: 4096)
  let fieldTable = FieldTable()
  var fields: RecordFields { fieldTable.fields }

  init(container: String?, readsBothClocks: Bool) {
    assembler = RecordAssembler(readsBothClocks: readsBothClocks)
    directory = ContainerDirectory(defaultName: container)
  }

  /// The counts of what was read so far.
  var statistics: SourceStatistics {
    var result = tally
    for (format, lines) in zip(ContainerFormat.allCases, linesByFormat) where lines > 0 {
      result.formats[format] = lines
    }
    result.records = assembler.recordCount
    result.blankLines = assembler.blankLines
    result.cutRecordBytes += assembler.cutRecordBytes
    (result.firstTime, result.lastTime) = (assembler.firstTime, assembler.lastTime)
    return result
  }

  /// The first lines that may continue an earlier part, and the records that are still open.
  func edges(_ body: (Record) -> Void) -> PartEdges {
    var edges = PartEdges()
    edges.starts = assembler.unsureStarts
    for container in directory.all {
      let name = container.name ?? ""
      edges.traces[name] = PartEdges.Traces(
        resumed: container.resumedTraces, open: container.origin == nil ? [] : [container.trace],
        mayInterrupt: container.linesThatMayResume > 0)
      if container.isInterrupted { assembler.finish(container, body) }
      if container.hasBegun || container.hasPieces {
        edges.open[name] = .some(PartEdges.OpenRecord(container))
      } else if container.startsAfterBlank {
        edges.blank.append(name)
      }
    }
    return edges
  }

  /// Whether a container's first line may continue a record of an earlier part.
  var hasUnsureStart: Bool { !assembler.unsureStarts.isEmpty }

  func count(_ format: ContainerFormat) { linesByFormat[format.index] += 1 }

  /// Reclassifies a range of an accepted line as damaged.
  func damage(_ line: FramedLine, _ range: Range<Int>, _ reason: String) {
    tally.readBytes -= range.count
    tally.addDamage(offset: line.offset + range.lowerBound, length: range.count, reason)
  }

  func origin(_ line: FramedLine, at start: Int = 0) -> LineOrigin {
    LineOrigin(line: line.number, offset: line.offset + start, file: file)
  }

  /// Emits the records that wait for a next line.
  func flush(_ body: (Record) -> Void) {
    for container in directory.all { assembler.flush(container, body) }
  }

  /// Emits the records that have not grown since the last call.
  func flushUnchanged(_ body: (Record) -> Void) {
    for container in directory.all {
      guard let line = container.origin?.line else { continue }
      let mark = [line, container.lineCount, container.held.count, container.deferred.count]
      if exchange(&container.idleMark, with: mark) == mark { assembler.flush(container, body) }
    }
  }

  /// Emits all pending data, including unfinished pieces.
  func finish(_ body: (Record) -> Void) {
    for container in directory.all {
      releasePieces(container, .standardOutput, body)
      releasePieces(container, .standardError, body)
      assembler.flush(container, body)
    }
  }

  /// Accepts a piece of a line, and buffers it until the last piece of the same stream arrives.
  func acceptPiece(
    _ text: ByteText, _ origin: LineOrigin, isLast: Bool, _ container: ContainerLines,
    sameTime: Bool = true, _ body: (Record) -> Void
  ) {
    let pieces = container.pieces(origin.stream)
    if let first = pieces.origin, sameTime, first.time != origin.time {
      releasePieces(container, origin.stream, body)
    }
    if isLast, pieces.origin == nil {
      acceptLine(text, origin, container, body)
      return
    }
    if pieces.origin == nil { pieces.origin = origin }
    pieces.pieceCount += 1
    if pieces.bytes.count + text.count > LineFramer.lineLimit {
      releaseFrames(of: pieces, container, body)
    }
    let room = max(0, LineFramer.lineLimit - pieces.bytes.count)
    pieces.bytes.append(text[0..<room])
    tally.cutRecordBytes += max(0, text.count - room)
    if isLast { releasePieces(container, origin.stream, body) }
  }

  /// Makes room in a line that a progress bar keeps redrawing.
  private func releaseFrames(
    of pieces: PartialLine, _ container: ContainerLines, _ body: (Record) -> Void
  ) {
    let recent = max(0, pieces.bytes.count - EngineStamp.pieceSize)
    guard let origin = pieces.origin, let end = pieces.bytes.text.firstIndex(of: 0x0D, from: recent)
    else { return }
    acceptLine(pieces.bytes.text[0..<end], origin, container, body)
    pieces.bytes.removeFirst(end)
  }

  private func releasePieces(
    _ container: ContainerLines, _ stream: Record.Stream?, _ body: (Record) -> Void
  ) {
    let pieces = container.pieces(stream)
    guard let origin = pieces.origin else { return }
    if pieces.pieceCount > 1 { tally.joinedPieces += pieces.pieceCount }
    acceptLine(pieces.bytes.text, origin, container, body)
    pieces.removeAll()
  }

  /// Accepts a line from `start` on; it may have no engine timestamp, one, or several.
  func acceptStamped(
    _ line: FramedLine, from start: Int, _ container: ContainerLines,
    stampedFormat: ContainerFormat?, _ body: (Record) -> Void
  ) {
    var origin = origin(line)
    var next = acceptStampedPart(line.text, from: start, &origin, container, body)
    if let stampedFormat { count(origin.time == nil ? .plain : stampedFormat) }
    while let begin = next {
      next = acceptStampedPart(line.text, from: begin, &origin, container, body)
    }
    // An exit must not wait for compose's next line, or it would follow the records of the next run.
    let payload = line.text.dropping(origin.time == nil ? start : start + EngineStamp.length)
    if container === directory.unnamed, let exit = ComposeExit(payload) {
      // A reader wants the last line of the run above its exit.
      if keepsEveryLine, let name = exit.container(among: directory.all.compactMap(\.name)) {
        for ended in directory.all where ended.name == name { assembler.flush(ended, body) }
      }
      assembler.flush(container, body)
    }
  }

  /// Accepts the text after one timestamp, and returns the offset of the next one in the line.
  ///
  /// A line has several if a run's output ended without a newline.
  private func acceptStampedPart(
    _ line: ByteText, from start: Int, _ origin: inout LineOrigin, _ container: ContainerLines,
    _ body: (Record) -> Void
  ) -> Int? {
    origin.time = EngineStamp.parse(line, at: start)
    var stampEnd = origin.time == nil ? start : start + EngineStamp.length + 1
    if origin.time == nil, let foreign = foreignStamp(line, at: start) {
      origin.time = foreign.nanoseconds
      stampEnd = foreign.end + 1
    }
    if let time = origin.time {
      if container !== directory.unnamed { streamTime = max(time, streamTime ?? time) }
    } else if streamTime != nil, container === directory.unnamed, ComposeExit(line) != nil {
      // Compose gives an exit no time, and prints it when it happens.
      var placed = origin
      placed.time = streamTime
      acceptLine(line.dropping(start), placed, container, body)
      return nil
    }
    let payload = detailsEnd(line, from: stampEnd)
    // What the engine writes before each piece of a line: the same stamp and attributes.
    let lead = line[start..<payload]
    var from = payload
    var pieces = 1
    joined.removeAll()
    while !lead.isEmpty, line.count - from > EngineStamp.pieceSize,
      line[(from + EngineStamp.pieceSize)..<(from + EngineStamp.pieceSize + lead.count)]
        .equals(lead)
    {
      joined.append(line[from..<(from + EngineStamp.pieceSize)])
      from += EngineStamp.pieceSize + lead.count
      pieces += 1
    }
    let inner = origin.time.flatMap { EngineStamp.innerRecord(line, from: from, after: $0) }
    var text = line[from..<(inner ?? line.count)]
    if pieces > 1 {
      tally.joinedPieces += pieces
      joined.append(text)
      text = joined.text
    }
    acceptLine(text, origin, container, body)
    return inner
  }

  /// Parses a timestamp with a zone offset, as Podman and Kubernetes write it.
  ///
  /// It has nine fraction digits, or precedes a JSON line: `2026-11-23T00:00:01+02:00 {"level":"info"}`.
  private func foreignStamp(_ line: ByteText, at start: Int) -> ParsedInstant? {
    let zone = start + EngineStamp.length - 1
    let hasNanoseconds =
      (line.byte(zone) == UInt8(ascii: "+") || line.byte(zone) == UInt8(ascii: "-"))
      && line.byte(start + 19) == UInt8(ascii: ".") && line.byte(start + 10) == UInt8(ascii: "T")
    guard hasNanoseconds || line.byte(line.count - 1) == UInt8(ascii: "}"),
      line.byte(start).isDigit,
      let instant = InstantParser.dateTime(line, at: start)
    else { return nil }
    let isWhole =
      instant.end > zone && (instant.end == line.count || line.hasPrefix(" ", at: instant.end))
    return hasNanoseconds && isWhole || line.hasPrefix(" {\"", at: instant.end) ? instant : nil
  }

  private func detailsEnd(_ line: ByteText, from start: Int) -> Int {
    guard hasDetails, let range = DetailsPrefix.parse(line, from: start) else {
      return min(start, line.count)
    }
    return range.upperBound + 1
  }

  /// Accepts a whole line of the application, without its terminal codes and replaced frames.
  func acceptLine(
    _ text: ByteText, _ origin: LineOrigin, _ container: ContainerLines, _ body: (Record) -> Void
  ) {
    let text = text.dropping(last: "\r")
    if text.isPlainASCII {
      acceptPlain(text, origin, container, body)
    } else {
      acceptUnusual(text, origin, container, body)
    }
  }

  @inline(never)
  private func acceptUnusual(
    _ text: ByteText, _ origin: LineOrigin, _ container: ContainerLines, _ body: (Record) -> Void
  ) {
    if !text.isUTF8 { tally.invalidLines += 1 }
    guard TerminalCodes.occur(in: text) else { return acceptPlain(text, origin, container, body) }
    plainText.removeAll()
    TerminalCodes.apply(in: text, to: plainText)
    let skipped = plainText.text.forEachPartBetweenNULRuns { part in
      // Whoever keeps lines apart finds them by their numbers.
      var lines: [ByteText] = []
      RedrawnLine.forEachLine(of: part) { lines.append($0) }
      for line in lines.suffix(keepsLinesApart ? 1 : .max) {
        acceptPlain(line, origin, container, body)
      }
    }
    tally.nulBytes += skipped
  }

  @inline(__always)
  private func acceptPlain(
    _ text: ByteText, _ origin: LineOrigin, _ container: ContainerLines, _ body: (Record) -> Void
  ) {
    if keepsLinesApart {
      body(
        Record(
          line: origin.line, offset: origin.offset, text: text, message: text, time: origin.time,
          of: container))
    } else {
      assembler.accept(text, origin, of: container, body)
    }
  }
}
