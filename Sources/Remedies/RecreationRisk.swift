import ComposeChecks
import ComposeFile
import Diagnosis
import Findings

/// The risks of restarting or recreating a container, which rule out an automatic remedy.
struct RecreationRisk {
  let project: ComposeProject
  let evidence: RemedyEvidence

  /// The warnings for the arguments of one `docker compose` call.
  ///
  /// `edited` is the project after the remedy: what the remedy itself changes is no surprise.
  func warnings(for arguments: [String], edited: ComposeProject) -> [String] {
    let recreates = arguments.first == "up" && !arguments.contains("--no-recreate")
    guard recreates || arguments.first == "restart" else { return [] }
    return arguments.dropFirst().compactMap { project[service: $0] }.compactMap { service in
      inMemory(service)
        ?? (recreates ? inContainer(service) ?? drift(service, edited[service: service.name]) : nil)
    }
  }

  /// A warning if the data is on a tmpfs, or in a Redis that is started with `--save ""`.
  private func inMemory(_ service: ComposeService) -> String? {
    let words = service.command?.value ?? []
    let savesNothing =
      service.productKind == "redis" && words.contains(["--save", ""])
      && !words.contains(["--appendonly", "yes"])
    guard savesNothing || evidence.stack[service.name]?.keepsDataInMemory == true else {
      return nil
    }
    return "\(service.name) keeps its data in memory only; a restart deletes it."
  }

  /// A warning if a new container would lose the data, or not find it.
  private func inContainer(_ service: ComposeService) -> String? {
    let path = evidence.findings.all.lazy.filter { $0.subject?.name == service.name }
      .compactMap { $0.values["in-container"]?.first }.first
    if let path { return "A new container of \(service.name) loses the data in \(path)." }
    // These servers find their data by their node name, which defaults to the container's id.
    let variable = ["rabbitmq": "RABBITMQ_NODENAME", "weaviate": "CLUSTER_HOSTNAME"]
    guard let name = variable[evidence.stack[service.name]?.product ?? ""],
      service.hostname == nil, service[environment: name] == nil
    else { return nil }
    return "\(service.name) has no fixed host name, so a new container does not find its data."
  }

  /// A warning if a new container would also pick up unrelated changes to the files.
  private func drift(_ service: ComposeService, _ edited: ComposeService?) -> String? {
    let containers = evidence.containers(of: service.name)
    guard let container = containers.first else { return nil }
    var differences: [String] = []
    if let image = service.image?.value, service.build == nil, !container.image.isEmpty,
      !container.image.hasPrefix("sha256:"), edited?.image?.value == image,
      !Self.tagged(container.image).hasSuffix(Self.tagged(image))
    {
      differences.append("image")
    }
    if containers.count > service.replicas?.value ?? 1 { differences.append("number of replicas") }
    for mount in service.volumes where mount.kind != .anonymous {
      guard let name = container.volumes[mount.target], let source = mount.source else { continue }
      let declared = project.root["volumes"]?[source]?["name"]?.text ?? source
      if !name.hasSuffix(declared) { differences.append("volume at \(mount.target)") }
    }
    differences += service.environment.filter { variable in
      !variable.variables.isEmpty
        && edited?[environment: variable.name]?.value == variable.value
        && container.environment[variable.name].map { $0 != variable.value } ?? false
    }.map(\.name)
    differences += service.unsetPassThroughs.map(\.value).filter {
      container.environment[$0] != nil
    }
    guard !differences.isEmpty else { return nil }
    return "A new container of \(service.name) would also get another "
      + "\(differences.prefix(4).joined(separator: ", ")): the files differ from what runs."
  }

  private static func tagged(_ image: String) -> String {
    image.split(separator: "/").last?.contains(":") == true ? image : image + ":latest"
  }
}
