import Basics
import Builds
import ComposeFile
import Docker
import Intake
import Live
import Platform
import StackModel

/// What only the engine knows about a first start.
extension WorkspaceSurvey {
  /// The end of each service's log.
  var logTails: [String: ArraySlice<UInt8>] {
    services.reduce(into: [:]) { tails, service in
      tails[service.name] = container(of: service.name).flatMap { container in logs[container.id] }?
        .suffix(64 << 10)
    }
  }

  /// The services without a container whose volumes do not exist, and whose folders of data are empty.
  func servicesWithoutData(plannedAs plan: Workspace.Plan?) -> [String] {
    // A template may give the project or a mount another name.
    guard let plan, plan.otherFolder == nil,
      let volumes = source.lines(["volume", "ls", "--format", "{{.Name}}"])
    else { return [] }
    let template = folder.listing.template(of: ".env").flatMap(folder.text) ?? ""
    let mayBeRenamed =
      template.contains("COMPOSE_PROJECT_NAME") || project.root["name"]?.written != nil
    func isNew(_ mount: VolumeMount, of service: ComposeService) -> Bool {
      guard mount.kind == .volume else {
        return mount.kind != .bind || holdsNoData(mount, of: service)
      }
      guard let declared = project.volumes.first(where: { volume in volume.name == mount.source }),
        !declared.isExternal, declared.driverOptions.isEmpty, declared.node["name"]?.written == nil
      else { return false }
      if let given = declared.givenName { return !volumes.contains(given[...]) }
      return !volumes.contains { name in
        mayBeRenamed
          ? name.hasSuffix("_" + declared.name) : name == "\(plan.project)_\(declared.name)"
      }
    }
    return services.filter { service in
      var uses: [VariableUse] = []
      service.node["volumes"]?.collect(&uses)
      return uses.isEmpty && service.node["volumes_from"] == nil
        && service.volumes.allSatisfy { mount in mount.isReadOnly || isNew(mount, of: service) }
    }.map(\.name)
  }

  /// An application also mounts its sources, and a server its settings and scripts.
  private func holdsNoData(_ mount: VolumeMount, of service: ComposeService) -> Bool {
    guard ports.isLocal, let source = mount.projectSource else { return false }
    guard folder.exists(source) else { return true }
    if service.build != nil, service.product == nil {
      return !folder.files(below: source).contains { file in
        file.hasSuffix(".db") || file.contains(".sqlite")
      }
    }
    return mount.target.contains("initdb") || mount.target.isWithin("/etc")
      || (try? FileSystem.names(in: "\(folder.path)/\(source)", limit: 2))?.isEmpty == true
  }

  /// Prepares the reading of the packages in the containers that the project has built.
  mutating func findPackages() {
    let tails = logTails
    for service in services {
      guard let container = container(of: service.name),
        let build = project.buildOptions(of: service).flatMap(folder.build)
      else { continue }
      packages[service.name] = ContainerPackages(
        of: container, build, log: tails[service.name] ?? [], source.program)
    }
  }
}
