import Basics
package import ComposeFile
package import Docker
package import Findings

/// The data that a service would lose with a new container, as far as the evidence shows it.
///
/// It is computed once for each service. Risks, obstacles and backup steps all read this value.
/// `DataPlace` decides what happens to the files of one folder.
package struct DataLoss: Sendable {
  /// A data folder in the container's writable layer, which a finding reports.
  package struct Folder: Sendable {
    package let path: String
    /// The settings that would put it on an existing mount.
    package let fixes: [SettingChange]
  }

  /// Whether the data is on a tmpfs, so that even a restart deletes it.
  package private(set) var isInMemory: Bool = false
  package private(set) var inContainer: Folder?
  /// The data of a running container that is on no named volume or host folder.
  package private(set) var exposed: ExposedData?
  /// The data folder of a known product whose container has no mount that could hold it.
  private var unmountedPath: String?

  /// The data folder that a new container would lose.
  package var lostPath: String? { inContainer?.path ?? unmountedPath }

  init() {}

  /// `findings` and `containers` are those of the service.
  fileprivate init(
    of service: DeployedService, in project: ComposeProject, containers: [ContainerInspection],
    findings: [Finding]
  ) {
    isInMemory = service.written.map(project.keepsDataInMemory) ?? false
    let reports = findings.filter { finding in finding.dataInContainer != nil }
    // The other checks read the folder from the settings; this one knows only the image's default.
    let report = reports.first { finding in finding.id != "compose/data-beside-volume" }
    if let finding = report ?? reports.first, let path = finding.dataInContainer {
      inContainer = Folder(path: path, fixes: finding.fixes)
    }
    let misplaced = findings.filter { finding in
      finding.dataInContainer != nil || finding.id == "compose/data-mount-beside-path"
    }
    if let path = service.dataFolder ?? inContainer?.path {
      exposed = ExposedData(at: path, of: service, in: project, shownBy: misplaced)
    }
    let written = project[service: service.service]
    unmountedPath =
      containers.compactMap { container in Self.unmountedPath(of: container, written) }.first
  }

  private static func unmountedPath(of container: ContainerInspection, _ written: ComposeService?)
    -> String?
  {
    guard let data = DataLocation(written, container), !data.hasDeclaredVolume,
      container.mount(holding: data.path) == nil, !container.mounts.contains(where: \.isWritable)
    else { return nil }
    return data.path
  }
}

extension Deployment {
  /// Computes `dataLoss` for each service; `project` is what new containers would be made from.
  package mutating func assessDataLoss(
    in project: ComposeProject, containers: [ContainerInspection], _ findings: FindingSet
  ) {
    let bySubject = Dictionary(grouping: findings.all) { finding in
      finding.subject.flatMap { subject in self[subject.name]?.service }
    }
    for (index, service) in services.enumerated() {
      let own = containers.filter { container in container.service == service.service }
      services[index].dataLoss = DataLoss(
        of: service, in: project, containers: own, findings: bySubject[service.service] ?? [])
    }
  }
}

extension Finding {
  /// The data folder that it reports to be in a container's writable layer.
  ///
  /// The JSON report and the placeholders of cause files show it among the values.
  package var dataInContainer: String? {
    get { values["in-container"]?.first }
    set { values["in-container"] = newValue.map { path in [path] } }
  }
}
