package import LogStream

/// Splits a live stream: the output of `docker compose up`, a paste, or a plain log.
///
/// Container lines are returned for a ``LogReader``; compose's errors are kept in `messages`.
package struct PasteStream {
  /// The newest messages of compose and the engine, one a line.
  package private(set) var messages: [UInt8] = []
  /// Whether a line had compose's prefix.
  package private(set) var hasPrefixes = false

  private var framer = LineFramer()
  /// Nil until the first line is whole.
  private var splitter: PasteSplitter?
  /// Whether the stream is binary or wrapped by a log shipper, and so passes unchanged.
  private var isOpaque = false
  private let output = ByteStore()

  private static let maxMessageBytes = 64 << 10

  package init() {}

  /// Takes the next bytes, and returns the whole lines among them that belong to logs.
  package mutating func pass(_ bytes: ByteText) -> [UInt8] {
    guard !isOpaque else { return bytes.array }
    framer.compact()
    framer.buffer.append(bytes)
    return drain(atEnd: false)
  }

  /// Ends the stream, and returns its last line if that has no line feed.
  package mutating func finish() -> [UInt8] { isOpaque ? [] : drain(atEnd: true) }

  private mutating func drain(atEnd: Bool) -> [UInt8] {
    guard var splitter = splitter ?? start(atEnd: atEnd) else {
      return isOpaque ? framer.unread.array : []
    }
    output.removeAll()
    while let line = framer.next(atEnd: atEnd) {
      let (role, text) = splitter.take(line.text)
      if role == .message { note(text) }
      guard role == .log || role == .prefixed else { continue }
      let container = role == .log ? splitter.section.container : nil
      if let container { ComposePrefix.write(container, to: output) }
      hasPrefixes = hasPrefixes || role == .prefixed || container != nil
      output.append(text)
      output.append(UInt8(ascii: "\n"))
    }
    self.splitter = splitter
    return output.text.array
  }

  /// Keeps a line that compose itself wrote.
  package mutating func note(_ line: ByteText) {
    line.withBytes { messages.append(contentsOf: $0) }
    messages.append(UInt8(ascii: "\n"))
    guard messages.count > Self.maxMessageBytes else { return }
    messages.removeFirst(messages.count - Self.maxMessageBytes / 2)
  }

  /// Chooses the style by what has arrived when the first line is whole.
  private mutating func start(atEnd: Bool) -> PasteSplitter? {
    let head = framer.unread
    guard atEnd || head.count >= FormatSniffer.window || head.contains("\n") else { return nil }
    if let style = PasteStyle(head: head.array) { return PasteSplitter(style) }
    let format = FormatSniffer.sniff(head[0..<FormatSniffer.window])
    isOpaque = format.binary != nil || format.wrapper != nil || format.refusal != nil
    return isOpaque ? nil : PasteSplitter(PasteStyle(.plain))
  }
}
