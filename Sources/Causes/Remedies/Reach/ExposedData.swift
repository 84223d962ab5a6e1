import Basics
package import ComposeFile
import Docker
package import Findings
package import StackModel

/// The data of a running container that a new one, made from the present files, would not have.
package struct ExposedData {
  package let service: DeployedService
  /// The data folder in the running container, and in one that the files would make.
  package let path: String
  let writtenPath: String
  /// The volume without a name that holds the data; nil if it lies in the container itself.
  let anonymousMount: ContainerMount?
  /// Whether the files have a volume or a host folder for the data already.
  package let isMountWritten: Bool
  /// The ids of the findings that show it.
  package let evidence: [String]

  /// Nil if the data is safe, or if nothing shows that it is meant to be kept.
  ///
  /// With `includesUnmounted`, a database counts even if the files give it no mount at all.
  package init?(
    of service: DeployedService, in project: ComposeProject, _ findings: FindingSet,
    includesUnmounted: Bool = false
  ) {
    let own = findings.all.filter { finding in
      finding.subject?.name == service.service
        && (finding.values["in-container"] != nil || finding.id == "compose/data-mount-beside-path")
    }
    let found = own.lazy.compactMap { finding in finding.values["in-container"]?.first }.first
    guard let container = service.inspection, container.state.started != nil,
      let written = project[service: service.service],
      let path = service.dataFolder ?? found, path.hasPrefix("/"),
      !container.tmpfsPaths.contains(where: path.isWithin)
    else { return nil }
    let related = container.mounts.filter { mount in
      path.isWithin(mount.destination) || mount.isWritable && mount.destination.isWithin(path)
    }
    let mount = related.max { $0.destination.count < $1.destination.count }
    if let mount, !mount.isAnonymous || !path.isWithin(mount.destination) { return nil }

    let variable = written.environment.first { variable in container.variable(variable.name) == path
    }
    writtenPath = variable?.value ?? written.dataPath ?? path
    let target = written.mount(holding: writtenPath)
    // The volume that an image declares covers a mount of the folder above it.
    let isCovered = writtenPath == path && mount?.destination.count ?? 0 > target?.target.count ?? 0
    isMountWritten = [.volume, .bind].contains(target?.kind) && !isCovered
    let isStore =
      written.product?.isDatabase == true || written.commandWords.contains(["--appendonly", "yes"])
    guard
      isMountWritten || includesUnmounted && isStore && target == nil
        || own.contains(where: { finding in finding.severity >= .warning })
    else {
      return nil
    }
    self.service = service
    self.path = path
    anonymousMount = mount
    evidence = own.map(\.id)
  }

  /// What is at stake, and what not to do.
  package var warning: String {
    let name = service.service
    let place = anonymousMount == nil ? "not on a volume" : "on a volume without a name"
    let start = "The data of \(name) in \(path) is \(place)."
    return isMountWritten
      ? "\(start) Do not recreate \(name) yet: the mount in the compose file does not have that data."
      : "\(start) Do not just mount a volume there: a new container would start empty."
  }
}
