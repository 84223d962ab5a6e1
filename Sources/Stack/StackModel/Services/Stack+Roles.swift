import BuiltInPatterns
import ComposeFile
package import Docker

/// What a service is there for, as far as it decides what its start repeats and its stop loses.
extension Stack {
  /// Words of a command that goes on until it is stopped.
  private static let serverWords: Set<String> = [
    "serve", "server", "runserver", "gunicorn", "uvicorn", "daemon", "worker", "sidekiq",
  ]
  /// Words in the name or the command of a service that does its work once.
  private static let jobWords: Set<String> = [
    "job", "migrate", "migration", "migrations", "seed", "init", "setup", "import", "restore",
  ]

  /// Parts of the names of jobs, such as `createbuckets`.
  private static let jobStems: [String] = BuiltInPatterns.words("service/job-stems")

  /// What speaks for a service doing its work once.
  package enum JobSign: Sendable {
    /// Others wait for its end, or its name or command is that of a job.
    case declared
    /// It has ended, and nothing marks it as a server.
    case ended
  }

  /// Nil unless a new start of a service may repeat work that is meant to be done once.
  ///
  /// Nothing in a compose file marks a job. So a program that has ended counts as one, unless it is
  /// set up like a server, or its restart policy lets the engine repeat it anyway.
  package func jobSign(of name: String) -> JobSign? {
    guard let service = service(named: name),
      let container = engine.inspections.values.first(where: { $0.service == name && !$0.isOneOff }
      ),
      container.state.started != nil, ["", "no"].contains(container.restartPolicy)
    else { return nil }
    if awaitedToEnd.contains(name) { return .declared }
    let isServer = service.product != nil || !service.ports.isEmpty || !clients(of: service).isEmpty
    if isServer { return nil }
    for text in [name, service.commandWords.joined(separator: " ")] {
      let words = text.lowercased().split { !$0.isLetter }.map(String.init)
      if words.contains(where: Self.serverWords.contains) { return nil }
      if words.contains(where: Self.jobWords.contains) || service.looksOneShot { return .declared }
    }
    // A job often borrows the image of a server, with its ports and its check, for another command.
    let runsImageOfServer = service.commandWords.isEmpty && !container.exposedPorts.isEmpty
    let hasServerKeys = ["expose", "healthcheck"].contains { service.node[$0] != nil }
    return container.state.isRunning || runsImageOfServer || hasServerKeys ? nil : .ended
  }

  package func mayBeJob(_ name: String) -> Bool { jobSign(of: name) != nil }

  /// Whether a container is set up to run until it is stopped, so that even status 0 is a fault.
  ///
  /// A job often borrows the image of a server, so the image counts only with its own command.
  package func isMeantToRun(_ container: ContainerInspection) -> Bool {
    guard !awaitedToEnd.contains(container.service) else { return false }
    if BackgroundStart(of: container) != nil { return true }
    guard let service = service(named: container.service), !service.looksOneShot else {
      return false
    }
    let isChecked = service.healthcheck.map { check in check.test != .disabled } ?? false
    let words = service.name.lowercased().split { character in !character.isLetter }
    let isNamedAsJob = words.contains { word in Self.jobWords.contains(String(word)) }
    let runsProduct =
      service.product != nil && service.build == nil && service.entrypoint == nil
      && service.commandWords.first?.hasPrefix("-") != false
    // Through a YAML anchor, a job gets the health check of the server that it prepares.
    return !service.ports.isEmpty || !clients(of: service).isEmpty
      || !isNamedAsJob && (isChecked || !service.exposed.isEmpty || runsProduct)
      || !isNamedAsJob && isExpectedToStay(service, container)
  }

  /// Whether its command is that of a worker or a server, or it is restarted or needed by others.
  ///
  /// Jobs are retried and depended on too, and are known by their names and their scripts.
  private func isExpectedToStay(_ service: ComposeService, _ container: ContainerInspection) -> Bool
  {
    let name = service.name.lowercased()
    guard !Self.jobStems.contains(where: name.contains) else { return false }
    let command = service.commandWords
    if command.contains(where: ["sh", "bash", "/bin/sh", "/bin/bash"].contains) { return false }
    if command.contains("worker") || command.contains("sidekiq") {
      return !command.contains("--burst")
    }
    let isNeeded = services.contains { client in
      client.dependencies.contains { dependency in dependency.service == service.name }
    }
    // The other policies restart a finished job too, and that loop is a fault of its own.
    let hasPolicy = container.restartPolicy.hasPrefix("on-failure")
    return (isNeeded || hasPolicy) && !command.contains { word in word.hasSuffix(".sh") }
  }

  /// Whether a service is a database, a cache or a broker, by its image or by its clients' settings.
  package func holdsState(_ name: String) -> Bool {
    guard let service = service(named: name) else { return false }
    if let product = service.product { return !product.isStateless }
    return services.flatMap(connections).contains { connection in
      connection.product?.isStateless == false && server(of: connection)?.name == name
    }
  }

  /// Whether a service is a cache that writes none of its data to a disk.
  package func savesNothing(_ name: String) -> Bool {
    guard let service = service(named: name), let kind = service.product?.kind else { return false }
    guard kind == "redis" else { return kind == "memcached" }
    let lines = mountedFiles(of: service).flatMap(\.lines).map(\.text)
    func isSet(_ setting: String, to value: String) -> Bool {
      service.commandWords.contains(["--" + setting, value])
        || lines.contains { $0.filter { !" \t\"'".contains($0) } == setting + value }
    }
    return isSet("save", to: "") && !isSet("appendonly", to: "yes")
  }

  /// The number of sessions in which a server's answer shows work that is not committed.
  package func openTransactions(in name: String) -> Int {
    let answers = engine.checked.filter { $0.container.service == name }
      .compactMap(\.check.reading?.answer)
    return answers.flatMap(\.sessions).count { $0.state == .idleInTransaction }
  }

  /// The servers of a client whose client library has raised an error: `amqp.exceptions.…`.
  package func servers(of client: String, raising error: String) -> [String] {
    let library = error.prefix { $0.isLetter || $0.isNumber || $0 == "_" }
    guard error.dropFirst(library.count).first == "." else { return [] }
    return dependencies(of: client).sorted().filter { name in
      let schemes = service(named: name)?.product?.schemes ?? []
      return schemes.contains { !$0.hasPrefix("http") && library.contains($0) }
    }
  }
}
