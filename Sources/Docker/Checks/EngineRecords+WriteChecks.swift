import BuiltInPatterns
import Findings

extension EngineRecords {
  /// A folder that a product must write to and that its workers cannot, where no log says so.
  ///
  /// It gives the first such folder only, so that its values belong to one service.
  func unwritableDataFindings(besides reported: [Finding]) -> [Finding] {
    for (container, check) in checked
    where !reported.contains(where: { $0.subject?.name == container.service }) {
      for folder in DataCatalog.builtIn.folders(ofImage: container.ownImage) where folder.isWritten
      {
        guard let user = check.writer(of: folder, in: container),
          let mount = container.mount(holding: folder.path), mount.isWritable,
          let observed = check.paths[folder.path], let status = observed.status,
          observed.isProvenClosed(to: user)
        else { continue }
        let owner = "\(status.uid):\(status.gid)"
        var values = ["path": [folder.path], "user": [user.text], "current-owner": [owner]]
        // A repair changes the owner of a whole mount, which is right only if that is the folder.
        if mount.destination == folder.path {
          (values["data"], values["owner"]) = ([folder.path], [user.text])
        }
        return [
          checkFinding(
            "data-not-writable",
            "It works as \(user.text) and may not write to \(folder.path), which belongs to "
              + "\(owner) with mode \(String(status.mode, radix: 8))",
            service: container.service, values: values)
        ]
      }
    }
    return []
  }
}

extension ContainerCheck {
  /// The user of all workers, or of those among them that the product is known to switch to.
  fileprivate func writer(of folder: DataFolder, in container: ContainerInspection) -> ProcessUser?
  {
    guard let workers else { return nil }
    // A supervisor has helpers that run as root.
    let expected: String? = container.variable("PUID") ?? folder.owner
    return workers.count == 1 ? workers[0] : workers.first { "\($0.uid)" == expected }
  }
}

extension PathCheck {
  /// Whether a user can write neither to the folder nor to any entry of it.
  ///
  /// An access control list shows as the group's bits, so a folder that its group may write to is
  /// never proven closed.
  fileprivate func isProvenClosed(to user: ProcessUser) -> Bool {
    guard let status, status.isFolder, let entries else { return false }
    return ([status] + entries).allSatisfy { !$0.isWritable(by: user) && $0.mode & 0o020 == 0 }
  }
}
