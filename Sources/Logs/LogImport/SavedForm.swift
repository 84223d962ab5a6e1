package import LogStream

/// The changes made to a log when it was saved: quoted, numbered, wrapped, copied or exported.
///
/// They are detected from the first 64 KiB; `lines(of:)` undoes them.
package struct SavedForm: Sendable, Equatable {
  /// One change that can be undone.
  enum Change: Sendable, Equatable {
    case characters(PlainCharacters)
    case colours
    case fences
    case prefix(LinePrefix)
    case wrapping(HardWrap)
    case export
    case streamColumn
    case newestFirst
    case response(ErrorResponse)
    /// Messages in another language than English.
    case language
    case carriageReturns
    /// Lines in UTF-16.
    case wideLines
    case powerShell
    /// The logs of a paste; `container` names those that no command names.
    case paste(PasteStyle, container: String, keepsEveryLine: Bool)
  }

  private(set) var changes: [Change]

  private static let maxChanges = 6
  /// The number of lines sampled for detection.
  private static let maxLines = 200
  /// Larger logs keep their typography: they were not copied through a word processor.
  private static let maxCopyBytes = 4 << 20

  /// Detects the changes; nil for an unchanged log, which most are.
  ///
  /// - Parameters:
  ///   - head: The first 64 KiB, or all there is.
  ///   - size: The bytes of the file, as far as known.
  package init?(head: [UInt8], size: Int) {
    guard !head.isEmpty else { return nil }
    var format = Self.format(of: head)
    guard format.binary == nil, format.refusal == nil else { return nil }
    var head = head
    var changes: [Change] = []
    while format.wrapper == nil, changes.count < Self.maxChanges,
      let change = Self.lastChange(head, format, changes)
    {
      changes.append(change)
      let source = Self.source(MemorySource(head), change)
      // An entry that is cut off here is whole in the file.
      head = source.readableBytes(limit: FormatSniffer.window).bytes
      format = Self.format(of: head)
    }
    while changes.last == .colours { changes.removeLast() }
    if head.withUnsafeBytes({ TranslatedLines.isNeeded(for: ByteText($0)) }) {
      changes.append(.language)
    } else if size > Self.maxCopyBytes {
      changes.removeAll {
        if case .characters(let changed) = $0 { changed.isSlight } else { false }
      }
    }
    guard !changes.isEmpty else { return nil }
    self.changes = changes
  }

  /// What a shell did to a text of any kind; nil for unchanged UTF-8 with line feeds.
  ///
  /// PowerShell writes UTF-16 or a byte order mark. In such a text its header may follow the head.
  package init?(encodingOf head: [UInt8], wasUTF16: Bool = false) {
    changes = head.withByteText { text -> [Change] in
      if WideLines.isNeeded(for: text) { return [.wideLines, .powerShell] }
      if CarriageReturnSource.isNeeded(for: text) { return [.carriageReturns] }
      let mayFollow =
        (wasUTF16 || text.byteOrderMarkLength > 0) && text.count >= FormatSniffer.window
        && text.contains("\r\n")
      return mayFollow || PowerShellLines.isNeeded(for: text) ? [.powerShell] : []
    }
    guard !changes.isEmpty, Self.format(of: head).binary == nil else { return nil }
  }

  /// The form that gives all logs of a paste as one, with compose's prefixes.
  ///
  /// With `keepsEveryLine`, its other lines stay too, under the names of ``LineSource``.
  package init(logsOf style: PasteStyle, container: String, keepsEveryLine: Bool = false) {
    changes = [.paste(style, container: container, keepsEveryLine: keepsEveryLine)]
  }

  private static func format(of head: [UInt8]) -> SniffedFormat {
    head.withUnsafeBytes { FormatSniffer.sniff(ByteText($0)) }
  }

  /// Whether a log server exported it, whatever the file is called.
  package var isExport: Bool { changes.contains(.export) }
  package var isTranslated: Bool { changes.contains(.language) }

  package mutating func keepLanguage() { changes.removeAll { $0 == .language } }

  /// Wraps a source so that it yields the original lines.
  package func lines(of source: any ByteSource) -> any ByteSource {
    changes.reduce(source) { Self.source($0, $1) }
  }

  private static func source(_ source: any ByteSource, _ change: Change) -> any ByteSource {
    switch change {
    case .characters(let characters): RewrittenSource(source, characters)
    case .colours: RewrittenSource(source, UncolouredLines())
    case .fences: RewrittenSource(source, FencedLines())
    case .prefix(let prefix): RewrittenSource(source, UnprefixedLines(prefix: prefix))
    case .wrapping(let wrapping): RewrittenSource(source, UnwrappedLines(wrapping))
    case .export: ExportSource(source)
    case .streamColumn: RewrittenSource(source, StreamColumn())
    case .newestFirst: RewrittenSource(source, ReversedLines())
    case .response(let response): RewrittenSource(source, response)
    case .language: RewrittenSource(source, TranslatedLines())
    case .carriageReturns: CarriageReturnSource(source)
    case .wideLines: RewrittenSource(source, WideLines())
    case .powerShell: RewrittenSource(source, PowerShellLines())
    case .paste(let style, let container, let keepsEveryLine):
      RewrittenSource(
        source, PasteLogLines(style, container: container, keepsEveryLine: keepsEveryLine))
    }
  }

  /// Detects the outermost change that is not yet undone.
  private static func lastChange(
    _ head: [UInt8], _ format: SniffedFormat, _ undone: [Change]
  ) -> Change? {
    guard !undone.contains(.export),
      !undone.contains(where: { if case .wrapping = $0 { true } else { false } })
    else { return nil }
    return head.withByteText { text -> Change? in
      let lines = lines(text)
      let isCopied = undone.contains { if case .characters = $0 { true } else { false } }
      if !isCopied, let characters = PlainCharacters(of: text) { return .characters(characters) }
      if !undone.contains(.fences), lines.contains(where: { FencedLines.isFence($0) }) {
        return .fences
      }
      if ExportSource.isExport(text) { return .export }
      if let response = ErrorResponse(text) { return .response(response) }
      if format.hasComposePrefix {
        return format.prefixBlanks > 1 ? HardWrap(of: lines).map { .wrapping($0) } : nil
      }
      if !undone.contains(.colours), lines.count(where: { $0.byte(0) == 0x1B }) * 2 > lines.count {
        return .colours
      }
      if StreamColumn.isNeeded(for: lines) { return .streamColumn }
      if let prefix = LinePrefix.find(in: lines) { return .prefix(prefix) }
      if ReversedLines.isNeeded(for: lines) { return .newestFirst }
      return HardWrap(of: lines).map { .wrapping($0) }
    }
  }

  /// The first whole lines that are not blank.
  private static func lines(_ text: ByteText) -> [ByteText] {
    var lines: [ByteText] = []
    var at = text.byteOrderMarkLength
    while at < text.count, lines.count < maxLines {
      let newline = text.firstIndex(of: UInt8(ascii: "\n"), from: at)
      // A line that the window truncates is dropped.
      if newline == nil, text.count >= FormatSniffer.window, !lines.isEmpty { break }
      let end = newline ?? text.count
      let line = text[at..<end].withoutReturn
      if !line.isBlank { lines.append(line) }
      at = end + 1
    }
    return lines
  }
}
