package import ComposeFile

extension ComposeService {
  /// Where the server keeps its data; nil when the service is no known server.
  var dataPath: String? {
    if let node = WeaviateNode(self) { return node.dataPath }
    guard let product = officialProduct else { return nil }
    if let variable = product.dataVariable, let set = self[environment: variable],
      set.value.hasPrefix("/")
    {
      return set.value
    }
    if let major = postgresMajor, major >= 18 { return "/var/lib/postgresql/\(major)/docker" }
    if product.kind == "etcd" { return option("--data-dir", "-data-dir") }
    return product.dataPath
  }

  /// The mount on which the server keeps its data.
  var dataMount: VolumeMount? { dataPath.flatMap { mount(holding: $0) } }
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
