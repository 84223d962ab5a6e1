import Basics
import ComposeFile
package import Docker
import Findings

/// The data of a running container that a new one, made from the present files, would not have.
package struct ExposedData: Sendable {
  package let service: String
  /// The data folder in the running container, and in one that the files would make.
  package let path: String
  package let writtenPath: String
  /// The volume without a name that holds the data; nil if it lies in the container itself.
  package let anonymousMount: ContainerMount?
  /// Whether the files have a volume or a host folder for the data already.
  package let isMountWritten: Bool
  /// Whether the files show that the data is meant to be kept; false for a database without a mount.
  package let isRisk: Bool
  /// The ids of the findings that show it.
  package let evidence: [String]

  /// Nil if the data is safe, or if it is no database's and nothing shows that it is to be kept.
  init?(
    at path: String, of service: DeployedService, in project: ComposeProject,
    shownBy findings: [Finding]
  ) {
    guard let container = service.inspection, container.state.started != nil,
      let written = project[service: service.service], path.hasPrefix("/")
    else { return nil }
    let place = container.place(of: path)
    let mount = container.mounts.first { mount in mount.destination == place.mount?.target }
    // A mount inside the folder may hold all that the program writes.
    let hasInnerMount = container.mounts.contains { inner in
      inner.isWritable && inner.destination.isWithin(path) && !path.isWithin(inner.destination)
    }
    guard place.storage == .containerLayer || mount?.isAnonymous == true, !hasInnerMount else {
      return nil
    }

    let variable = written.environment.first { variable in container.variable(variable.name) == path
    }
    writtenPath = variable?.value ?? written.dataPath ?? path
    let target = written.mount(holding: writtenPath)
    // The volume that an image declares covers a mount of the folder above it.
    let isCovered = writtenPath == path && mount?.destination.count ?? 0 > target?.target.count ?? 0
    isMountWritten = [.volume, .bind].contains(target?.kind) && !isCovered
    let isStore =
      written.product?.isDatabase == true || written.commandWords.contains(["--appendonly", "yes"])
    isRisk = isMountWritten || findings.contains { finding in finding.severity >= .warning }
    guard isRisk || isStore && target == nil else { return nil }
    self.service = service.service
    self.path = path
    anonymousMount = mount
    evidence = findings.map(\.id)
  }

  /// What is at stake, and what not to do.
  package var warning: String {
    let place = anonymousMount == nil ? "not on a volume" : "on a volume without a name"
    let start = "The data of \(service) in \(path) is \(place)."
    return isMountWritten
      ? "\(start) Do not recreate \(service) yet: the mount in the compose file does not have that data."
      : "\(start) Do not just mount a volume there: a new container would start empty."
  }
}
