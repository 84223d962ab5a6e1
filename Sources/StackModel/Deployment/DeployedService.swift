import Basics

/// One service by its files, its container and its log; unknown facts are nil or empty.
package struct DeployedService: Equatable, Sendable {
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
