import Basics
import BuiltInPatterns
import ComposeFile
import Docker

/// Who writes to the mounts of one service, and whether that user may.
struct ServiceStorage {
  private let written: ComposeService?
  private let container: ContainerInspection?
  private let check: ContainerCheck?
  /// The folders that the product file gives for the service's image.
  private let folders: [DataFolder]

  /// The pairs of variables with which images choose the user that they switch to.
  private static let variables = [
    ("PUID", "PGID"), ("UID", "GID"), ("USER_UID", "USER_GID"), ("APP_UID", "APP_GID"),
  ]

  init(_ written: ComposeService?, _ container: ContainerInspection?, check: ContainerCheck?) {
    (self.written, self.container, self.check) = (written, container, check)
    let image = container?.ownImage ?? written?.image?.value
    folders = image.map(ImageCatalog.builtIn.folders(ofImage:)) ?? []
  }

  /// The user that the service is set to work as, as chown takes it.
  ///
  /// It is nil for root, whose entrypoint may switch to the image's default user.
  var user: String? {
    func variable(_ name: String) -> String? {
      let value = container?.variable(name) ?? written?.environment.first { $0.name == name }?.value
      return value.flatMap { UInt32($0) == nil ? nil : $0 }
    }
    // The own images of servers ignore these variables, which are often copied from other services.
    let isServer = folders.contains { $0.isStore && $0.publisher == nil }
    let chosen = (isServer ? [] : Self.variables).compactMap { uid, gid in
      variable(uid).map { [$0, variable(gid)].compactMap { $0 }.joined(separator: ":") }
    }
    let set = [check?.user?.text, container?.user ?? written?.user?.value]
    return (set.compactMap { $0 } + chosen).first(where: Self.isUnprivileged)
  }

  /// The user that the entrypoint switches to, by a variable or by the product file.
  func defaultUser(ofProduct product: String?) -> String? {
    let known = folders.isEmpty ? product.map(Product.dataFolders) ?? [] : folders
    return user ?? known.lazy.compactMap(\.owner).first
  }

  /// A mount with its writer, and with what the product file and the checks say about it.
  func described(_ mount: DeployedService.Mount) -> DeployedService.Mount {
    var mount = mount
    let folder =
      folders.first { $0.path == mount.target } ?? folders.first { mount.target.isWithin($0.path) }
    let observed = check?.paths[mount.target]
    let status = observed?.status
    mount.isEmpty = observed?.entries == []
    // Of several programs in one container, the one that is left may not be the one that failed.
    mount.writer = user ?? folder?.owner ?? (status?.uid == 0 ? worker?.text : nil)
    if folder?.isOnlyRead == true {
      mount.contents = .userFiles
    } else if folder?.path == mount.target || status?.uid == 0 && mount.isEmpty {
      // The engine creates the missing source of a bind mount empty, and for root.
      mount.contents = .data
    }
    guard let status, status.isFolder, let process = mount.writer.flatMap(process) else {
      return mount
    }
    mount.access = DeployedService.Mount.Access(
      owner: status.uid, writer: process.uid, isWritable: status.isWritable(by: process),
      isOpenToOwner: status.mode & 0o700 == 0o700)
    return mount
  }

  /// The only user besides root among the processes that do the work.
  private var worker: ProcessUser? {
    let users = (check?.workers ?? []).filter { $0.uid != 0 }
    return users.count == 1 ? users[0] : nil
  }

  /// The ids of a user; a name is known only by a process that runs.
  private func process(of user: String) -> ProcessUser? {
    guard let uid = UInt32(user.prefix { $0 != ":" }) else { return worker }
    return [check?.user, worker].compactMap { $0 }.first { $0.uid == uid }
      ?? ProcessUser(setting: user, passwd: "", group: "")
  }

  private static func isUnprivileged(_ user: String) -> Bool {
    user.first.map { $0.isLetter || $0.isNumber } == true
      && user.allSatisfy { $0.isAlphanumeric(or: "_-:") }
      && !["0", "root"].contains(user.prefix { $0 != ":" })
  }
}
