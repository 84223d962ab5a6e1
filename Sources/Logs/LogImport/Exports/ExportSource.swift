import LogStream

/// A log server's export as the lines that `docker compose logs -t` would have printed.
///
/// It is read whole, since most exports begin with the newest entry.
final class ExportSource: ByteSource, RewrittenText {
  private let base: any ByteSource
  private var output: RewrittenLines?
  /// The error that ended the export early; thrown after its entries are read.
  private var failure: LogStreamError?
  private var taken = 0

  /// The size limit in bytes; log servers export far less at once.
  private static let maxBytes = 64 << 20

  init(_ base: any ByteSource) { self.base = base }

  func read(into buffer: UnsafeMutableRawBufferPointer) throws(LogStreamError) -> Int {
    if output == nil { output = try rewrite() }
    let length = output?.read(into: buffer) ?? 0
    if length == 0, let failure = failure.take() { throw failure }
    return length
  }

  var rewritten: (any RewrittenText)? { self }
  var fileBytes: Int? { base.fileBytes ?? taken }

  func fileLine(of line: Int) -> Int {
    let line = output?.numbers.original(of: line) ?? line
    return base.rewritten?.fileLine(of: line) ?? line
  }

  private func rewrite() throws(LogStreamError) -> RewrittenLines {
    let (bytes, damage) = base.readableBytes(limit: Self.maxBytes + 1)
    taken = bytes.count
    guard bytes.count <= Self.maxBytes else {
      throw .refused(
        path: "export",
        reason: "an export of more than \(Self.maxBytes >> 20) MiB: export a shorter time")
    }
    let output = RewrittenLines()
    let found = bytes.withUnsafeBytes { Self.entries(ByteText($0)) }
    failure = damage
    if damage == nil, found?.isCut == true {
      failure = .unreadable(path: "export", reason: "the export is cut off within an entry")
    }
    for entry in Self.ordered(found?.entries ?? []) { Self.write(entry, to: output) }
    return output
  }

  /// Whether a text, or the first part of one, is an export.
  static func isExport(_ head: ByteText) -> Bool {
    let start = head.afterSpace(from: head.byteOrderMarkLength)
    if head.byte(start) == UInt8(ascii: "{"), isRecord(head, at: start) { return false }
    guard let found = entries(head, maxEntries: 3), !found.entries.isEmpty else { return false }
    // A list without timestamps or log-like lines may be any data: `[{"name":"a","size":1}]`.
    return found.entries.contains { entry in
      entry.time != nil && !entry.text.isEmpty
        || entry.text.withUnsafeBytes { LogStart.matches(ByteText($0)) }
    }
  }

  /// Whether the first line is a program's own JSON record, so that the text is a plain log.
  private static func isRecord(_ head: ByteText, at start: Int) -> Bool {
    let line = head[start..<head.lineEnd(from: start)]
    var fields: [FieldRange] = []
    guard JSONObjectScanner.scan(line, into: &fields) else {
      // Pretty-printed JSON has its brace alone; a one-line response may exceed the head.
      return line.skippingBlanks(from: 1) < line.count && line.count < head.count - start
    }
    return JSONExport.lists(of: line, fields).isEmpty
      && !LoggedObject(JSONText.line(of: line), line, fields).isMarked
  }

  private typealias Found = (entries: [ExportedEntry], isCut: Bool)

  private static func entries(_ text: ByteText, maxEntries: Int = .max) -> Found? {
    let start = text.byteOrderMarkLength
    let open = text.afterSpace(from: start)
    let first = text.byte(open)
    let second = text.byte(text.afterSpace(from: open + 1))
    if first == UInt8(ascii: "{")
      || first == UInt8(ascii: "[") && "{[".utf8.contains(second)
    {
      let export = JSONExport(text.dropping(start), maxEntries: maxEntries)
      return (export.entries, export.isCut)
    }
    if let table = TableExport(text, maxEntries: maxEntries) { return (table.entries, false) }
    return TextExport(text, maxEntries: maxEntries).map { ($0.entries, false) }
  }

  /// The entries from the oldest to the newest; those without a time stay where they are.
  private static func ordered(_ entries: [ExportedEntry]) -> [ExportedEntry] {
    let times = entries.compactMap(\.time)
    guard times.count == entries.count, let first = times.first, let last = times.last else {
      return entries
    }
    // Reversing keeps entries with equal timestamps in their written order.
    let forward = first > last ? entries.reversed() : entries
    return forward.enumerated().sorted {
      ($0.element.time ?? 0, $0.offset) < ($1.element.time ?? 0, $1.offset)
    }.map(\.element)
  }

  private static func write(_ entry: ExportedEntry, to output: RewrittenLines) {
    entry.text.withUnsafeBytes { bytes in
      let text = ByteText(bytes)
      var at = 0
      repeat {
        let end = text.lineEnd(from: at)
        if let container = entry.container { ComposePrefix.write(container, to: output.bytes) }
        if !entry.isTimed, let time = entry.time, EngineStamp.parse(text, at: at) == nil {
          EngineStamp.write(time, to: output.bytes)
          output.bytes.append(UInt8(ascii: " "))
        }
        output.add(text[at..<end], from: entry.line)
        at = end + 1
      } while at < text.count
    }
  }
}

extension ByteText {
  /// The first offset at or after `start` that is neither a blank nor a line's end.
  fileprivate func afterSpace(from start: Int) -> Int {
    var at = start
    while [0x20, 0x09, 0x0A, 0x0D].contains(byte(at)), at < count { at += 1 }
    return at
  }
}
