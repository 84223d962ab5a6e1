package import LogStream
import Platform

/// The output of a program, such as a decompressor, read while it runs.
///
/// Its standard input is a file or another source.
package final class ProgramSource: ByteSource {
  private let program: String
  private let child: ChildProcess
  private let limit: Int
  private var total = 0
  private var feed: Feed?

  /// Starts `program` on a file.
  ///
  /// Reading fails after `limit` bytes, as a guard against compression bombs.
  package convenience init(
    program: String, arguments: [String], inputPath: String, limit: Int
  ) throws(LogStreamError) {
    let file = try readingSource(FileDescriptor(reading: inputPath))
    try self.init(program, arguments, input: .file(file), limit: limit)
  }

  /// Starts `program` on what `source` gives.
  package convenience init(
    program: String, arguments: [String], source: any ByteSource, limit: Int
  ) throws(LogStreamError) {
    let feed = Feed(source)
    try self.init(program, arguments, input: .stream(feed.next), limit: limit)
    self.feed = feed
  }

  private init(
    _ program: String, _ arguments: [String], input: ChildProcess.Input, limit: Int
  ) throws(LogStreamError) {
    self.program = program
    self.limit = limit
    do {
      child = try ChildProcess([program] + arguments, environment: ["LC_ALL": "C"], input: input)
    } catch {
      let reason = error.isMissing ? "the program \(program) is not installed" : error.reason
      throw LogStreamError(reason)
    }
  }

  package func read(into buffer: UnsafeMutableRawBufferPointer) throws(LogStreamError) -> Int {
    while true {
      switch child.read(into: buffer) {
      case .nothing: ChildProcess.awaitOutput(of: [child])
      case .bytes(let count):
        total += count
        guard total > limit else { return count }
        throw LogStreamError(exceeding: limit)
      case .end:
        child.wait(timeout: .seconds(60))
        if let failure = feed?.failure { throw failure }
        guard let status = child.status, status != 0 else { return 0 }
        throw LogStreamError("damaged or cut off (\(program) ended with status \(status))")
      }
    }
  }
}

/// Reads a source in chunks for a program's standard input.
private final class Feed {
  private let source: any ByteSource
  /// Why the source ended early; the program still unpacks what came before.
  private(set) var failure: LogStreamError?

  init(_ source: any ByteSource) { self.source = source }

  func next() -> [UInt8] {
    guard failure == nil else { return [] }
    let chunk = source.readableBytes(limit: 1 << 16)
    failure = chunk.failure
    return chunk.bytes
  }
}

extension LogStreamError {
  init(exceeding limit: Int) {
    self.init("unpacks to more than \(limit) bytes, too many for a log")
  }
}
