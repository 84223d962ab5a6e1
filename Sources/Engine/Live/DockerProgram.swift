import Platform

/// The engine's client program: the one in LOGTRIAGE_DOCKER, else `docker`, else `podman`.
package struct DockerProgram: Sendable {
  /// A failed invocation.
  package struct Failure: Error, Equatable, Sendable {
    package var reason: String
    /// Nil if the engine has answered.
    package var outage: EngineOutage?

    package init(reason: String, outage: EngineOutage? = nil) {
      self.reason = reason
      self.outage = outage
    }

    /// Whether the user has no permission to use the engine's socket.
    package var isDenied: Bool { outage?.kind == .denied }
  }

  package let name: String
  package var isPodman: Bool { Self.isPodman(name) }
  /// The variables that an invocation gets.
  let environment: [String: String]

  /// Variables that choose the engine, and what the program needs to reach it or find its settings.
  private static let inherited: Set<String> = [
    "PATH", "HOME", "USER", "LOGNAME", "TMPDIR", "SSH_AUTH_SOCK", "SSL_CERT_FILE", "SSL_CERT_DIR",
    "DBUS_SESSION_BUS_ADDRESS", "HTTP_PROXY", "HTTPS_PROXY", "ALL_PROXY", "NO_PROXY", "http_proxy",
    "https_proxy", "all_proxy", "no_proxy",
  ]
  private static let inheritedPrefixes = ["DOCKER_", "CONTAINER_", "CONTAINERS_", "XDG_"]

  package init(environment: [String: String]) {
    let installed = ["docker", "podman"].first { Self.isInstalled($0, environment) }
    name =
      environment["LOGTRIAGE_DOCKER"].flatMap { $0.isEmpty ? nil : $0 } ?? installed ?? "docker"
    self.environment = environment.filter { name, _ in
      Self.inherited.contains(name) || Self.inheritedPrefixes.contains(where: name.hasPrefix)
    }
  }

  /// Whether a program is on the PATH.
  package static func isInstalled(_ name: String, _ environment: [String: String]) -> Bool {
    let folders = environment["PATH"]?.split(separator: ":") ?? []
    return folders.contains { FileSystem.isExecutable("\($0)/\(name)") }
  }

  /// Starts an invocation whose output is streamed; nil where it cannot be started.
  func start(_ invocation: DockerInvocation) -> ChildProcess? {
    invocation.arguments.flatMap {
      try? ChildProcess(
        [name] + $0, environment: environment,
        errors: invocation.includesStandardError ? .joined : .kept)
    }
  }

  /// Runs an invocation and waits for the whole response.
  ///
  /// - Parameters:
  ///   - invocation: The command.
  ///   - seconds: The timeout, after which the program is killed.
  /// - Returns: What it printed on standard output, which may have 64 MB.
  /// - Throws: The reason for the failure, with the program's message if it has one.
  package func query(
    _ invocation: DockerInvocation, seconds: Double = 20
  ) throws(Failure) -> [UInt8] {
    guard let arguments = invocation.arguments else {
      throw Failure(reason: "this is not a valid container or project name")
    }
    return try output(
      of: arguments, seconds: seconds, limit: 64 << 20,
      joinsErrors: invocation.includesStandardError)
  }

  /// Runs the program with the environment of an invocation, and waits for its output.
  func output(
    of arguments: [String], seconds: Double, limit: Int, joinsErrors: Bool = false
  ) throws(Failure) -> [UInt8] {
    let job = ProcessBatch.Job(
      [name] + arguments, errors: joinsErrors ? .joined : .kept, timeout: seconds,
      maxOutputBytes: limit)
    let result = ProcessBatch(environment: environment).run(job)
    switch result.end {
    case .exited(0): return result.output
    case .exited: throw Self.failure(result.errors.isEmpty ? result.output : result.errors, name)
    case .timedOut: throw failure(.silent, "\(name) gave no answer within \(Int(seconds)) s")
    case .tooLong: throw Failure(reason: "the answer of \(name) is longer than \(limit) bytes")
    case .notStarted:
      var failure = failure(.noClient, "the program `\(name)` cannot be run")
      failure.reason += "; install it, or name another one (LOGTRIAGE_DOCKER=podman)"
      throw failure
    }
  }

  private func failure(_ kind: EngineOutage.Kind, _ reason: String) -> Failure {
    Failure(reason: reason, outage: EngineOutage(kind, reason, isPodman: isPodman))
  }

  /// The last line that a failed program printed, apart from closing lines without a reason.
  static func errorMessage(_ output: [UInt8], _ name: String) -> String {
    failure(output, name).reason
  }

  private static func failure(_ output: [UInt8], _ name: String) -> Failure {
    let text = String(decoding: output.suffix(2000), as: UTF8.self)
    let lines = text.split(separator: "\n").filter { !$0.contains(" --help'") }
    let line = lines.last { !$0.contains("failed to start containers") } ?? lines.last ?? ""
    guard !line.isEmpty else { return Failure(reason: "\(name) failed without a message") }
    let message = "\(name): \(line.prefix(300))"
    guard let outage = EngineOutage(reportedBy: message, isPodman: isPodman(name)) else {
      return Failure(reason: message)
    }
    let denial =
      "\(name): permission denied: you have no permission to use the engine's socket; "
      + "join the group docker and log in again, or use sudo"
    return Failure(
      reason: outage.kind == .denied ? denial : "\(message) (\(outage.advice).)", outage: outage)
  }

  private static func isPodman(_ name: String) -> Bool {
    name.split(separator: "/").last?.contains("podman") == true
  }
}
