import ComposeChecks
package import ComposeFile
package import Docker
package import Remedies
import StackModel

extension RemedyEvidence.Container {
  /// Takes what remedies need from the engine's description of a container.
  package init(_ inspection: ContainerInspection, written: ComposeService?) {
    self.init(service: inspection.service)
    image = inspection.image
    entrypoint = inspection.entrypoint
    command = inspection.entrypoint + inspection.command
    environment = Dictionary(inspection.assignments) { $1 }
    user = inspection.user
    workingDirectory = inspection.workingDirectory.isEmpty ? nil : inspection.workingDirectory
    for mount in inspection.mounts { volumes[mount.destination] = mount.name }
    mounts = inspection.mounts.map {
      ObservedService.Mount(
        kind: $0.type, source: $0.identity, target: $0.destination, isReadOnly: !$0.isWritable)
    }
    ports = inspection.publishedPorts.map {
      Self.port(address: $0.hostAddress, published: $0.hostPort, target: $0.containerPort)
    }
    if let data = StackFacts.dataLocation(written, inspection), !data.hasDeclaredVolume,
      inspection.mount(holding: data.path) == nil, !inspection.mounts.contains(where: \.isWritable)
    {
      unmountedData = data.path
    }
    let state = inspection.state
    isDown = state.status == "created" || state.status == "exited" && state.exitCode != 0
  }
}
