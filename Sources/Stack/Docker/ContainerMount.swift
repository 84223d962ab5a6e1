/// A volume, bind mount or tmpfs of a container.
package struct ContainerMount: Hashable, Sendable {
  /// volume, bind, tmpfs.
  package var type: String
  /// The volume's name; nil for other types.
  package var name: String?
  /// The folder on the host.
  package var source: String
  package var destination: String
  package var isWritable: Bool
  /// The folder of a volume that is mounted in place of all of it, as written; else empty.
  package var subpath: String = ""

  package init(
    type: String, name: String? = nil, source: String, destination: String, isWritable: Bool
  ) {
    (self.type, self.name, self.source) = (type, name, source)
    (self.destination, self.isWritable) = (destination, isWritable)
  }

  /// The key that detects a shared mount: the volume's name, or else the host path.
  package var identity: String { name ?? source }

  /// Whether it is a volume whose name the engine made up.
  package var isAnonymous: Bool { identity.count == 64 && identity.allSatisfy(\.isHexDigit) }
}

/// A network that a container is attached to.
package struct ContainerNetwork: Hashable, Sendable {
  package var name: String
  package var aliases: [String]
  /// IPv4 and IPv6 addresses; empty while the container does not run.
  package var addresses: [String]
}

/// A port of the container that the host publishes.
package struct PublishedPort: Hashable, Sendable {
  /// `8000/tcp`.
  package var containerPort: String
  package var hostAddress: String
  package var hostPort: String

  package init(containerPort: String, hostAddress: String, hostPort: String) {
    self.containerPort = containerPort
    self.hostAddress = hostAddress
    self.hostPort = hostPort
  }
}

extension ContainerInspection {
  /// The volume or the path that is mounted, without the folders of the host.
  package func origin(of mount: ContainerMount) -> String {
    if let name = mount.name { return name }
    let folder = labels["com.docker.compose.project.working_dir"].map { path in path + "/" }
    if let folder, (mount.source + "/").hasPrefix(folder) {
      return "./" + mount.source.dropFirst(folder.count)
    }
    return mount.source.split(separator: "/").last.map { name in "…/" + name } ?? mount.source
  }
}
