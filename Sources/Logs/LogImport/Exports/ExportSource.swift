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
      throw LogStreamError(
        "an export of more than \(Self.maxBytes >> 20) MiB: export a shorter time")
    }
    let output = RewrittenLines()
    let found = bytes.withUnsafeBytes { Self.entries(ByteText($0)) }
    failure = damage
    if damage == nil, found?.isCut == true {
      failure = LogStreamError("the export is cut off within an entry")
    }
    for entry in Self.ordered(found?.entries ?? []) { Self.write(entry, to: output) }
    return output
  }

  /// Whether a text, or the first part of one, is an export.
  static func isExport(_ head: ByteText) -> Bool {
    let start = startOfContent(head)
    if head.byte(start) == UInt8(ascii: "{"), isRecord(head, at: start) { return false }
    guard let found = entries(head, maxEntries: 3), !found.entries.isEmpty else { return false }
    // A list without timestamps or log-like lines may be any data: `[{"name":"a","size":1}]`.
    return found.entries.contains { entry in
      entry.time != nil && !entry.text.isEmpty
        || entry.text.withUnsafeBytes { LogStart.matches(ByteText($0)) }
    }
  }

  /// The offset after the warnings that the exporting tool has printed first.
  private static func startOfContent(_ text: ByteText) -> Int {
    var start = JSONObjectScanner.skipSpace(text, text.byteOrderMarkLength)
    while text.hasPrefix("WARNING: ", at: start) {
      start = JSONObjectScanner.skipSpace(text, text.lineEnd(from: start))
    }
    return start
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
    let open = startOfContent(text)
    let first = text.byte(open)
    let second = text.byte(JSONObjectScanner.skipSpace(text, open + 1))
    if first == UInt8(ascii: "{")
      || first == UInt8(ascii: "[") && "{[".utf8.contains(second)
    {
      let export = JSONExport(text.dropping(start), from: open - start, maxEntries: maxEntries)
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
    return forward.sorted { $0.time ?? 0 < $1.time ?? 0 }
  }

  private static func write(_ entry: ExportedEntry, to output: RewrittenLines) {
    entry.text.withByteText { text in
      var at = 0
      repeat {
        let end = text.lineEnd(from: at)
        if let container = entry.container { ComposePrefix.write(container, to: output.bytes) }
        if !entry.isTimed {
          EngineStamp.write(entry.time, before: text.dropping(at), to: output.bytes)
        }
        output.add(text[at..<end], from: entry.line)
        at = end + 1
      } while at < text.count
    }
  }
}
