#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#else
import Darwin
#endif

extension DockerProgram {
  /// Runs the program without a time limit, with a file as input, and passes its output on.
  ///
  /// The environment is passed whole, since compose reads variables from it.
  package func transfer(
    _ arguments: [String], environment: [String: String], input: String?, joinsErrors: Bool,
    take: (ArraySlice<UInt8>) throws -> Void
  ) throws {
    let source = input.map { open($0, O_RDONLY | O_CLOEXEC) }
    if let input, source == -1 { throw Failure(reason: "\(input) cannot be read") }
    defer { if let source { close(source) } }
    let variables = environment.map { "\($0.key)=\($0.value)" }
    guard
      let child = ChildStream(
        [name] + arguments, input: source, environment: variables, joinsErrors: joinsErrors)
    else { throw Failure(reason: "the program `\(name)` cannot be run") }
    var chunk = [UInt8](repeating: 0, count: 1 << 16)
    while true {
      switch chunk.withUnsafeMutableBytes({ child.read(into: $0) }) {
      case .bytes(let count): try take(chunk[..<count])
      case .nothing:
        var waited = pollfd(fd: child.descriptor, events: Int16(POLLIN), revents: 0)
        _ = poll(&waited, 1, 50)
      case .end:
        child.wait()
        guard child.status == 0 else { throw Failure(reason: Self.words(child.errors, name)) }
        return
      }
    }
  }
}
