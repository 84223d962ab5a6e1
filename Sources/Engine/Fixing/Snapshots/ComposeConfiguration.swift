import Docker
import Platform

/// The part of `docker compose config --format json` that says where services keep their data.
struct ComposeConfiguration: Decodable {
  private struct Service: Decodable {
    let image: String?
    let containerName: String?
    let environment: [String: String?]?
    let volumes: [Mount]?
  }

  private struct Mount: Decodable {
    let type: String
    let source: String?
    let target: String
    let readOnly: Bool?
    let volume: VolumeOptions?
  }

  private struct VolumeOptions: Decodable {
    let subpath: String?
  }

  private struct Volume: Decodable {
    let name: String
  }

  private let name: String
  private let services: [String: Service]
  private let volumes: [String: Volume]?

  /// The container that Compose would make for a service; nil if none of its mounts exists.
  ///
  /// After `docker compose down`, the volumes and host folders still hold the data.
  func container(of service: String, existingVolumes: Set<String>) -> ContainerInspection? {
    guard let settings = services[service] else { return nil }
    var container = ContainerInspection()
    (container.service, container.project) = (service, name)
    container.name = settings.containerName ?? "\(name)-\(service)-1"
    container.image = settings.image ?? "\(name)-\(service)"
    container.environment = (settings.environment ?? [:]).compactMap { name, value in
      value.map { text in "\(name)=\(text)" }
    }
    container.mounts = (settings.volumes ?? []).compactMap { mount in
      guard let source = mount.source else { return nil }
      let volume = mount.type == "volume" ? volumes?[source]?.name : nil
      guard volume.map(existingVolumes.contains) ?? (FileSystem.kind(of: source) != nil) else {
        return nil
      }
      var made = ContainerMount(
        type: mount.type, name: volume, source: source, destination: mount.target,
        isWritable: mount.readOnly != true)
      made.subpath = mount.volume?.subpath ?? ""
      return made
    }
    return container.mounts.isEmpty ? nil : container
  }
}
