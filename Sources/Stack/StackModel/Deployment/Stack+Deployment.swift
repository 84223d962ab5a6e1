import Basics
import BuiltInPatterns
import ComposeFile
import Docker
package import Findings

extension Stack {
  private var inspections: [ContainerInspection] { engine.inspections.values }

  /// The user that a service is set to work as, as chown takes it; nil for root.
  package func user(of service: String) -> String? { storage(of: service).user }

  private func storage(of name: String) -> ServiceStorage {
    let container = inspections.first { $0.service == name }
    return ServiceStorage(
      site.hasFiles ? service(named: name) : nil, container,
      check: engine.checks.values.first { $0.container == container?.name })
  }

  /// Describes services by the compose file, then by inspect, then by their logs and API.
  ///
  /// `unnamedLogs` are those that are only named after their input.
  package func deployment(
    of services: [ServiceIdentity], unnamedLogs: Set<String>, _ findings: FindingSet
  ) -> Deployment {
    let containers = Dictionary(inspections.map { ($0.service, $0) }) { first, _ in first }
    let written = site.hasFiles ? byName : [:]
    // Clients quote a server's errors, so an image identifies a product better than log lines.
    let images = written.values.compactMap { $0.image?.value } + inspections.map(\.ownImage)
    let named = Set(images.compactMap(Product.family(ofImage:)))
    let logged = LoggedProducts.of(findings)
    let products = logged.filter { !named.contains($0.value) }
    let jobs = written.values.flatMap(\.dependencies).filter { job in
      let state = containers[job.service]?.state
      return job.condition == .completed && state?.status == "exited" && state?.exitCode == 0
    }.map(\.service)
    var stack = Deployment(
      services: services.map { identity in
        let name = identity.service
        var service = Self.service(name, written[name], containers[name], logged: products[name])
        if logged[name] != service.product, written[name].map(usesImageAsClient) == true {
          service.product = nil
        }
        let storage = storage(of: name)
        service.mounts = service.mounts.map(storage.described)
        let user = written[name]?.user?.value ?? containers[name]?.user ?? ""
        service.user = user.isEmpty ? storage.defaultUser(ofProduct: service.product) : user
        // Without its files, compose would fail, or take those of the current folder.
        if !site.hasFiles { service.isComposed = false }
        service.isNamed = !unnamedLogs.contains(name)
        let needed = reach(of: name) { Set(written[$0]?.dependencies.map(\.service) ?? []) }
        service.dependencies = Set(needed.dropFirst())
          .filter { written[$0]?.isActive != false || written[name]?.isActive == false }
        service.finishedJobs = service.dependencies.intersection(jobs)
        service.sharers = project.sharers(of: name).filter { containers[$0] != nil }
        service.providers = (written[name]?.dependencies.map(\.service) ?? [])
          .filter { written[$0]?.node["provider"] != nil }
        service.sizedMount = written[name].flatMap(sizedMount)
        service.maxOpenFiles = engine.checks.values.compactMap(\.engineOpenFiles).min()
        (service.node, service.endpoint) = (identity.node, identity.endpoint)
        return service
      })
    stack.site = site
    stack.composeFile =
      written.isEmpty ? nil : project.mainFiles.first.map { $0.lastPathPart ?? $0 }
    let labels = ProjectLabels(inspections.filter { !$0.service.contains("/") })
    stack.project = labels.name ?? project.name?.value
    stack.invocation = labels.name == nil ? nil : labels.invocation
    stack.profiles = labels.profiles(in: project)
    stack.scale = labels.scale(in: project)
    return stack
  }

  /// Whether a service has the image of one of the stack's servers, and runs only its tools.
  private func usesImageAsClient(_ service: ComposeService) -> Bool {
    guard service.product == nil,
      let own = service.image.flatMap({ Product(image: $0.value, atLeast: .repackaged) })
    else { return false }
    return project.services.contains { $0.product?.kind == own.kind }
  }

  private func sizedMount(of service: ComposeService) -> String? {
    let sized = service.volumes.filter { mount in
      project.volumes.first { $0.name == mount.source }?.driverOptions["o"]?.contains("size=")
        ?? false
    }
    return sized.count == 1 ? sized[0].target : nil
  }

  private static func service(
    _ name: String, _ written: ComposeService?, _ container: ContainerInspection?, logged: String?
  ) -> DeployedService {
    var service = DeployedService(name)
    (service.written, service.inspection) = (written, container)
    service.container = container?.name ?? written?.containerName?.value
    // `docker compose` in this folder does not know the services of other projects.
    service.isComposed = (written != nil || container?.project != nil) && !name.contains("/")
    service.image = written?.image?.value ?? container?.image
    service.runningImage = container?.image
    service.invocation = container?.invocation
    service.isBuilt = written?.build != nil
    let named = written?.image?.value ?? container?.ownImage
    service.product = named.flatMap(Product.family(ofImage:)) ?? logged
    service.environment =
      written.map { written in
        Dictionary(written.environment.map { ($0.name, $0.value) }) { $1 }
      } ?? container.map { Dictionary($0.assignments) { $1 } }
    service.command = written?.command?.value ?? container?.command ?? []
    service.mounts = mounts(written, container)
    service.ports = (written?.ports ?? []).compactMap { port in
      guard let published = port.published, port.target.count == 1 else { return nil }
      return DeployedService.Port(
        address: port.hostAddress, published: "\(published.lowerBound)",
        inner: "\(port.target.lowerBound)", networkProtocol: port.networkProtocol)
    }
    service.dataFolder = DataLocation(written, container)?.path
    return service
  }

  /// The mounts that belong to the service: not the sockets and folders of the host's system.
  private static func mounts(
    _ written: ComposeService?, _ container: ContainerInspection?
  ) -> [DeployedService.Mount] {
    let all =
      written.map { written in
        written.volumes.compactMap { mount in
          mount.source.map {
            DeployedService.Mount(source: $0, target: mount.target, isReadOnly: mount.isReadOnly)
          }
        }
      }
      ?? container?.mounts.map {
        DeployedService.Mount(
          source: $0.identity, target: $0.destination, isReadOnly: !$0.isWritable)
      } ?? []
    let system = ["run", "var/run", "etc", "usr", "bin", "lib", "proc", "sys", "dev", "boot"]
    return all.filter { mount in
      mount.source != "/" && !mount.source.hasSuffix(".sock")
        && !system.contains { mount.source.isWithin("/" + $0) }
    }
  }
}
