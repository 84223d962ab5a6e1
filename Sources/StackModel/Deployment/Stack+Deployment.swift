import Basics
import BuiltInPatterns
import ComposeFile
import Docker
package import Findings

extension Stack {
  private var inspections: [ContainerInspection] { engine.inspections.values }
  private var checks: [ContainerCheck] { engine.checks.values }

  /// The user that a service is set to work as, as chown takes it; nil for root.
  package func user(of service: String) -> String? { storage(of: service).user }

  private func storage(of name: String) -> ServiceStorage {
    let container = inspections.first { $0.service == name }
    return ServiceStorage(
      service(named: name), container, check: checks.first { $0.container == container?.name })
  }

  /// Describes services by the compose file, then by inspect, then by their logs and API.
  ///
  /// `unnamedLogs` are those that are only named after their input.
  package func deployment(
    of services: [ServiceIdentity], unnamedLogs: Set<String>, _ findings: FindingSet
  ) -> Deployment {
    let containers = Dictionary(inspections.map { ($0.service, $0) }) { first, _ in first }
    let written = Dictionary(project.services.map { ($0.name, $0) }) { first, _ in first }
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
        service.names["user"] =
          service.names["user"] ?? storage.defaultUser(ofProduct: service.product).map { [$0] }
        service.isNamed = !unnamedLogs.contains(name)
        service.keepsDataInMemory =
          written[name].map(project.keepsDataInMemory) ?? false
        service.dependencies = Self.dependencies(of: name, in: written)
          .filter { written[$0]?.isActive != false || written[name]?.isActive == false }
        service.finishedJobs = service.dependencies.intersection(jobs)
        service.providers = (written[name]?.dependencies.map(\.service) ?? [])
          .filter { written[$0]?.node["provider"] != nil }
        service.names["sized-mount"] = written[name].flatMap(sizedMount).map { [$0] }
        service.names["open-files"] = openFiles(written[name], containers[name]).map { ["\($0)"] }
        service.names["node"] = identity.node.map { [$0] }
        if let endpoint = identity.endpoint { service.names["endpoint"] = [endpoint] }
        return service
      })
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

  private static func dependencies(of name: String, in services: [String: ComposeService])
    -> Set<String>
  {
    var found: Set<String> = []
    var open = [name]
    while let next = open.popLast() {
      open += (services[next]?.dependencies.map(\.service) ?? []).filter {
        found.insert($0).inserted
      }
    }
    return found
  }

  /// The path of the only volume with a fixed size, which a new size empties.
  private func sizedMount(of service: ComposeService) -> String? {
    let sized = service.volumes.filter { mount in
      project.volumes.first { $0.name == mount.source }?.driverOptions["o"]?.contains("size=")
        ?? false
    }
    return sized.count == 1 ? sized[0].target : nil
  }

  /// A higher limit of open files that the host can grant; nil if there is none.
  private func openFiles(_ written: ComposeService?, _ container: ContainerInspection?) -> Int? {
    let current =
      written?.ulimits.first { $0.name == "nofile" }?.soft ?? container?.limits.openFiles
    let maxOpenFiles: Int? = checks.compactMap(\.engineOpenFiles).min()
    let doubled = min(max(current ?? 0, 0), 1 << 19) * 2
    // Linux gives every process a hard limit of at least 4096, unless somebody lowered it.
    let wanted = maxOpenFiles.map { min($0, max(65536, doubled)) } ?? max(4096, doubled)
    let isKnown = current != nil || maxOpenFiles != nil
    return isKnown ? (wanted > current ?? 0 ? wanted : nil) : 65536
  }

  private static func service(
    _ name: String, _ written: ComposeService?, _ container: ContainerInspection?, logged: String?
  ) -> DeployedService {
    var service = DeployedService(name)
    service.container = container?.name ?? written?.containerName?.value
    // `docker compose` in this folder does not know the services of other projects.
    service.isComposed = (written != nil || container?.project != nil) && !name.contains("/")
    service.image = written?.image?.value ?? container?.image
    service.runningImage = container?.image
    service.invocation = container?.invocation
    service.isBuilt = written?.build != nil
    service.hasPullPolicy = written?.node["pull_policy"] != nil
    let named = written?.image?.value ?? container?.ownImage
    service.product = named.flatMap(Product.family(ofImage:)) ?? logged
    service.environment =
      written.map { written in
        Dictionary(written.environment.map { ($0.name, $0.value) }) { $1 }
      } ?? container.map { Dictionary($0.assignments) { $1 } }
    service.command = written?.command?.value ?? container?.command ?? []
    service.names = names(written, container).merging(limits(written, container)) { $1 }
    service.mounts = mounts(written, container)
    service.hasReadOnlyRoot = written?.isReadOnly?.value ?? container?.hasReadOnlyRoot ?? false
    service.ports = (written?.ports ?? []).compactMap { port in
      guard let published = port.published, port.target.count == 1 else { return nil }
      return DeployedService.Port(
        address: port.hostAddress, published: "\(published.lowerBound)",
        inner: "\(port.target.lowerBound)", networkProtocol: port.networkProtocol)
    }
    service.dataFolder = DataLocation(written, container)?.path
    if let folder = service.dataFolder { service.names["data-path"] = [folder] }
    service.names["pulled-image"] = service.isBuilt ? nil : written?.image.map { [$0.value] }
    service.names["written-user"] = written?.user.map { [$0.value] }
    if let user = written?.user?.value ?? container?.user, !user.isEmpty {
      service.names["user"] = [user]
    }
    return service
  }

  private static func names(
    _ written: ComposeService?, _ container: ContainerInspection?
  ) -> [String: [String]] {
    var names: [String: [String]] = [:]
    let published =
      written.map { $0.ports.compactMap { $0.published.map { "\($0.lowerBound)" } } }
      ?? container?.publishedPorts.map(\.hostPort) ?? []
    let inner =
      written.map { $0.ports.map { "\($0.target.lowerBound)" } }
      ?? container?.publishedPorts.map { String($0.containerPort.prefix { $0 != "/" }) } ?? []
    names["port"] = published.first.map { [$0] }
    names["endpoint"] = published.first.map { ["localhost:\($0)"] }
    names["inner-port"] = inner.first.map { [$0] }
    names["network"] = container?.networks.first.map { [$0.name] }
    names["network-key"] = written.map { [$0.networks.first?.name ?? "default"] }
    names["volume"] = container?.mounts.compactMap(\.name).first.map { [$0] }
    let folders =
      written.map { $0.volumes.filter { !$0.isReadOnly }.map(\.target) }
      ?? container?.mounts.filter(\.isWritable).map(\.destination) ?? []
    names["data-path"] = folders.first { !$0.hasSuffix(".sock") }.map { [$0] }
    return names
  }

  /// Where the compose file has, or would have, the limits of a service, and twice its memory.
  private static func limits(
    _ written: ComposeService?, _ container: ContainerInspection?
  ) -> [String: [String]] {
    let below = written?.node[path: ["deploy", "resources", "limits"]]
    func settingPath(_ key: String, _ short: String) -> [String] {
      [below?[key] == nil ? short : "deploy.resources.limits.\(key)"]
    }
    var names = [
      "memory-setting": settingPath("memory", "mem_limit"),
      "pids-setting": settingPath("pids", "pids_limit"),
      "cpu-setting": settingPath("cpus", "cpus"),
    ]
    if let limit = written?.memoryLimit?.value ?? container?.limits.memory, limit > 0,
      limit < 1 << 50
    {
      names["heap"] = ["\(max(1, (limit / 4 * 3) >> 20))"]
      names["memory-doubled"] = ["\(max(1, limit >> 19))m"]
    }
    return names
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
        && !system.contains { mount.source == "/\($0)" || mount.source.hasPrefix("/\($0)/") }
    }
  }
}
