import Basics

/// Groups a container's lines into records: decodes structured ones and joins stack traces.
///
/// A JSON line is emitted at once. A text line waits for its container's next line, which may
/// continue it, so records keep their order only within a container.
final class RecordAssembler {
  /// The limits on the start of a multi-line record; of the rest, a `RecordTail` is kept.
  static let lineLimit = 1000
  static let byteLimit = 1 << 18
  /// The limits on the lines of another stream or thread within one trace.
  static let maxDeferred = (inRow: 3, all: 32, length: 8192)
  /// A program writes a trace within so many nanoseconds.
  private static let maxTraceTime: UInt64 = 1_000_000_000

  @exclusivity(unchecked) private(set) var recordCount = 0
  @exclusivity(unchecked) private(set) var blankLines = 0
  @exclusivity(unchecked) private(set) var cutRecordBytes = 0
  @exclusivity(unchecked) private(set) var firstTime: Int64?
  @exclusivity(unchecked) private(set) var lastTime: Int64?

  /// The first lines without a header, if requested; they may continue a record of an earlier part.
  @exclusivity(unchecked) private(set) var unsureStarts: [PartEdges.Start] = []
  @exclusivity(unchecked) var keepsUnsureStarts = false
  /// See `LogReader.Options.keepsEveryLine`.
  @exclusivity(unchecked) var keepsEveryLine = false

  private let table = FieldTable()
  private let longRecord = ByteStore()
  private let readsBothClocks: Bool

  init(readsBothClocks: Bool) {
    self.readsBothClocks = readsBothClocks
  }

  /// Accepts one line of a container, already without prefix, engine timestamp and colours.
  func accept(
    _ text: ByteText, _ origin: LineOrigin, of container: ContainerLines,
    _ body: (Record) -> Void
  ) {
    if keepsUnsureStarts, container.linesThatMayResume > 0 { container.noteFirstLine(text) }
    if container.trace != .none, defers(text, origin, container, body) { return }
    let first = text.byte(0)
    if first == UInt8(ascii: "{"), emitJSON(text, origin, container, body) {
      container.hasBegun = true
      return
    }
    let isBlank = text.skippingBlanks(from: 0) >= text.count
    if isBlank {
      blankLines += 1
      if !container.hasBegun { container.startsAfterBlank = true }
      if container.origin != nil || keepsEveryLine { acceptBlank(text, origin, container, body) }
      return
    }
    if first == UInt8(ascii: " "), let line = Self.indentedRecord(text) {
      guard keepsEveryLine else { return accept(line, origin, of: container, body) }
      flush(container, body)
      let header = TextHeader.parse(line)
      return container.begin(
        text, origin, TextHeader(time: header.time, level: header.level, isPresent: true))
    }
    let header =
      switch first {
      case UInt8(ascii: " "), UInt8(ascii: "\t"): TextHeader()
      case UInt8(ascii: "{"): BrokenJSON.header(text, table) ?? TextHeader()
      default: TextHeader.parse(text)
      }
    if !container.hasBegun {
      container.hasBegun = true
      if keepsUnsureStarts, !header.isPresent { keepStart(text, of: container) }
    }
    if keepsEveryLine, isFull(container, with: text) { flush(container, body) }
    guard container.origin != nil else {
      container.begin(text, origin, header)
      return
    }
    let decision =
      header.isPresent
      ? TraceRules.Decision.starts : TraceRules.classify(text, after: container.context)
    switch decision {
    case .continues(let state): cutRecordBytes += container.extend(text, origin, state)
    case .held(let state): container.hold(text, origin, state, isBlank: false)
    case .starts:
      finish(container, body)
      // Released held lines may have opened a record that this line continues.
      if container.origin != nil {
        accept(text, origin, of: container, body)
      } else {
        container.begin(text, origin, header)
      }
    }
  }

  /// Sets a line aside if the trace before it may go on after it.
  private func defers(
    _ text: ByteText, _ origin: LineOrigin, _ container: ContainerLines, _ body: (Record) -> Void
  ) -> Bool {
    guard let start = container.origin else { return false }
    if container.isInterrupted, TraceRules.resumes(text, container.trace) {
      container.deferredInRow = 0
      return false
    }
    let limit = Self.maxDeferred
    guard container.deferredInRow < limit.inRow, container.deferred.count < limit.all,
      text.count <= limit.length,
      ((origin.time ?? 0) &- (start.time ?? 0)).magnitude <= Self.maxTraceTime,
      text.isEmpty ? container.isInterrupted : TraceRules.mayInterrupt(text, container.context)
    else {
      if container.isInterrupted { finish(container, body) }
      return false
    }
    // A logger may indent a whole traceback, which has then ended with its indented exception.
    if container.trace == .python, !container.isInterrupted {
      let pending = container.bytes.text
      let last = pending.dropping(
        pending.skippingBlanks(from: (pending.lastIndex(of: 0x0A) ?? -1) + 1))
      if TraceRules.opening(last) == .exception { return false }
    }
    container.deferred.append((text.withBytes { Array($0) }, origin))
    container.deferredInRow += 1
    return true
  }

  /// Whether a pending record would lose lines if it grew by one more.
  private func isFull(_ container: ContainerLines, with text: ByteText) -> Bool {
    container.lineCount + container.held.count >= Self.lineLimit
      || container.bytes.count + text.count >= Self.byteLimit
  }

  /// The unindented line, if it has a date and a level and so starts a record:
  /// `    2026-01-01T10:00:00.000Z [INFO]  second`.
  private static func indentedRecord(_ text: ByteText) -> ByteText? {
    let line = text.dropping(text.skippingBlanks(from: 0))
    guard line.byte(0).isDigit else { return nil }
    let header = TextHeader.parse(line)
    return header.time != nil && header.level != nil ? line : nil
  }

  private func keepStart(_ text: ByteText, of container: ContainerLines) {
    guard unsureStarts.count < PartEdges.maxStarts else { return }
    unsureStarts.append(
      PartEdges.Start(
        container: container.name ?? "",
        line: text.count <= PartEdges.maxLineLength ? text.withBytes { Array($0) } : nil,
        isAfterBlank: container.startsAfterBlank))
  }

  private func acceptBlank(
    _ text: ByteText, _ origin: LineOrigin, _ container: ContainerLines, _ body: (Record) -> Void
  ) {
    if container.origin != nil, container.isContinued(byBlank: text) {
      cutRecordBytes += container.extend(text, origin, .none)
      return
    }
    if container.origin != nil, container.mayHoldBlank {
      return container.hold(text, origin, container.trace, isBlank: true)
    }
    guard keepsEveryLine else { return finish(container, body) }
    flush(container, body)
    var record = Record(
      line: origin.line, offset: origin.offset, text: text, message: text, of: container)
    emit(&record, origin, application: nil, body)
  }

  /// Emits a container's pending record and held lines.
  func flush(_ container: ContainerLines, _ body: (Record) -> Void) {
    var rounds = 0
    while container.origin != nil, rounds < 64 {
      finish(container, body)
      rounds += 1
    }
  }

  /// Emits the pending record; held and deferred lines go through `accept` again.
  func finish(_ container: ContainerLines, _ body: (Record) -> Void) {
    guard let origin = container.origin else { return }
    container.origin = nil
    emitText(container, origin, body)
    guard !container.held.isEmpty || !container.deferred.isEmpty else { return }
    var lines = container.deferred
    for line in container.held where !line.isBlank || keepsEveryLine {
      lines.append((container.bytes.text[line.range].withBytes { Array($0) }, line.origin))
    }
    (container.held, container.deferred, container.deferredInRow) = ([], [], 0)
    lines.sort { ($0.origin.file, $0.origin.line) < ($1.origin.file, $1.origin.line) }
    for (text, origin) in lines {
      text.withUnsafeBytes { accept(ByteText($0), origin, of: container, body) }
    }
  }

  private func emitText(
    _ container: ContainerLines, _ origin: LineOrigin, _ body: (Record) -> Void
  ) {
    let lineOffsets = container.recordLineOffsets
    let text = container.takeText(joinedIn: longRecord)
    var record = record(of: text, container.header, origin, container)
    lineOffsets.withUnsafeBufferPointer {
      record.lentLineOffsets = $0
      emit(&record, origin, application: container.header.time, body)
    }
  }

  /// Parses the text of a record again; `container` has no pending lines.
  func record(of text: ByteText, _ container: ContainerLines) -> Record {
    let origin = LineOrigin(line: 1, offset: 0)
    var object: Record?
    if text.hasPrefix("{") { _ = emitJSON(text, origin, container) { object = $0 } }
    return object ?? record(of: text, TextHeader.parse(text.firstLine), origin, container)
  }

  @inline(__always)
  private func record(
    of text: ByteText, _ header: TextHeader, _ origin: LineOrigin, _ container: ContainerLines
  ) -> Record {
    var message = text.dropping(header.message)
    var fields = RecordFields()
    if let pairs = header.pairs {
      table.read(pairs: text, from: pairs)
      fields = table.fields
      message =
        Self.message(among: fields) ?? (pairs > 0 ? trimmed(text[header.message..<pairs]) : text)
    }
    return Record(
      line: origin.line, offset: origin.offset, text: text, message: message, fields: fields,
      level: header.level, stream: origin.stream, of: container)
  }

  /// Emits a JSON line as a record; false if it is not one whole object.
  private func emitJSON(
    _ text: ByteText, _ origin: LineOrigin, _ container: ContainerLines, _ body: (Record) -> Void
  ) -> Bool {
    guard table.read(json: text) else { return false }
    if container.origin != nil {
      flush(container, body)
      // The record that waited may have used the table.
      if table.fields.text.range(of: text) != 0..<table.fields.text.count {
        _ = table.read(json: text)
      }
    }
    let fields = table.fields
    var level: Level?
    var time: Int64?
    var message: Int?
    for index in 0..<fields.count {
      switch FieldRole(fields.name(at: index)) {
      case .level where level == nil:
        level = LevelWord.level(ofField: fields.value(at: index))
      // The engine's clock wins; the application's need not be read then.
      case .time where time == nil && (origin.time == nil || readsBothClocks):
        time = FieldRole.instant(fields.value(at: index))
      case .message where message == nil: message = index
      default: break
      }
    }
    // Envoy has only this time; elsewhere the name may mean any start.
    if time == nil, let start = fields["start_time"], fields["response_code"] != nil {
      time = FieldRole.instant(start)
    }
    var record = Record(
      line: origin.line, offset: origin.offset, text: text,
      message: message.map { fields.value(at: $0) } ?? text, fields: fields,
      level: level, stream: origin.stream, of: container)
    emit(&record, origin, application: time, body)
    return true
  }

  private static func message(among fields: RecordFields) -> ByteText? {
    for index in 0..<fields.count where FieldRole(fields.name(at: index)) == .message {
      return fields.value(at: index)
    }
    return nil
  }

  private func trimmed(_ text: ByteText) -> ByteText {
    var end = text.count
    while end > 0, text.byte(end - 1) == UInt8(ascii: " ") { end -= 1 }
    return text[0..<end]
  }

  private func emit(
    _ record: inout Record, _ origin: LineOrigin, application: Int64?, _ body: (Record) -> Void
  ) {
    record.file = origin.file
    record.level = record.level ?? origin.level
    record.applicationTime = application
    if let engine = origin.time {
      record.time = engine
      record.clock = .engine
    } else if let application {
      record.time = application
      record.clock = .application
    }
    if let time = record.time {
      firstTime = min(firstTime ?? time, time)
      lastTime = max(lastTime ?? time, time)
    }
    recordCount += 1
    body(record)
  }
}
