import Basics
import Diagnosis
import Docker
import Failures
package import Findings
import Intake

/// Says what could not be read, where it might have changed the answer.
package struct UnreadFacts {
  let stack: ObservedStack

  private static let maxNotes = 4

  package init(stack: ObservedStack) { self.stack = stack }

  /// One sentence for each such fact and each of the checks, with the command that would show it.
  package func notes(with unobserved: [Coverage] = []) -> [String] {
    let checks = unobserved.compactMap { check -> String? in
      if case .notObservable(let why) = check.state { why } else { nil }
    }
    let measured = MeasuredContainer.all(in: stack.evidence.engine)
    let all =
      checks + measured.compactMap(openFiles) + measured.compactMap(answer)
      + stack.evidence.engine.checked.compactMap { logFiles(of: $0.container, $0.check) }
    return Array(all.distinct().prefix(Self.maxNotes))
  }

  private func answer(of server: MeasuredContainer) -> String? {
    switch server.reading.missingAnswer {
    case .loginRefused:
      "\(server.name) refused the login of --exec, so what its clients do is unknown. "
        + "The login is not tried again until \(server.name) restarts."
    case .noAnswer:
      "\(server.name) gave no answer to the query of --exec, so what its clients do is unknown."
    case nil: nil
    }
  }

  private func openFiles(of service: MeasuredContainer) -> String? {
    guard !service.reading.knowsOpenFiles,
      UsedUpResources.exhaustion(of: service, stack.findings) != nil
    else { return nil }
    return "The open files of \(service.name) could not be read, so a leak is not ruled out; "
      + "logtriage reads them with --exec, or as root on the engine's machine."
  }

  /// A log file matters for a service that fails, or whose output shows no work.
  private func logFiles(of container: ContainerInspection, _ check: ContainerCheck) -> String? {
    let name = container.service
    guard let path = check.paths.filter({ $0.value.hasUnreadLogs == true }).keys.min(),
      stack.incidents.contains(where: { $0.root == name }) || stack.lastLines(of: name).work.isEmpty
    else { return nil }
    let copy = ShellWord.line(["docker", "cp", "\(container.name):\(path)", "-"])
    let listing = copy.map { "; \($0) | tar t | grep '[.]log$' lists them" } ?? ""
    return "Log files of \(name) in \(path) may have been missed\(listing)."
  }

  /// The command that lists a container's descriptors, as the user who may see them.
  func fileListing(of container: ContainerInspection) -> String? {
    let check = stack.evidence.engine.checks.values.first { $0.container == container.name }
    let user = check?.unprivilegedWorker.map { ["--user", $0.text] } ?? []
    return ShellWord.line(
      ["docker", "exec"] + user + [container.name, "sh", "-c", "ls -l /proc/[0-9]*/fd"])
  }
}
