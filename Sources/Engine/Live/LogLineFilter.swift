/// Separates a container's lines from the messages of the `docker logs` program that prints them.
///
/// Both share standard error. The engine puts a timestamp before each line of a container.
struct LogLineFilter {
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

  /// Whether a line, without its line feed, is the container's.
  mutating func admits(_ line: UnsafeRawBufferPointer) -> Bool {
    // The punctuation of `2026-01-02T03:04:05`.
    if line.count >= 20, line[4] == 0x2d, line[7] == 0x2d, line[10] == 0x54, line[13] == 0x3a {
      hasTimestamps = true
      return true
    }
    let isKnown = Self.messageStarts.contains { line.starts(with: $0.utf8) }
    guard hasTimestamps || isKnown || message != nil else { return true }
    if line.count > 1, !line.starts(with: "WARN".utf8) {
      message = String(decoding: line.prefix(300).prefix { $0 != 0x0d }, as: UTF8.self)
    }
    return false
  }
}
