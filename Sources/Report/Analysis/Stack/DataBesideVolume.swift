import Basics
import BuiltInPatterns
import ComposeFile
import Docker
import Findings
import Rules
import StackModel

/// Finds services whose data volume is mounted at a path that their product does not use.
///
/// The data then lies in the container's own layer, and goes with it. Nobody notices before the next
/// change of the image.
enum DataBesideVolume {
  static let id = "compose/data-beside-volume"

  static func findings(
    in project: ComposeProject, _ library: RuleLibrary,
    inspections: [ContainerInspection] = [], readFile: ComposeProject.FileReader = { _ in nil }
  ) -> [Finding] {
    let folder = project.mainFiles.first?.folderPrefix ?? ""
    let catalog = library.catalog
    return project.services.compactMap { service in
      let container = inspections.first { $0.service == service.name }
      let paths =
        service.image.map { catalog.folders(ofImage: $0.value).map(\.path) } ?? []
      // The engine makes a volume for each data folder that the image declares.
      let declared = paths.filter { path in
        container?.mounts.contains { $0.destination == path } ?? false
      }
      guard let data = (declared + paths).first,
        !paths.contains(where: { isKept($0, in: service) }),
        let settings = settings(of: service, container, readFile: { readFile(folder + $0) }),
        let mount = service.volumes.first(where: { mount in
          isForData(mount) && !settings.contains { mentions(mount.target, in: $0) }
        })
      else { return nil }
      var finding = Finding(
        id: id, kind: .compose, severity: .warning,
        title: "The volume is mounted at \(mount.target), but the data is in \(data)",
        proves: "What the service keeps in \(data) is lost when its container is recreated.",
        subject: .service(service.name), samples: [mount.origin.evidence(text: mount.target)],
        values: ["mount": [mount.target]])
      finding.dataInContainer = data
      return finding
    }
  }

  /// Whether a path, or anything in it, lies on a mount.
  private static func isKept(_ path: String, in service: ComposeService) -> Bool {
    service.mount(holding: path) != nil
      || service.volumes.contains { $0.target.hasPrefix(path + "/") }
  }

  /// Whether a mount is probably meant for data, such as `goods:/other/storage`.
  private static func isForData(_ mount: VolumeMount) -> Bool {
    [.volume, .bind].contains(mount.kind) && !isFile(mount) && !mount.isReadOnly
      && !words(of: mount).isDisjoint(with: ["data", "storage", "db", "lib"])
  }

  private static func isFile(_ mount: VolumeMount) -> Bool {
    mount.target.split(separator: "/").last?.contains(".") ?? true
  }

  private static func words(of mount: VolumeMount) -> Set<String> {
    Set(mount.target.lowercased().split { !$0.isLetter }.map(String.init))
  }

  /// The texts that may point the product to another data folder.
  ///
  /// Returns nil where a mounted configuration cannot be read: it may name any folder.
  private static func settings(
    of service: ComposeService, _ container: ContainerInspection?,
    readFile: (String) -> [UInt8]?
  ) -> [String]? {
    guard service.configs.isEmpty else { return nil }
    var texts = service.environment.map(\.value) + (service.command?.value ?? [])
    texts += service.entrypoint?.value ?? []
    texts.append(service.workingDirectory?.value ?? "")
    if let container {
      texts += container.environment + container.command + [container.workingDirectory]
    }
    for mount in service.volumes where isConfiguration(mount) {
      guard let source = mount.source, source.hasPrefix("./"),
        let bytes = readFile(String(source.dropFirst(2)))
      else { return nil }
      texts.append(String(decoding: bytes, as: UTF8.self))
    }
    return texts
  }

  /// Whether a mount is probably configuration, such as `./shop.hcl:/shop/shop.hcl`.
  private static func isConfiguration(_ mount: VolumeMount) -> Bool {
    let formats: Set<String> = [
      "conf", "config", "cfg", "cnf", "hcl", "ini", "toml", "yaml", "yml", "xml", "json",
      "properties",
    ]
    return mount.kind == .bind && !words(of: mount).isDisjoint(with: formats)
  }

  /// Whether a text names a path or something below it; `/var/lib/postgresql` does not name `/var/lib/postgres`.
  private static func mentions(_ path: String, in text: String) -> Bool {
    text.ranges(of: path).contains { range in
      let isNamePart: (Character) -> Bool = { $0.isLetter || $0.isNumber }
      return text[..<range.lowerBound].last.map(isNamePart) != true
        && text[range.upperBound...].first.map(isNamePart) != true
    }
  }
}
