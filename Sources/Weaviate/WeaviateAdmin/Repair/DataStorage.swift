import JSON
import Weaviate

/// Where an existing container keeps the data of its node.
struct DataStorage {
  enum Kind {
    /// The container's own file system, which is deleted with the container.
    case containerLayer
    /// A tmpfs of this container alone, which every stop empties.
    case tmpfs
    case volume
    case hostFolder
  }

  let kind: Kind
  /// The data path in that container; the compose file may name another by now.
  let path: String
  /// The name of the volume, or the folder on the host.
  let source: String?
  /// Where the container has a tmpfs of its own.
  let tmpfsPaths: [String]
  private let mountPoint: String?
  /// Whether the container mounts only a part of some volume.
  private let hasSubpath: Bool

  /// Reads one element of `docker inspect`.
  init(container: JSONValue) {
    path = RepairNode(container: "", inspection: container).dataPath
    let tmpfsMounts: [JSONValue] = (container["HostConfig"]?["Tmpfs"]?.members ?? [:]).keys.map {
      .object(["Type": .string("tmpfs"), "Destination": .string($0)])
    }
    let mounts: [JSONValue] = (container["Mounts"]?.elements ?? []) + tmpfsMounts
    tmpfsPaths = mounts.filter { $0["Type"]?.string == "tmpfs" }
      .compactMap { $0["Destination"]?.string }.sorted()
    let mount: JSONValue? = Self.innermost(of: mounts, at: "Destination", holding: path)
    mountPoint = mount?["Destination"]?.string
    hasSubpath = (container["HostConfig"]?["Mounts"]?.elements ?? []).contains {
      $0["VolumeOptions"]?["Subpath"] != nil
    }
    source = mount?["Name"]?.string ?? mount?["Source"]?.string
    switch mount?["Type"]?.string {
    case nil: kind = .containerLayer
    case "tmpfs": kind = .tmpfs
    case "volume": kind = .volume
    default: kind = .hostFolder
    }
  }

  /// Whether `docker compose config` gives a new container of the node this same storage, at any path.
  func isKept(for node: RepairNode, in config: JSONValue) -> Bool {
    let mounts: [JSONValue] = config["services"]?[node.service]?["volumes"]?.elements ?? []
    guard let mount = Self.innermost(of: mounts, at: "target", holding: node.dataPath),
      let target = mount["target"]?.string, let mountPoint,
      Self.folder(node.dataPath, below: target) == Self.folder(path, below: mountPoint),
      target == mountPoint || !hasSubpath && mount["volume"]?["subpath"] == nil
    else { return false }
    // Compose passes an anonymous volume on to the new container, at the same path.
    guard let written = mount["source"]?.string else {
      return kind == .volume && mount["type"]?.string == "volume" && target == mountPoint
    }
    return source == config["volumes"]?[written]?["name"]?.string ?? written
  }

  private static func folder(_ path: String, below mountPoint: String) -> ArraySlice<Substring> {
    path.split(separator: "/").dropFirst(mountPoint.split(separator: "/").count)
  }

  private static func innermost(of mounts: [JSONValue], at key: String, holding path: String)
    -> JSONValue?
  {
    func mountPoint(_ mount: JSONValue) -> String { mount[key]?.string ?? "" }
    let holders: [JSONValue] = mounts.filter { SideProject.contains(mountPoint($0), path) }
    return holders.max { mountPoint($0).count < mountPoint($1).count }
  }
}
