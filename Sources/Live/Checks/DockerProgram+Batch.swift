#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#else
import Darwin
#endif

/// A command of which only the first bytes are wanted.
struct BatchRequest {
  var question: DockerInvocation
  var maxBytes: Int

  var readsSockets: Bool {
    if case .exec(_, .sockets) = question { true } else { false }
  }
}

/// What a command of a batch printed.
struct BatchResponse {
  var output: [UInt8] = []
  /// Whether the command ended by itself, with any status.
  var isComplete = false
  /// Its error message; empty where it succeeded.
  var failure = ""

  /// Whether `docker cp` or `podman cp` failed because the path does not exist.
  var saysMissing: Bool {
    ["Could not find the file", "No such container:path", "could not be found on container"]
      .contains { failure.contains($0) }
  }
}

extension DockerProgram {
  private static let maxRunning = 8

  /// Runs commands side by side, in order.
  ///
  /// Those not finished at the deadline are killed and left out.
  func ask(
    _ requests: [BatchRequest], until deadline: ContinuousClock.Instant
  ) -> [DockerInvocation: BatchResponse] {
    var waiting = requests[...]
    var running: [(request: BatchRequest, child: ChildStream, output: [UInt8])] = []
    var responses: [DockerInvocation: BatchResponse] = [:]
    var chunk = [UInt8](repeating: 0, count: 1 << 16)
    while ContinuousClock.now < deadline, !(waiting.isEmpty && running.isEmpty) {
      while running.count < Self.maxRunning, let request = waiting.popFirst() {
        if let child = start(request.question) { running.append((request, child, [])) }
      }
      var descriptors = running.map {
        pollfd(fd: $0.child.descriptor, events: Int16(POLLIN), revents: 0)
      }
      _ = poll(&descriptors, nfds_t(descriptors.count), 10)
      for index in running.indices.reversed() {
        let (request, child) = (running[index].request, running[index].child)
        switch chunk.withUnsafeMutableBytes({ child.read(into: $0) }) {
        case .nothing: continue
        case .bytes(let count):
          running[index].output += chunk[..<count]
          guard running[index].output.count > request.maxBytes else { continue }
          responses[request.question] = BatchResponse(output: running[index].output)
        case .end:
          child.wait()
          let output = running[index].output
          responses[request.question] = BatchResponse(
            output: output, isComplete: true,
            failure: child.status == 0 ? "" : Self.words(child.errors, name))
        }
        running.remove(at: index)
      }
    }
    return responses
  }
}
