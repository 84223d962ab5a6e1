package import LogStream
import Platform

/// A container's log of any size, taken from `docker logs` only as fast as it is read.
package final class WholeLog: ByteSource {
  private let command: LogCommand?
  private let program: String
  private var unread = ByteText(UnsafeRawBufferPointer(start: nil, count: 0))

  /// How long the engine may deliver nothing.
  private static let timeout = Duration.seconds(60)

  package init(of id: String, _ program: DockerProgram) {
    command = LogCommand(.logs(id, since: nil, tail: nil, isFollowed: false), program)
    self.program = program.name
  }

  package func read(into buffer: UnsafeMutableRawBufferPointer) throws(LogStreamError) -> Int {
    guard let command else { throw failure("the program `\(program)` cannot be run") }
    let deadline = ContinuousClock.now + Self.timeout
    while unread.isEmpty, !command.hasEnded {
      guard .now < deadline else { throw failure("the engine has stopped delivering it") }
      unread = command.read()
    }
    let text = unread[0..<buffer.count]
    if text.isEmpty, command.isDamaged || command.child.status != 0 {
      throw failure(command.message ?? "`\(program) logs` has failed")
    }
    text.withBytes { buffer.copyMemory(from: $0) }
    unread = unread.dropping(text.count)
    return text.count
  }

  private func failure(_ reason: String) -> LogStreamError {
    LogStreamError(reason)
  }
}
