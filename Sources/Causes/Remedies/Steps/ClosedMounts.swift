import Basics
import Diagnosis
import StackModel

/// The mounts of a service that its user may not write to, and the operations that change that.
///
/// A program ends at the first such mount, so the log names one and the others would follow.
struct ClosedMounts {
  private let service: DeployedService
  private let scope: StepScope
  /// The mount that holds the path at fault, then the others; none if the first may not be changed.
  private let mounts: [DeployedService.Mount]

  init(of service: DeployedService, _ scope: StepScope) {
    (self.service, self.scope) = (service, scope)
    guard let named = service.mount(holding: scope.found["path"]?.first),
      scope.isData(named, of: service)
    else {
      mounts = []
      return
    }
    // A mount around the named one may be the program's code, which is closed on purpose.
    let others = service.mounts.filter { mount in
      guard !named.target.isWithin(mount.target), mount.contents != .userFiles,
        scope.isData(mount, of: service)
      else { return false }
      guard let access = mount.access else { return mount.contents == .data }
      return !access.isWritable && access.owner == named.access?.owner ?? access.owner
    }
    mounts = [named] + others
  }

  var paths: [String] { mounts.map(\.target) }

  /// The user who writes to the mount at fault.
  var writer: String? { mounts.first.flatMap(writer(of:)) }

  private func writer(of mount: DeployedService.Mount) -> String? {
    mount.writer ?? scope.found["owner"]?.first ?? service.user
  }

  /// The changes of owners, then those of modes; empty if a writer is not known.
  var actions: [ContainerOperation.Action] {
    var actions: [ContainerOperation.Action] = []
    for mount in mounts where mount.access?.lacksOnlyMode != true {
      guard let owner = writer(of: mount) else { return [] }
      actions.append(.changeOwner(owner, path: mount.target))
    }
    for mount in mounts where mount.access?.isOpenToOwner == false {
      actions.append(.changeMode("u+rwX", path: mount.target))
    }
    return actions
  }
}

extension StepScope {
  /// Whether a mount holds only the service's own data, so that its owner may be changed.
  ///
  /// That is an unshared volume, or a folder below the project such as `./db` that is mounted where
  /// the product keeps its data. A change reaches the mounts inside it too, so they must be data.
  func isData(_ mount: DeployedService.Mount, of service: DeployedService) -> Bool {
    let isShared = sharer(of: mount, beside: service) != nil
    let inner = service.mounts.filter { $0.target.hasPrefix(mount.target + "/") }
    guard mount.isChangeable, !isShared, inner.allSatisfy({ isData($0, of: service) }) else {
      return false
    }
    let folders = (found["data"] ?? []) + [service.dataFolder].compactMap { $0 }
    return !mount.isBindMount || mount.contents == .data
      || mount.contents != .userFiles && folders.contains(mount.target)
  }

  /// A warning if the folder at fault holds the files of another service, which `chown -R` reaches.
  var sharedFolderWarning: String? {
    guard let service = service(as: nil), let mount = service.mount(holding: found["path"]?.first),
      let other = sharer(of: mount, beside: service)
    else { return nil }
    return
      "\(other.service) has files in \(mount.source) too, and a new owner may lock it out. Give "
      + "\(service.service) a folder of its own instead."
  }

  private func sharer(of mount: DeployedService.Mount, beside service: DeployedService)
    -> DeployedService?
  {
    stack.services.first { other in
      other.service != service.service && other.mounts.contains(where: mount.holdsFiles)
    }
  }

  /// The path at fault, if it lies in a mount that a repair may change.
  func changeablePath(of service: DeployedService) -> String? {
    guard let path = found["path"]?.first, !path.split(separator: "/").contains(".."),
      service.mount(holding: path)?.isChangeable == true
    else { return nil }
    return path
  }
}

extension DeployedService.Mount {
  /// Whether another service's mount lies inside this one, or writes to the same place.
  fileprivate func holdsFiles(of other: Self) -> Bool {
    let (own, theirs) = (source.split(separator: "/"), other.source.split(separator: "/"))
    return own == theirs ? !other.isReadOnly : theirs.starts(with: own)
  }

  /// Whether it is writable, and a volume or a path below the project folder.
  fileprivate var isChangeable: Bool {
    let parts = source.split(separator: "/")
    return !isReadOnly
      && (!isBindMount || parts.first == "." && parts.count > 1 && !parts.contains(".."))
  }
}
