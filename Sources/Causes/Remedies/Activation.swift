import ComposeFile
import Diagnosis
import Docker
import StackModel

/// The steps that bring edited files into effect, for no more services than need it.
struct Activation {
  let text: ProjectText
  let evidence: RemedyEvidence

  /// Recreates the services whose settings change, and restarts those that mount an edited file.
  ///
  /// A service that is not meant to run gets the edit at its next start, unless no other reads it.
  func steps(for files: [String: [UInt8]], rebuilt: String?) -> [Remedy.Step] {
    let changed = text.servicesChanged(by: files)
    let readers = text.project.services.filter(\.isActive).filter { service in
      changed.contains(service.name)
        || text.mountedFiles(of: service).contains { files[$0.path] != nil }
    }.map(\.name)
    let wanted = readers.filter { !evidence.standing(of: $0).isIdle }
    let renewed = wanted.isEmpty ? readers : wanted
    let recreated = renewed.filter(changed.contains)
    let restarted = renewed.filter { !changed.contains($0) && $0 != rebuilt }
    return [
      step("Build and recreate", .recreate(.built), rebuilt.map { [$0] } ?? []),
      step("Recreate", .recreate(.named), recreated),
      step("Restart", .restart, restarted),
    ].compactMap { $0 }
  }

  /// Starts the services that are down and need one of some repaired services, directly or not.
  ///
  /// A job that has run, and a service that somebody has stopped, stay as they are.
  func startingDependents(of repaired: Set<String>) -> Remedy.Step? {
    let failed = evidence.containers.filter(\.state.hasFailed).map(\.service)
    let down = Set(failed.filter(OperationTable(evidence: evidence).mayStart)).subtracting(repaired)
    guard !down.isEmpty else { return nil }
    var reached = repaired
    let needs = text.project.services.filter(\.isActive).map { service in
      let named = down.contains(service.name) ? evidence.model.servers(of: service.name) : []
      return (name: service.name, peers: named.union(service.dependencies.map(\.service)))
    }
    while let next = needs.first(where: {
      !reached.contains($0.name) && !$0.peers.isDisjoint(with: reached)
    }) {
      reached.insert(next.name)
    }
    return step("Start", .start, reached.intersection(down).sorted())
  }

  /// Reloads the proxies that would keep the address which a service had before its new start.
  func reloadingProxies(of started: Set<String>) -> Remedy.Step? {
    var reload = step("Reload", .reload, evidence.proxies("nginx", of: started).map(\.service))
    reload?.task += ", since its upstream may get another address"
    return reload
  }

  /// A step with the services added that live in a namespace of one that it renews.
  ///
  /// A container with `network_mode: service:vpn` would otherwise stay in the namespace of the old
  /// container, running and cut off.
  func includingSharers(_ step: Remedy.Step) -> Remedy.Step {
    var step = step
    let named = step.operations.count
    var index = 0
    while index < step.operations.count {
      let operation = step.operations[index]
      index += 1
      guard operation.recreates || operation.action == .restart else { continue }
      for name in text.project.sharers(of: operation.service.service)
      where !step.operations.contains(where: { $0.service.service == name }) {
        guard text.project[service: name]?.isActive == true, let service = evidence.stack[name]
        else {
          continue
        }
        step.operations.append(
          evidence.stack.operation(operation.recreates ? .recreate(.named) : .restart, on: service))
      }
    }
    let added = step.operations[named...].map(\.service.service)
    if !added.isEmpty {
      step.task += ", and \(added.joined(separator: ", ")) in the same namespace"
    }
    return step
  }

  private func step(_ verb: String, _ action: ContainerOperation.Action, _ names: [String])
    -> Remedy.Step?
  {
    guard !names.isEmpty else { return nil }
    let operations = names.map { evidence.stack.operation(action, on: $0) }
    return Remedy.Step("\(verb) \(names.joined(separator: ", "))", operations: operations)
  }
}
