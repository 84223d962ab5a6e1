import Platform

/// A command of which only the first bytes are wanted.
struct BatchRequest {
  var invocation: DockerInvocation
  var maxBytes: Int
  /// Whether what it has printed by the deadline is of use.
  var keepsStart: Bool = false

  var readsSockets: Bool {
    if case .exec(_, .sockets) = invocation { true } else { false }
  }
}

/// What a command of a batch printed.
struct BatchResponse {
  var output: [UInt8] = []
  /// Whether the command ended by itself, with any status.
  var isComplete = false
  /// Its error message; empty where it succeeded.
  var failure = ""

  /// Whether `docker cp` or `podman cp` reported a missing path: `Error: No such container:path`.
  var isPathMissing: Bool {
    ["Could not find the file", "No such container:path", "could not be found on container"]
      .contains { failure.contains($0) }
  }
}

extension [DockerInvocation: BatchResponse] {
  /// What a command printed; nil unless it ended by itself.
  func text(of invocation: DockerInvocation) -> String? {
    guard let response = self[invocation], response.isComplete else { return nil }
    return String(decoding: response.output, as: UTF8.self)
  }
}

extension DockerProgram {
  private static let maxRunning = 8

  /// Whether each container has its path; only the start of a large folder is read.
  package func exist(_ paths: [(container: String, path: String)], seconds: Double) -> [Bool] {
    let copies: [DockerInvocation] = paths.map { .archive($0.container, path: $0.path) }
    let responses = query(
      copies.map { BatchRequest(invocation: $0, maxBytes: 4096) }, until: .now + .seconds(seconds))
    return copies.map { ArchiveHead(responses[$0]?.output ?? []) != nil }
  }

  /// Runs commands concurrently, started in order.
  ///
  /// Those not finished at the deadline are killed and left out.
  func query(
    _ requests: [BatchRequest], until deadline: ContinuousClock.Instant
  ) -> [DockerInvocation: BatchResponse] {
    let valid = requests.filter { $0.invocation.arguments != nil }
    let jobs = valid.map { request in
      ProcessBatch.Job(
        [name] + (request.invocation.arguments ?? []),
        errors: request.invocation.includesStandardError ? .joined : .kept,
        maxOutputBytes: request.maxBytes)
    }
    let batch = ProcessBatch(environment: environment, maxPerGroup: Self.maxRunning)
    var responses: [DockerInvocation: BatchResponse] = [:]
    for (request, result) in zip(valid, batch.run(jobs, until: deadline)) {
      switch result.end {
      case .notStarted: continue
      case .timedOut where !request.keepsStart: continue
      case .timedOut, .tooLong: responses[request.invocation] = BatchResponse(output: result.output)
      case .exited(let status):
        responses[request.invocation] = BatchResponse(
          output: result.output, isComplete: true,
          failure: status == 0 ? "" : Self.errorMessage(result.errors, name))
      }
    }
    return responses
  }
}
