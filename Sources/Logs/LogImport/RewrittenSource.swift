package import LogStream

/// Transforms the lines of a file one at a time.
protocol LineRewriter {
  /// Takes the next line of the file, without its newline, and its 1-based number.
  mutating func take(_ line: ByteText, _ number: Int, to output: RewrittenLines)
  /// Flushes buffered lines at the end of the file.
  mutating func finish(to output: RewrittenLines)
}

extension LineRewriter {
  mutating func finish(to output: RewrittenLines) {}
}

/// The output buffer of a rewriter, with the original line numbers.
final class RewrittenLines {
  let bytes = ByteStore(capacity: 1 << 16)
  private(set) var numbers = LineNumbers()
  /// How many of the bytes were read.
  private var position = 0
  fileprivate var remarks: [ShellRemark] = []
  private var roomForRemarks = 4 << 20

  var isDrained: Bool { position == bytes.count }

  /// Ends the line whose bytes were appended last; it came from a 1-based line of the file.
  func endLine(from number: Int) {
    bytes.append(UInt8(ascii: "\n"))
    numbers.append(number)
  }

  /// Adds a whole line.
  func add(_ line: ByteText, from number: Int) {
    bytes.append(line)
    endLine(from: number)
  }

  /// Keeps a text that is no part of the log for a reader of the file.
  func setAside(_ remark: ShellRemark) {
    roomForRemarks -= remark.text.count
    if roomForRemarks >= 0 { remarks.append(remark) }
  }

  /// Copies the next bytes, and returns their number.
  func read(into buffer: UnsafeMutableRawBufferPointer) -> Int {
    let text = bytes.text.dropping(position)[0..<buffer.count]
    text.withBytes { buffer.copyMemory(from: $0) }
    position += text.count
    return text.count
  }

  /// Drops the bytes; the line numbers stay.
  func removeAll() {
    bytes.removeAll()
    position = 0
  }
}

/// What a shell has added to a line of a saved log.
package struct ShellRemark {
  package let line: Int
  package let text: [UInt8]
}

extension ByteSource {
  /// Removes and returns the remarks among the lines that were read so far.
  package func takeRemarks() -> [ShellRemark] {
    guard let source = rewritten as? RewrittenSource else { return [] }
    return exchange(&source.output.remarks, with: []) + source.base.takeRemarks()
  }
}

/// A source that passes each line through a rewriter.
final class RewrittenSource: ByteSource, RewrittenText {
  fileprivate let base: any ByteSource
  private var rewriter: any LineRewriter
  private var framer = LineFramer(lineLimit: 2 * LineFramer.lineLimit)
  fileprivate let output = RewrittenLines()
  private var isAtEnd = false
  private var taken = 0
  /// The error of the base source; thrown after the preceding lines are read.
  private var failure: LogStreamError?

  private static let chunk = 1 << 16

  init(_ base: any ByteSource, _ rewriter: any LineRewriter) {
    self.base = base
    self.rewriter = rewriter
  }

  func read(into buffer: UnsafeMutableRawBufferPointer) throws(LogStreamError) -> Int {
    while output.isDrained {
      if let failure { throw failure }
      guard !isAtEnd else { return 0 }
      output.removeAll()
      rewriteNext()
    }
    return output.read(into: buffer)
  }

  var rewritten: (any RewrittenText)? { self }
  var fileBytes: Int? { base.fileBytes ?? taken }

  func fileLine(of line: Int) -> Int {
    let line = output.numbers.original(of: line)
    return base.rewritten?.fileLine(of: line) ?? line
  }

  private func rewriteNext() {
    framer.compact()
    var length = 0
    do {
      length = try framer.buffer.append(from: base, limit: Self.chunk)
    } catch {
      failure = error
    }
    isAtEnd = length == 0
    taken += length
    while let line = framer.next(atEnd: isAtEnd) {
      rewriter.take(line.text.withoutReturn, line.number, to: output)
    }
    if isAtEnd { rewriter.finish(to: output) }
  }
}
