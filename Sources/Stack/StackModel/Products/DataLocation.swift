import Basics
import BuiltInPatterns
package import ComposeFile
package import Docker

/// Where a product keeps its data, by its image and settings.
package struct DataLocation: Equatable, Sendable {
  package var path: String
  /// Whether the image declares a volume there, so that a new container gets the data.
  package var hasDeclaredVolume: Bool

  /// Returns nil where the product, or its folder in this packaging, is not known.
  ///
  /// The settings of the container count before those of the file.
  package init?(_ service: ComposeService?, _ container: ContainerInspection?) {
    let assignments = container?.assignments ?? service?.environment.map { ($0.name, $0.value) }
    let variables = Dictionary(assignments ?? []) { $1 }
    let mounts = container?.mounts.map(\.destination) ?? service?.volumes.map(\.target) ?? []
    let product =
      service == nil
      ? Product(image: container?.ownImage ?? "", atLeast: .repackaged) : service?.product
    let set = product?.store?.variable.flatMap { variables[$0] }.flatMap {
      $0.hasPrefix("/") ? $0 : nil
    }
    // Another packaging may use another folder, which would then be the one that is mounted.
    let usual = product?.dataPath.flatMap { path in
      mounts.isEmpty || mounts.contains { path.isWithin($0) } ? path : nil
    }
    let ofNode = service.flatMap(WeaviateNode.init) == nil ? nil : container?.weaviateDataPath
    guard let path = ofNode ?? set ?? service?.dataPath ?? usual else { return nil }
    self.path = path
    hasDeclaredVolume = product?.declaresVolume == true && path == product?.dataPath
  }
}

extension Product {
  /// Where the official image keeps its data; nil where that is the working folder.
  package var dataPath: String? { store.flatMap { $0.isRelative ? nil : $0.path } }

  /// Whether the image declares a volume there.
  package var declaresVolume: Bool { store?.isDeclaredVolume == true }
}

extension ComposeService {
  /// Where the server keeps its data; nil when the service is no known server.
  package var dataPath: String? {
    if let node = WeaviateNode(self) { return node.dataPath }
    guard let product = officialProduct else { return nil }
    if let variable = product.store?.variable, let set = self[environment: variable],
      set.value.hasPrefix("/")
    {
      return set.value
    }
    if let major = postgresMajor, major >= 18 { return "/var/lib/postgresql/\(major)/docker" }
    if let set = product.store?.options.compactMap({ option($0) }).first,
      set.hasPrefix("/") || product.dataPath == nil
    {
      return set
    }
    return product.dataPath
  }

  /// The mount on which the server keeps its data.
  package var dataMount: VolumeMount? { dataPath.flatMap { mount(holding: $0) } }
}

extension ComposeProject {
  /// Whether a server keeps its data on a tmpfs, which is emptied when its container stops.
  package func keepsDataInMemory(_ service: ComposeService) -> Bool {
    service.dataMount?.kind == .tmpfs || !memoryVolumes(of: service).isEmpty
  }

  /// The named tmpfs volumes that hold a service's data.
  ///
  /// If its data path is unknown, these are all that are not mounted in a scratch folder such as
  /// `/tmp`.
  package func memoryVolumes(of service: ComposeService) -> [VolumeMount] {
    let mounts =
      service.dataPath != nil
      ? service.dataMount.map { [$0] } ?? []
      : service.volumes.filter { mount in
        !mount.isReadOnly
          && Set(mount.target.split(separator: "/")).isDisjoint(with: [
            "tmp", "run", "cache", "shm",
          ])
      }
    return mounts.filter { mount in
      volumes.contains { $0.name == mount.source && $0.driverOptions["type"] == "tmpfs" }
    }
  }
}
