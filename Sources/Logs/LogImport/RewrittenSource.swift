import LogStream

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

/// A source that passes each line through a rewriter.
final class RewrittenSource: ByteSource, RewrittenText {
  private let base: any ByteSource
  private var rewriter: any LineRewriter
  private var framer = LineFramer(lineLimit: 2 * LineFramer.lineLimit)
  private let output = RewrittenLines()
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
    var failure: LogStreamError?
    framer.buffer.fill(minimum: Self.chunk) { free in
      do throws(LogStreamError) {
        length = try base.read(
          into: UnsafeMutableRawBufferPointer(rebasing: free.prefix(Self.chunk)))
      } catch {
        failure = error
      }
      return length
    }
    self.failure = failure
    isAtEnd = length == 0
    taken += length
    while let line = framer.next(atEnd: isAtEnd) {
      rewriter.take(line.text.withoutReturn, line.number, to: output)
    }
    if isAtEnd { rewriter.finish(to: output) }
  }
}
