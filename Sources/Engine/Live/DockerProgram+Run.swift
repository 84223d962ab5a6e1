import Platform

extension DockerProgram {
  /// The exit status and output of a run.
  package struct Result: Sendable {
    /// Nil where it could not be started, took too long or printed more than the limit.
    package var status: Int32?
    package var output: [UInt8]

    /// The last line that it printed.
    package var lastLine: String { DockerProgram.errorMessage(output, "docker") }
  }

  /// The bytes of a small file in a container, which need not run; nil for a folder or an empty file.
  package func file(_ path: String, in container: String) -> [UInt8]? {
    let archive = DockerInvocation.archive(container, path: path).arguments.flatMap {
      try? output(of: $0, seconds: 10, limit: 256 << 10)
    }
    return ArchiveHead(archive ?? []).flatMap { $0.content.isEmpty ? nil : Array($0.content) }
  }

  /// Runs the program with any arguments, which unlike a `DockerInvocation` may change containers.
  ///
  /// The environment is passed whole, since compose reads variables from it. Arguments that begin
  /// with `podman-compose` run that program, since Podman before 4.7 has no verb for it.
  package func run(
    _ arguments: [String], environment: [String: String], seconds: Double, limit: Int = 16 << 20,
    joinsErrors: Bool = true
  ) -> Result {
    let job = ProcessBatch.Job(
      (arguments.first == "podman-compose" ? [] : [name]) + arguments,
      errors: joinsErrors ? .joined : .discarded, timeout: seconds,
      maxOutputBytes: limit)
    let result = ProcessBatch(environment: environment).run(job)
    return Result(status: result.status, output: result.output)
  }
}
