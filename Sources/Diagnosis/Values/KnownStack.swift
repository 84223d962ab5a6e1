import Basics

/// The facts about one service that commands need; unknown ones are nil or empty.
package struct KnownService: Equatable, Sendable {
  /// The compose service, or the name of its log.
  package var service: String
  package var container: String?
  /// Whether a compose file or a label defines the service under this name.
  package var isComposed = false
  /// Whether `service` is a name of the stack, and not merely that of a file.
  package var isNamed = true
  package var product: String?
  package var image: String?
  /// The image that its container was made from, by name.
  package var runningImage: String?
  /// How compose made its container; nil without one.
  package var invocation: ComposeInvocation?
  /// The services that compose starts before it, directly or not.
  package var dependencies: Set<String> = []
  /// Those of them that are jobs, and have ended with status 0.
  package var finishedJobs: Set<String> = []
  /// The `provider` services that give it variables.
  package var providers: [String] = []
  /// Whether the compose file can build its image, and whether it says when to pull it.
  package var isBuilt = false
  package var hasPullPolicy = false
  /// Nil without a compose file or inspect output.
  package var environment: [String: String]?
  /// The arguments of its start command.
  package var command: [String] = []
  package var mounts: [Mount] = []
  /// Whether its data is on a tmpfs.
  package var keepsDataInMemory = false
  /// The folder with its data, where its product is known.
  package var dataFolder: String?
  package var hasReadOnlyRoot = false
  package var ports: [Port] = []
  /// Further placeholder values: `port`, `endpoint`, `node`, `volume`, `data-path` and so on.
  package var names: [String: [String]] = [:]

  /// A port that the service publishes.
  package struct Port: Equatable, Sendable {
    /// The address of the host that it is bound to; nil for all.
    package var address: String?
    package var published: String
    package var inner: String
    package var networkProtocol: String

    package init(address: String?, published: String, inner: String, networkProtocol: String) {
      (self.address, self.published) = (address, published)
      (self.inner, self.networkProtocol) = (inner, networkProtocol)
    }
  }

  /// A volume or bind mount, as written in the compose file.
  package struct Mount: Equatable, Sendable {
    package var source: String
    package var target: String
    package var isReadOnly: Bool
    /// The user who writes there, as chown takes it.
    package var writer: String?
    package var contents: Contents?
    /// Nil where no check saw the folder, or the ids of its writer are not known.
    package var access: Access?

    package enum Contents: Sendable {
      /// What the program itself stores.
      case data
      /// Configuration, code or media, which the program only reads.
      case userFiles
    }

    /// What the owner and mode of a folder allow its writer.
    package struct Access: Equatable, Sendable {
      package var owner: UInt32
      package var writer: UInt32
      package var isWritable: Bool
      /// Whether its mode lets the owner list, enter and write.
      package var isOpenToOwner: Bool

      package var lacksOnlyMode: Bool { owner == writer && !isOpenToOwner }

      package init(owner: UInt32, writer: UInt32, isWritable: Bool, isOpenToOwner: Bool) {
        (self.owner, self.writer) = (owner, writer)
        (self.isWritable, self.isOpenToOwner) = (isWritable, isOpenToOwner)
      }
    }

    /// Whether the source is a host path, such as `./init.sql`, and not a volume name.
    package var isOfHost: Bool {
      source.contains("/") || source.hasPrefix(".") || source.hasPrefix("~")
    }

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
  package func mount(holding path: String?) -> Mount? {
    guard let path else { return mounts.first(where: \.isReadOnly) }
    return mounts.filter { path.isWithin($0.target) }
      .max { $0.target.utf8.count < $1.target.utf8.count }
  }
}

/// The facts about a stack that fill the placeholders of steps.
package struct KnownStack: Equatable, Sendable {
  /// The placeholder values for one repetition of a step.
  package typealias Row = [String: [String]]

  package var services: [KnownService] = []
  /// The main compose file; nil where none was there.
  package var composeFile: String?
  /// The name of the compose project, where labels or the compose file give it.
  package var project: String?
  /// How compose made the containers whose files were analysed; nil without labels.
  package var invocation: ComposeInvocation?
  /// The active profiles, and the services that run more containers than written.
  package var profiles: [String] = []
  package var scale: [String: Int] = [:]
  /// Placeholder values for the whole stack.
  package var names: [String: [String]] = [:]
  /// Shared shell snippets by name; they may contain placeholders.
  package var shell: [String: String] = [:]
  /// The key that the stack's API requires; nil if none is needed.
  package var apiKey: APIKey?
  /// Further lists for `for-each`, besides services and captured values.
  package var lists: [String: [Row]] = [:]

  package init(services: [KnownService] = []) {
    self.services = services
  }

  /// The service of that name, or the one whose container or node is called so.
  package subscript(name: String) -> KnownService? {
    services.first { $0.service == name } ?? services.first { $0.container == name }
      ?? services.first { $0.names["node"] == [name] }
  }

  /// The arguments before a compose subcommand for the whole project; empty if one is unsafe.
  package var compose: [String] { compose(for: nil) }

  /// The same for one service.
  package func compose(for service: KnownService?) -> [String] {
    invocation(of: service).options().map { ["docker", "compose"] + $0 } ?? []
  }

  /// How compose made a service's container, or else would make it.
  package func invocation(of service: KnownService?) -> ComposeInvocation {
    var result = service?.invocation ?? invocation ?? ComposeInvocation(project: project)
    if result.files.isEmpty, let composeFile, !Self.standardFiles.contains(composeFile) {
      result.files = [composeFile]
    }
    (result.profiles, result.scale) = (profiles, scale)
    return result
  }

  /// Whether a compose file or a label identifies the project.
  package var isComposed: Bool { composeFile != nil || services.contains(where: \.isComposed) }

  /// The names under which compose finds its file without `-f`.
  package static let standardFiles: [String] = [
    "compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml",
  ]
}
