import ComposeFile
import Findings
import StackModel

/// Checks dependencies and restart policies.
extension StackChecks {
  var startOrder: [Finding] {
    stack.services.flatMap { waits($0) + named($0) } + eachService(restart, oneShot) + cycles
  }

  private func waits(_ service: ComposeService) -> [Finding] {
    service.dependencies.compactMap { dependency in
      let evidence = dependency.origin.evidence(text: "depends_on: \(dependency.service)")
      guard let target = stack.service(named: dependency.service) else {
        guard dependency.isRequired else { return nil }
        return unknown(dependency.service, service, named: "depends_on", at: dependency.origin)
      }
      guard target.isActive else {
        guard dependency.isRequired else { return nil }
        return CheckRule("compose/depends-on-inactive").finding(
          .warning, service, "depends_on names \(target.name), which is in no active profile",
          correction:
            "Give both services the same profiles, or start with the profile of \(target.name).",
          at: [evidence, target.evidence])
      }
      return started(service, dependency, target, evidence)
    }
  }

  private func unknown(
    _ name: String, _ service: ComposeService, named key: String, at origin: SettingOrigin
  ) -> Finding? {
    guard !stack.project.mayDeclareMore else { return nil }
    let others = stack.project.services.map(\.name).filter { $0 != service.name }
    let near = Spelling.nearest(name, in: others)
    return CheckRule("compose/depends-on-unknown").finding(
      .error, service,
      "\(key) names \(name), which does not exist" + (near.map { "; did you mean \($0)?" } ?? ""),
      correction: near.map { "Write \($0)." }
        ?? (others.isEmpty
          ? "Remove it."
          : "Remove it, or name one of \(others.prefix(8).joined(separator: ", "))."),
      at: [origin.evidenceWithColumn("\(key): \(name)")],
      values: ["wanted": near.map { [$0] } ?? []])
  }

  /// Findings for unknown services in `links`, `volumes_from` and `service:` references.
  private func named(_ service: ComposeService) -> [Finding] {
    var names = service.links.map { (String($0.value.prefix { $0 != ":" }), "links", $0.origin) }
    for item in service.node["volumes_from"]?.texts ?? []
    where !item.value.hasPrefix("container:") {
      names.append((String(item.value.prefix { $0 != ":" }), "volumes_from", item.origin))
    }
    for key in ["network_mode", "ipc", "pid", "uts"] {
      guard let node = service.node[key], let text = node.text, text.hasPrefix("service:") else {
        continue
      }
      names.append((String(text.dropFirst("service:".count)), key, node.origin))
    }
    return names.filter { stack.service(named: $0.0) == nil }.compactMap { name, key, origin in
      unknown(name, service, named: key, at: origin)
    }
  }

  private func started(
    _ service: ComposeService, _ dependency: ServiceDependency, _ target: ComposeService,
    _ evidence: Evidence
  ) -> Finding? {
    guard dependency.condition == .started,
      target.product?.traits.contains("starts-slowly") == true, !service.isPlainShell,
      !service.waitsItself
    else { return nil }
    let isFinal = service.restart == nil || service.restart?.value == "no"
    return CheckRule("compose/depends-on-without-condition").finding(
      isFinal ? .warning : .info, service,
      "depends_on waits for \(target.name)'s container, not for it to be ready",
      proves: "A program that does not retry exits if the database is still starting"
        + (isFinal ? ", and nothing starts it again." : "; the restart policy starts it again."),
      at: [evidence], values: ["peer": [target.name]])
  }

  private func restart(_ service: ComposeService) -> Finding? {
    guard service.restart == nil || service.restart?.value == "no",
      service.node["deploy"]?["restart_policy"] == nil, !stack.awaitedToEnd.contains(service.name),
      !service.looksOneShot
    else { return nil }
    return CheckRule("compose/no-restart-policy").finding(
      .neutral, service, "\(service.name) has no restart policy",
      at: [service.restart.map { $0.origin.evidence(text: "restart: \($0.value)") }])
  }

  private func oneShot(_ service: ComposeService) -> Finding? {
    guard let restart = service.restart, ["always", "unless-stopped"].contains(restart.value)
    else { return nil }
    let isAwaited = stack.awaitedToEnd.contains(service.name)
    guard isAwaited || service.looksOneShot else { return nil }
    return CheckRule("compose/restart-of-one-shot").finding(
      .warning, service, "restart: \(restart.value) keeps rerunning a one-off task",
      proves: isAwaited
        ? "Another service waits for it to complete, which a service that is always restarted "
          + "never does."
        : "The command does its work and ends with 0; the engine then restarts it, again and again.",
      at: [
        restart.origin.evidence(text: "restart: \(restart.value)"), service.evidence(of: "command"),
      ],
      fixes: [SettingChange(service: service.name, path: "restart", value: "on-failure")])
  }

  /// Reports each dependency cycle once, at the service by which it was entered.
  ///
  /// - Complexity: O(services + dependencies); walks without recursion, however long a chain is.
  private var cycles: [Finding] {
    var found: [Finding] = []
    var isDone: Set<String> = []
    for start in stack.services where !isDone.contains(start.name) {
      var path: [(service: ComposeService, next: Int)] = [(start, 0)]
      var indexByName = [start.name: 0]
      while let (service, next) = path.last {
        guard next < service.dependencies.count else {
          isDone.insert(service.name)
          indexByName[service.name] = nil
          path.removeLast()
          continue
        }
        path[path.count - 1].next += 1
        let name = service.dependencies[next].service
        if let index = indexByName[name] {
          found.append(cycle(path[index...].map(\.service)))
        } else if !isDone.contains(name), let target = stack.service(named: name), target.isActive {
          indexByName[name] = path.count
          path.append((target, 0))
        }
      }
    }
    return found
  }

  private func cycle(_ services: [ComposeService]) -> Finding {
    let names = services.prefix(16).map(\.name)
    return CheckRule("compose/depends-on-cycle").finding(
      .error, services[0],
      "depends_on has a cycle: " + (names + [services[0].name]).joined(separator: " → "),
      correction: "Remove one of these services from the depends_on of another.",
      at: [services[0].evidence(of: "depends_on")], values: ["cycle": names])
  }
}
