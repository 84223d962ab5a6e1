/// The position of a line or piece in its input, and what its wrapper recorded about it.
struct LineOrigin {
  var time: Int64?
  var stream: Record.Stream?
  /// The wrapper's level, as fallback for a text that has none.
  var level: Level?
  var line: Int
  var offset: Int
  var file = 0
}

/// The buffered pieces of one over-long line of one stream.
final class PartialLine {
  let bytes = ByteStore()
  var origin: LineOrigin?
  var pieceCount = 0

  func removeAll() {
    bytes.removeAll()
    origin = nil
    pieceCount = 0
  }
}

/// The parser state of one container.
final class ContainerLines {
  /// A line whose record is undecided; its text follows the record's in `bytes`.
  struct HeldLine {
    var range: Range<Int>
    var origin: LineOrigin
    var isBlank: Bool
  }

  /// The name in the input; nil for a source without names.
  let name: String?
  let nameBytes: [UInt8]

  let outputPieces = PartialLine()
  let errorPieces = PartialLine()

  /// The record that the next line may continue: its text, then that of the held lines.
  let bytes = ByteStore(capacity: 1024)
  @exclusivity(unchecked) var origin: LineOrigin?
  @exclusivity(unchecked) var header = TextHeader()
  @exclusivity(unchecked) var trace = TraceState.none
  @exclusivity(unchecked) var indent = 0
  @exclusivity(unchecked) var lineCount = 0
  @exclusivity(unchecked) var textEnd = 0
  @exclusivity(unchecked) var firstLineEnd = 0
  @exclusivity(unchecked) var held: [HeldLine] = []
  /// Lines that came in the middle of its trace or after it; they become records when it ends.
  @exclusivity(unchecked) var deferred: [(text: [UInt8], origin: LineOrigin)] = []
  /// How many of them came since the trace's last line.
  @exclusivity(unchecked) var deferredInRow = 0
  /// See `Record.lineOffsets`; without those of `tail`.
  @exclusivity(unchecked) private var lineOffsets: [Int] = []
  /// The last lines of a record that has outgrown `bytes`.
  @exclusivity(unchecked) var tail = RecordTail()
  /// Whether the container has had a line that is not blank.
  @exclusivity(unchecked) var hasBegun = false
  /// In a later part: the traces that its first lines could resume, and how many more lines could.
  @exclusivity(unchecked) var resumedTraces: Set<TraceState> = []
  @exclusivity(unchecked) var linesThatMayResume = RecordAssembler.maxDeferred.inRow + 1
  /// Whether a blank line came before that one.
  @exclusivity(unchecked) var startsAfterBlank = false
  /// Where its open record stood at the last look for idle containers.
  var idleMark: [Int] = []

  init(name: String?) {
    self.name = name
    nameBytes = name.map { Array($0.utf8) } ?? []
  }

  func pieces(_ stream: Record.Stream?) -> PartialLine {
    stream == .standardError ? errorPieces : outputPieces
  }

  /// The size of the buffered text.
  var bufferedBytes: Int {
    bytes.capacity + outputPieces.bytes.capacity + errorPieces.bytes.capacity
      + lineOffsets.capacity * MemoryLayout<Int>.size + tail.lines.reduce(0) { $0 + $1.count }
      + deferred.reduce(0) { $0 + $1.text.count }
  }

  /// Releases unused capacity.
  func shrink() {
    if origin == nil, held.isEmpty {
      bytes.removeAll()
      lineOffsets = []
    }
    for store in [bytes, outputPieces.bytes, errorPieces.bytes] { store.shrink() }
  }

  /// Whether a piece of a line waits for the rest.
  var hasPieces: Bool { outputPieces.origin != nil || errorPieces.origin != nil }

  var isInterrupted: Bool { deferredInRow > 0 }

  /// Whether its pending record may go on after one more blank line.
  var mayHoldBlank: Bool {
    guard trace != .none else { return held.isEmpty && TraceRules.awaitsException(header.level) }
    return held.count < (trace == .exception ? TraceRules.maxHeldLines : 4)
  }

  /// Whether a blank line lies within an error, as .NET's logger shows by indenting it like the others.
  func isContinued(byBlank line: ByteText) -> Bool {
    line.count >= indent + 4 && trace == .none && lineCount > 1 && held.isEmpty
      && lineCount < RecordAssembler.lineLimit && TraceRules.awaitsException(header.level)
  }

  func noteFirstLine(_ text: ByteText) {
    guard trace == .none else { return linesThatMayResume = 0 }
    if text.skippingBlanks(from: 0) < text.count { linesThatMayResume -= 1 }
    resumedTraces.formUnion(TraceState.allCases.filter { TraceRules.resumes(text, $0) })
  }

  var context: TraceContext {
    TraceContext(
      state: trace, indent: indent, hasHeader: header.isPresent, level: header.level,
      lineCount: lineCount, heldLines: held.count, holdsText: held.contains { !$0.isBlank },
      firstLine: bytes.text[0..<firstLineEnd])
  }

  /// Makes `text` the first line of a new record.
  func begin(_ text: ByteText, _ origin: LineOrigin, _ header: TextHeader) {
    bytes.removeAll()
    bytes.append(text)
    textEnd = bytes.count
    firstLineEnd = bytes.count
    self.origin = origin
    self.header = header
    indent = text.skippingBlanks(from: 0)
    lineCount = 1
    if !lineOffsets.isEmpty { lineOffsets.removeAll(keepingCapacity: true) }
    trace = Self.trace(of: text, message: header.message, header.isPresent)
    // `--tail` may have cut off the head of a traceback.
    if indent == 2, TraceRules.isPythonFrame(text) { (trace, indent) = (.python, 0) }
    // The rest of such a trace is indented less than its frames, but more than the lost message.
    if indent > 0, TraceRules.isJavaFrame(text) { indent = max(0, indent - 4) }
    held.removeAll(keepingCapacity: true)
  }

  /// The trace that the first line of a record opens.
  static func trace(of text: ByteText, message start: Int, _ hasHeader: Bool) -> TraceState {
    let message = text.dropping(start)
    let trace = TraceRules.opening(message)
    guard trace == .none, hasHeader, message.contains("panic serving") else { return trace }
    return .go
  }

  /// Adds the held lines and `text` to the record; returns the bytes that were dropped for them.
  func extend(_ text: ByteText, _ origin: LineOrigin, _ state: TraceState) -> Int {
    if lineOffsets.isEmpty { lineOffsets.append(0) }
    if SlowLogEntry.begins(bytes.text) {
      // An entry is cited by the first line that every entry has.
      if SlowLogEntry.isAccount(text), origin.file == self.origin?.file {
        self.origin?.line = origin.line
      }
      header.time = SlowLogEntry.timestamp(text) ?? header.time
    }
    trace = state
    lineCount += held.count + 1
    defer { held.removeAll(keepingCapacity: true) }
    guard tail.isEmpty, lineCount <= RecordAssembler.lineLimit,
      bytes.count + text.count < RecordAssembler.byteLimit
    else {
      var dropped = 0
      for line in held {
        dropped += tail.append(bytes.text[line.range], lineOffset: lineOffset(of: line.origin))
      }
      bytes.truncate(to: textEnd)
      return dropped + tail.append(text, lineOffset: lineOffset(of: origin))
    }
    for line in held { lineOffsets.append(lineOffset(of: line.origin)) }
    lineOffsets.append(lineOffset(of: origin))
    bytes.append(UInt8(ascii: "\n"))
    bytes.append(text)
    textEnd = bytes.count
    return 0
  }

  /// The distance of a line from the record's first; 0 if it is in the next file of a rotated set.
  private func lineOffset(of line: LineOrigin) -> Int {
    guard let origin, origin.file == line.file else { return 0 }
    return max(0, line.line - origin.line)
  }

  /// The offsets of all lines of the record, until its text is taken.
  var recordLineOffsets: [Int] { tail.isEmpty ? lineOffsets : lineOffsets + tail.lineOffsets }

  /// Returns the text of the record; a tail is joined to it in `store` and then cleared.
  func takeText(joinedIn store: ByteStore) -> ByteText {
    guard !tail.isEmpty else { return bytes.text[0..<textEnd] }
    store.removeAll()
    store.append(bytes.text[0..<textEnd])
    for line in tail.lines {
      store.append(UInt8(ascii: "\n"))
      line.withUnsafeBytes { store.append(ByteText($0)) }
    }
    tail = RecordTail()
    return store.text
  }

  func hold(_ text: ByteText, _ origin: LineOrigin, _ state: TraceState, isBlank: Bool) {
    bytes.append(UInt8(ascii: "\n"))
    let start = bytes.count
    bytes.append(text)
    held.append(HeldLine(range: start..<bytes.count, origin: origin, isBlank: isBlank))
    trace = state
  }
}
