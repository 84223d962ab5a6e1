import Platform

extension DockerProgram {
  /// Runs the program without a time limit, with a file as input, and passes its output on.
  ///
  /// The environment is passed whole, since compose reads variables from it.
  package func transfer(
    _ arguments: [String], environment: [String: String], input: String?, joinsErrors: Bool,
    take: (ArraySlice<UInt8>) throws -> Void
  ) throws {
    let source = input.flatMap { try? FileDescriptor(reading: $0) }
    if let input, source == nil { throw Failure(reason: "\(input) cannot be read") }
    guard
      let child = try? ChildProcess(
        [name] + arguments, environment: environment, input: source.map { .file($0) } ?? .nothing,
        errors: joinsErrors ? .joined : .kept)
    else { throw Failure(reason: "the program `\(name)` cannot be run") }
    var chunk = [UInt8](repeating: 0, count: 1 << 16)
    while true {
      switch chunk.withUnsafeMutableBytes({ child.read(into: $0) }) {
      case .bytes(let count): try take(chunk[..<count])
      case .nothing: ChildProcess.awaitOutput(of: [child])
      case .end:
        // A program such as tar closes its output before it exits, on a busy machine long before.
        child.wait(timeout: .seconds(600))
        guard child.status == 0 else {
          throw Failure(reason: Self.errorMessage(child.errors, name))
        }
        return
      }
    }
  }
}
