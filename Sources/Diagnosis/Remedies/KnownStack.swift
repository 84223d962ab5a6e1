/// One service as commands can name it; what is not known is nil or left out.
package struct KnownService: Equatable, Sendable {
  /// The compose service, or the name of its log.
  package var service: String
  package var container: String?
  /// Whether `docker compose` knows it by that name: a compose file or a label says so.
  package var isComposed = false
  package var product: String?
  package var image: String?
  /// Nil where neither compose file nor inspect tells it.
  package var environment: [String: String]?
  /// The words that it is started with.
  package var command: [String] = []
  package var mounts: [Mount] = []
  /// Whether its data is on a tmpfs.
  package var keepsDataInMemory = false
  package var hasReadOnlyRoot = false
  package var ports: [Port] = []
  /// More names of it: `port`, `endpoint`, `node`, `volume`, `data-path` and so on.
  package var names: [String: [String]] = [:]

  /// A volume or folder of the host, as the compose file writes it, and where it is seen.
  package struct Mount: Equatable, Sendable {
    package var source: String
    package var target: String
    package var isReadOnly: Bool

    /// Whether the source is a path of the host and no volume.
    var isOfHost: Bool { source.contains("/") || source.hasPrefix(".") || source.hasPrefix("~") }

    package init(source: String, target: String, isReadOnly: Bool) {
      self.source = source
      self.target = target
      self.isReadOnly = isReadOnly
    }
  }

  package init(_ service: String) {
    self.service = service
  }

  /// The mount that holds a path; without one the first that is read-only.
  func mount(holding path: String?) -> Mount? {
    guard let path else { return mounts.first(where: \.isReadOnly) }
    return mounts.filter { path == $0.target || path.hasPrefix($0.target + "/") }
      .max { $0.target.utf8.count < $1.target.utf8.count }
  }
}

/// What steps can name of a stack.
package struct KnownStack: Equatable, Sendable {
  /// One thing that a step is repeated for: its words by name.
  package typealias Row = [String: [String]]

  package var services: [KnownService] = []
  /// The main compose file; nil where none was there.
  package var composeFile: String?
  /// The name of the compose project, where labels or the compose file give it.
  package var project: String?
  /// The options `-f` and `--env-file` with their values, where compose would not find the files.
  package var composeOptions: [String]?
  /// Names of the whole stack.
  package var names: [String: [String]] = [:]
  /// Shell text by its name; names in it are filled in like those of steps.
  package var shell: [String: String] = [:]
  /// The key that the API of the stack wants; nil where none is needed.
  package var apiKey: APIKey?
  /// What steps are repeated for, beside services and captured values.
  package var lists: [String: [Row]] = [:]

  package init(services: [KnownService] = []) {
    self.services = services
  }

  /// The service of that name, or the one whose container or node is called so.
  package subscript(name: String) -> KnownService? {
    services.first { $0.service == name } ?? services.first { $0.container == name }
      ?? services.first { $0.names["node"] == [name] }
  }

  /// The words before the verb of a compose command; they name the project where it is known.
  package var compose: [String] {
    func isPlain(_ word: String) -> Bool { ShellWord.isPlain(word) && ShellWord.isFit(word) }
    let name = project.flatMap { isPlain($0) ? ["-p", $0] : nil } ?? []
    let file = composeFile.flatMap { Self.standardFiles.contains($0) ? nil : ["-f", $0] }
    return ["docker", "compose"] + name + (composeOptions ?? file ?? [])
  }

  /// Whether `docker compose` can be told which project is meant.
  var isComposed: Bool { composeFile != nil || services.contains(where: \.isComposed) }

  /// The names under which compose finds its file without `-f`.
  package static let standardFiles: [String] = [
    "compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml",
  ]
}
