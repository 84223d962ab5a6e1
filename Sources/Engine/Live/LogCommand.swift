import LogStream
import Platform

/// A running `docker logs`: it gives a container's whole lines, without the program's own messages.
///
/// Both share standard error. The engine puts a timestamp before each line of a container.
final class LogCommand {
  let child: ChildProcess
  private var framer: LineFramer
  private let lines = ByteStore()
  /// The last line without a timestamp, which tells why the program failed.
  private(set) var lastUnstamped: [UInt8] = []
  /// The last message of the program that is not a warning.
  private(set) var message: String?
  private var hasTimestamps = false

  /// The prefixes of the program's messages: `WARNING: Error parsing config file`.
  ///
  /// Only these count before the first timestamp, so that a log without timestamps is not lost.
  private static let messageStarts = [
    "WARNING: ", "WARN[", "Error response from daemon", "error from daemon in stream",
    "Error grabbing logs", "error during connect", "Cannot connect to the Docker daemon",
    "failed to connect to the docker API", "unexpected EOF", "Emulate Docker CLI using podman",
  ]

  /// Whether the engine stopped at a damaged record: `Error grabbing logs: invalid character`.
  ///
  /// With a TTY this message comes on standard output, and the program exits with 0.
  var isDamaged: Bool { message?.contains("Error grabbing logs") == true }

  var hasEnded: Bool { child.status != nil }

  /// Nil if the program cannot be started.
  init?(
    _ invocation: DockerInvocation, _ program: DockerProgram,
    lineLimit: Int = 2 * LineFramer.lineLimit
  ) {
    guard let child = program.start(invocation) else { return nil }
    (self.child, framer) = (child, LineFramer(lineLimit: lineLimit))
  }

  /// Waits briefly for one chunk, and returns its wanted lines; they are valid until the next call.
  func read(where isWanted: (UnsafeRawBufferPointer) -> Bool = { _ in true }) -> ByteText {
    lines.removeAll()
    framer.compact()
    framer.buffer.fill(minimum: 1 << 17) { free in
      switch child.read(into: UnsafeMutableRawBufferPointer(rebasing: free.prefix(1 << 17))) {
      case .bytes(let count): return count
      case .nothing: ChildProcess.awaitOutput(of: [child])
      case .end: child.wait(timeout: .seconds(5))
      }
      return 0
    }
    while let line = framer.next(atEnd: hasEnded) {
      guard line.text.withBytes({ admits($0) && isWanted($0) }) else { continue }
      lines.append(line.text)
      lines.append(UInt8(ascii: "\n"))
    }
    return lines.text
  }

  /// Whether a line, without its line feed, is the container's.
  private func admits(_ line: UnsafeRawBufferPointer) -> Bool {
    // The punctuation of `2026-01-02T03:04:05`.
    if line.count >= 20, line[4] == 0x2d, line[7] == 0x2d, line[10] == 0x54, line[13] == 0x3a {
      hasTimestamps = true
      return true
    }
    if line.count > 1 { lastUnstamped = Array(line.prefix(2000)) }
    let isKnown = Self.messageStarts.contains { line.starts(with: $0.utf8) }
    guard hasTimestamps || isKnown || message != nil else { return true }
    if line.count > 1, !line.starts(with: "WARN".utf8) {
      message = String(decoding: line.prefix(300).prefix { $0 != 0x0d }, as: UTF8.self)
    }
    return false
  }
}
