package import StackModel

/// A copy of the files in which some containers keep their data; ``SnapshotStore`` takes it.
package struct Snapshot: Equatable, Sendable {
  /// A container whose data is copied.
  package struct Member: Equatable, Sendable {
    package var container: String
    /// Nil for a container that Compose did not make.
    package var service: String?

    package init(container: String, service: String?) {
      (self.container, self.service) = (container, service)
    }
  }

  /// A volume or host folder, or one path in it.
  package struct Part: Hashable, Sendable {
    package enum Kind: String, Sendable {
      case volume, anonymous, bind
      /// The folder `destination` as the container has it: on any disk, on a tmpfs, or on its mounts.
      case container, memory, mounts
    }

    package var kind: Kind
    /// The volume's name, or the folder on the host.
    package var source: String
    /// The path below `source`; empty for all of it.
    package var subpath: String = ""
    /// The member that mounts it, and where.
    package var container: String
    package var destination: String
    /// Its path below `destination`; empty if the mount is the part.
    var innerPath: String = ""
    /// For each file of an SQLite database, the subpath of the main one.
    var database: String?

    /// The path in the container; the files of a database share one.
    var name: String {
      let ending = database.map { main in subpath.count - main.count } ?? 0
      return innerPath.isEmpty ? destination : "\(destination)/\(innerPath.dropLast(ending))"
    }

    /// Whether it can be written as an option of `docker run`, and read back from the script's lists.
    var isMountable: Bool {
      !source.contains(where: ",\"".contains)
        && ![source, subpath, destination].joined().contains { $0.isNewline || $0 == "|" }
    }

    func contains(_ other: Part) -> Bool {
      (other.source + "/" + other.subpath + "/")
        .hasPrefix(source + "/" + (subpath.isEmpty ? "" : subpath + "/"))
    }
  }

  /// What keeps the members from writing during the copy.
  package enum Method: String, Sendable {
    /// It loses what is only in memory, so a person has to agree.
    case stop
    /// Only for a store that survives a power cut whole.
    case pause
  }

  package var project: String
  /// What the user calls it: a service, or `the cluster`.
  package var title: String
  /// They are stopped together, and started in this order.
  package var members: [Member]
  package var parts: [Part]
  package var method: Method = .stop
  /// Whether the data belongs to the members' image, so that a restore returns to that image.
  package var isServer: Bool = true
  /// A script for a member that succeeds once it handles requests.
  package var readyScript: String?
  /// A script with which a running member writes to disk what it has only in memory.
  var flushScript: String?
  /// The images that may provide a shell, since those of the members need none.
  package var helperImages: [String] = []
  /// How Compose made the members, and the output of `docker compose config`, which has secrets.
  package var invocation: ComposeInvocation?
  package var settings: String?
  /// The absolute paths of project files that a restore puts back before it recreates the members.
  package var files: [String] = []
  /// For some of those paths, the text that a restore writes in place of the present one.
  package var earlierTexts: [String: String] = [:]
  /// The services that use the members, and must not run during a restore.
  package var clients: [String] = []
  /// Further files of its folder, by their names, which the script reads.
  package var notes: [String: String] = [:]

  package init(project: String, title: String, members: [Member], parts: [Part]) {
    (self.project, self.title, self.members, self.parts) = (project, title, members, parts)
  }
}
