import JSON
import StackModel
import Weaviate

/// The places of a node's data, from the live answers of the engine and of compose.
extension DataPlace {
  /// Where an existing container keeps it, from one element of `docker inspect`.
  ///
  /// The compose file may name another data path by now.
  init(container: JSONValue) {
    self.init(
      of: RepairNode(container: "", inspection: container).dataPath,
      among: Self.mounts(of: container))
  }

  /// Where a new container would keep it, from `docker compose config`.
  init(of node: RepairNode, in config: JSONValue) {
    let written: [JSONValue] = config["services"]?[node.service]?["volumes"]?.elements ?? []
    let mounts: [Mount] = written.map { mount in
      let source: String? = mount["source"]?.string.map { name in
        config["volumes"]?[name]?["name"]?.string ?? name
      }
      return Mount(
        Self.storage(ofType: mount["type"]?.string), source: source,
        at: mount["target"]?.string ?? "", mayBeSubpath: mount["volume"]?["subpath"] != nil)
    }
    self.init(of: node.dataPath, among: mounts)
  }

  /// All mounts of a container, with each tmpfs of the short form.
  static func mounts(of container: JSONValue) -> [Mount] {
    let hasSubpath: Bool = (container["HostConfig"]?["Mounts"]?.elements ?? []).contains { mount in
      mount["VolumeOptions"]?["Subpath"] != nil
    }
    let listed: [Mount] = (container["Mounts"]?.elements ?? []).map { mount in
      Mount(
        storage(ofType: mount["Type"]?.string),
        source: mount["Name"]?.string ?? mount["Source"]?.string,
        at: mount["Destination"]?.string ?? "", mayBeSubpath: hasSubpath)
    }
    let inMemory: [Mount] = (container["HostConfig"]?["Tmpfs"]?.members ?? [:]).keys.map { target in
      Mount(.tmpfs, source: nil, at: target)
    }
    return listed + inMemory
  }

  private static func storage(ofType type: String?) -> Storage {
    switch type {
    case nil: .containerLayer
    case "tmpfs": .tmpfs
    case "volume": .volume
    default: .hostFolder
    }
  }
}
