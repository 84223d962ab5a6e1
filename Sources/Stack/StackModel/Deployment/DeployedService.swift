package import Basics
package import ComposeFile
package import Docker

/// One service by its files, its container and its log; unknown facts are nil or empty.
package struct DeployedService: Equatable, Sendable {
  /// The compose service, or the name of its log.
  package var service: String
  /// Its definition in the compose files, and its container as the engine describes it.
  @Indirect package var written: ComposeService?
  @Indirect package var inspection: ContainerInspection?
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
  @Indirect package var invocation: ComposeInvocation?
  /// The services that compose starts before it, directly or not.
  package var dependencies: Set<String> = []
  /// Those of them that are jobs, and have ended with status 0.
  package var finishedJobs: Set<String> = []
  /// The services in its network, process or IPC namespace, which its restart would cut off.
  package var sharers: [String] = []
  /// The `provider` services that give it variables.
  package var providers: [String] = []
  /// Whether the compose file can build its image.
  package var isBuilt = false
  /// Nil without a compose file or inspect output.
  package var environment: [String: String]?
  /// The arguments of its start command.
  package var command: [String] = []
  package var mounts: [Mount] = []
  @Indirect package internal(set) var dataLoss: DataLoss = DataLoss()
  /// The folder with its data, where its product is known.
  package var dataFolder: String?
  package var ports: [Port] = []
  /// The user that its program works as.
  package var user: String?
  /// Its name in a cluster, and the address at which its API answered.
  package var node: String?
  package var endpoint: String?
  /// The path of its only volume with a fixed size, which a new size empties.
  package var sizedMount: String?
  /// The highest limit of open files that the engine can grant.
  package var maxOpenFiles: Int?

  /// A port that the service publishes.
  package struct Port: Equatable, Sendable {
    /// The address of the host that it is bound to; nil for all.
    package var address: String?
    package var published: String
    package var inner: String
    package var networkProtocol: String
  }

  /// A volume or bind mount, as written in the compose file.
  package struct Mount: Equatable, Sendable {
    package var source: String
    package var target: String
    package var isReadOnly: Bool
    /// The user who writes there, as chown takes it.
    package var writer: String?
    package var contents: Contents?
    /// Whether a check has seen that it is a folder without entries.
    package var isEmpty: Bool = false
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
    }

    /// Whether the source is a host path, such as `./init.sql`, and not a volume name.
    package var isBindMount: Bool {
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

  /// Two descriptions are of the same service if they name the same container.
  package static func == (left: Self, right: Self) -> Bool {
    (left.service, left.container) == (right.service, right.container)
  }

  package var pullPolicy: String? { written?.node["pull_policy"]?.text }
  package var hasReadOnlyRoot: Bool {
    written?.isReadOnly?.value ?? inspection?.hasReadOnlyRoot ?? false
  }

  /// The ports of the host that lead to it.
  package var hostPorts: [String] {
    written?.ports.compactMap { $0.published.map { "\($0.lowerBound)" } }
      ?? inspection?.publishedPorts.map(\.hostPort) ?? []
  }

  /// The mount that holds a path; without one the first that is read-only.
  package func mount(holding path: String?) -> Mount? {
    guard let path else { return mounts.first(where: \.isReadOnly) }
    return mounts.filter { path.isWithin($0.target) }
      .max { $0.target.utf8.count < $1.target.utf8.count }
  }
}
