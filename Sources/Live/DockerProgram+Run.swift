#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#else
import Darwin
#endif

extension DockerProgram {
  /// What a call of the program gave.
  package struct Result: Sendable {
    /// Nil where it could not be started, took too long or printed more than the limit.
    package var status: Int32?
    package var output: [UInt8]

    /// The last line that it printed.
    package var lastLine: String { DockerProgram.words(output, "docker") }
  }

  /// Runs the program with any arguments, which unlike `ask` may change containers.
  ///
  /// The environment is passed whole, since compose reads variables from it.
  package func run(
    _ arguments: [String], environment: [String: String], seconds: Double, limit: Int = 16 << 20
  ) -> Result {
    var result = Result(status: nil, output: [])
    let variables = environment.map { "\($0.key)=\($0.value)" }
    guard let child = ChildStream([name] + arguments, environment: variables) else { return result }
    let deadline = ContinuousClock.now + .seconds(seconds)
    var chunk = [UInt8](repeating: 0, count: 1 << 16)
    while ContinuousClock.now < deadline, result.output.count <= limit {
      switch chunk.withUnsafeMutableBytes({ child.read(into: $0) }) {
      case .bytes(let count): result.output += chunk[..<count]
      case .nothing:
        var waited = pollfd(fd: child.descriptor, events: Int16(POLLIN), revents: 0)
        _ = poll(&waited, 1, 50)
      case .end:
        child.wait()
        result.status = child.status
        return result
      }
    }
    return result
  }

  /// Waits without using the processor.
  package static func pause(seconds: Double) { _ = poll(nil, 0, Int32(seconds * 1000)) }
}
