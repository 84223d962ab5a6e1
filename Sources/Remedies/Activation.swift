import ComposeFile
import Diagnosis

/// The steps that bring edited files into effect, for no more services than need it.
struct Activation {
  let text: ProjectText
  let evidence: RemedyEvidence

  /// Recreates the services whose settings change, and restarts those that mount an edited file.
  func steps(for files: [String: [UInt8]], rebuilt: String?) -> [Remedy.Step] {
    let active = text.project.services.filter(\.isActive)
    let recreated = text.servicesChanged(by: files).filter(active.map(\.name).contains)
    let restarted = active.filter { service in
      !recreated.contains(service.name) && service.name != rebuilt
        && text.mountedFiles(of: service).contains { files[$0.path] != nil }
    }
    return [
      step("Build and recreate", ["up", "-d", "--no-deps", "--build"], rebuilt.map { [$0] } ?? []),
      step("Recreate", ["up", "-d", "--no-deps"], recreated),
      step("Restart", ["restart"], restarted.map(\.name)),
    ].compactMap { $0 }
  }

  /// Starts the services that are down and need one of some repaired services, directly or not.
  func startingDependents(of repaired: Set<String>) -> Remedy.Step? {
    let down = Set(evidence.containers.filter(\.isDown).map(\.service)).subtracting(repaired)
    guard !down.isEmpty else { return nil }
    var reached = repaired
    let needs = text.project.services.filter(\.isActive).map { service in
      let lines = down.contains(service.name) ? text.lines(of: service) : []
      let named = repaired.union(down).filter { name in
        lines.contains { $0.isProgramSetting && !$0.hosts(named: name).isEmpty }
      }
      return (name: service.name, peers: named.union(service.dependencies.map(\.service)))
    }
    while let next = needs.first(where: {
      !reached.contains($0.name) && !$0.peers.isDisjoint(with: reached)
    }) {
      reached.insert(next.name)
    }
    return step("Start", ["up", "-d", "--no-recreate"], reached.intersection(down).sorted())
  }

  private func step(_ verb: String, _ arguments: [String], _ services: [String]) -> Remedy.Step? {
    guard !services.isEmpty else { return nil }
    var step = Remedy.Step("\(verb) \(services.joined(separator: ", "))")
    let names = services.compactMap(ShellWord.quoted)
    guard names.count == services.count,
      let compose = evidence.composeCommand
    else { return step }
    step.command = ([compose] + arguments + names).joined(separator: " ")
    step.operation = .compose([arguments + services])
    return step
  }
}
