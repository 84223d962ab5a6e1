import ComposeFile
import Findings
import StackModel

/// Checks that the data of servers outlives their containers.
extension StackChecks {
  var dataPersistence: [Finding] {
    stack.services.compactMap { service in
      guard WeaviateNode(service) == nil, let product = service.officialProduct,
        let path = service.dataPath
      else { return nil }
      if let finding = oldPath(service, path) { return finding }
      guard let mount = service.dataMount, mount.kind != .anonymous else {
        return missing(service, product, path)
      }
      return beside(service, product, path, mount) ?? owner(service, product, mount)
    }
  }

  private func missing(
    _ service: ComposeService, _ product: Product, _ path: String
  ) -> Finding? {
    if let near = near(service, path) {
      return CheckRule("compose/data-mount-beside-path").finding(
        .warning, service, "\(near.target) is a volume, but the data is in \(path)",
        proves: "The data goes to an anonymous volume, which a new container does not get.",
        at: [near.evidence], values: ["path": [path], "mount": [near.target]])
    }
    guard product.kind != "redis" || service.redisIsStore else { return nil }
    var finding = CheckRule("compose/data-path-not-on-volume").finding(
      .info, service, "\(product.title) keeps its data in \(path), which is not on a named volume",
      proves: product.declaresVolume
        ? "The image creates an anonymous volume; `down` and a new container leave it behind."
        : "The data is in the container, and is deleted with it.",
      at: [service.evidence(of: "image")], values: ["path": [path]])
    if !product.declaresVolume { finding.dataInContainer = path }
    return finding
  }

  /// A mount within two edits of the data path, which was probably meant for the data.
  private func near(_ service: ComposeService, _ path: String) -> VolumeMount? {
    service.volumes.first { mount in
      [.volume, .bind].contains(mount.kind) && Spelling.distance(mount.target, path) <= 2
        && mount.target != path
    }
  }

  /// A mount of the folder above the volume that the PostgreSQL image declares up to release 17.
  private func beside(
    _ service: ComposeService, _ product: Product, _ path: String, _ mount: VolumeMount
  ) -> Finding? {
    guard product.kind == "postgres", mount.target == "/var/lib/postgresql",
      service[environment: "PGDATA"] == nil, let major = service.postgresMajor, major < 18
    else { return nil }
    return CheckRule("compose/data-mount-beside-path").finding(
      .warning, service,
      "\(mount.target) is mounted; PostgreSQL \(major) keeps its data in \(path)",
      proves: "The image declares a volume at \(path), which covers that part of the mount: the "
        + "data goes to an anonymous volume.",
      at: [mount.evidence], values: ["path": [path], "mount": [mount.target]])
  }

  /// A mount where PostgreSQL kept its data before release 18, whose image then does not start.
  private func oldPath(_ service: ComposeService, _ path: String) -> Finding? {
    let old = "/var/lib/postgresql/data"
    guard let major = service.postgresMajor, major >= 18, service[environment: "PGDATA"] == nil,
      let mount = service.volumes.first(where: { $0.target == old || $0.target == old + "/" })
    else { return nil }
    let new = mount.source.map { source in
      SettingChange(
        service: service.name, path: "volumes", value: "\(source):/var/lib/postgresql")
    }
    return CheckRule("compose/data-mount-beside-path").finding(
      .error, service, "PostgreSQL \(major) keeps its data in \(path), not in \(old)",
      proves:
        "From release 18 on the image exits at startup when it finds a volume at the old path. "
        + "Data of an older release stays as it is: pg_upgrade must move it first, or the image "
        + "stays at that release.",
      at: [mount.evidence], values: ["path": [path], "mount": [mount.target]],
      fixes: new.map {
        [SettingChange(service: service.name, path: "volumes.\(mount.target)", value: nil), $0]
      } ?? [])
  }

  private func owner(
    _ service: ComposeService, _ product: Product, _ mount: VolumeMount
  ) -> Finding? {
    let user = service.user?.value ?? product.user
    guard mount.kind == .bind, let user, !["0", "root", "0:0"].contains(user),
      mount.source?.hasPrefix("/") != true
    else { return nil }
    return CheckRule("compose/bind-data-owner").finding(
      service.user == nil ? .info : .warning, service,
      "\(product.title) runs as \(user) and keeps its data in the host folder \(mount.source ?? "")",
      at: [mount.evidence, service.user.map { $0.origin.evidence(text: "user: \($0.value)") }],
      values: ["user": [user], "source": [mount.source ?? ""]])
  }
}

extension ComposeService {
  /// Whether Redis is configured to persist its data, with `--appendonly yes` or `--save`.
  fileprivate var redisIsStore: Bool {
    option("--appendonly") == "yes"
      || (option("--save").map { !$0.isEmpty && $0 != "\"\"" } ?? false)
  }
}
