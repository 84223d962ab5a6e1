package import LogStream
import Platform

/// A container's log of any size, taken from `docker logs` only as fast as it is read.
package final class WholeLog: ByteSource {
  private let child: ChildProcess?
  private let program: String
  private var filter = LogLineFilter()
  private var framer = LineFramer(lineLimit: 2 * LineFramer.lineLimit)
  /// The container's lines that have arrived, and how many of their bytes were read.
  private let lines = ByteStore(capacity: 1 << 16)
  private var position = 0
  private var isAtEnd = false

  /// How long the engine may deliver nothing.
  private static let timeout = Duration.seconds(60)

  package init(of id: String, _ program: DockerProgram) {
    child = program.start(.logs(id, since: nil, tail: nil, isFollowed: false))
    self.program = program.name
  }

  deinit { child?.end() }

  package func read(into buffer: UnsafeMutableRawBufferPointer) throws(LogStreamError) -> Int {
    guard let child else { throw failure("the program `\(program)` cannot be run") }
    let deadline = ContinuousClock.now + Self.timeout
    while position == lines.count, !isAtEnd {
      guard .now < deadline else { throw failure("the engine has stopped delivering it") }
      receive(from: child, using: buffer)
    }
    let text = lines.text.dropping(position)[0..<buffer.count]
    if text.isEmpty, filter.isDamaged || child.status != 0 {
      throw failure(filter.message ?? "`\(program) logs` has failed")
    }
    text.withBytes { buffer.copyMemory(from: $0) }
    position += text.count
    return text.count
  }

  private func receive(from child: ChildProcess, using buffer: UnsafeMutableRawBufferPointer) {
    lines.removeAll()
    position = 0
    framer.compact()
    switch child.read(into: buffer) {
    case .bytes(let count):
      framer.buffer.append(ByteText(UnsafeRawBufferPointer(rebasing: buffer[..<count])))
    case .nothing: ChildProcess.awaitOutput(of: [child])
    case .end:
      child.wait(timeout: Self.timeout)
      isAtEnd = true
    }
    while let line = framer.next(atEnd: isAtEnd) {
      guard line.text.withBytes({ filter.admits($0) }) else { continue }
      lines.append(line.text)
      lines.append(UInt8(ascii: "\n"))
    }
  }

  private func failure(_ reason: String) -> LogStreamError {
    .unreadable(path: program, reason: reason)
  }
}
