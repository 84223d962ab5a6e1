import Basics
import Diagnosis
import Findings
import StackModel
import WeaviateAdmin

/// Puts `cluster up --check` before each printed `docker compose up` that may recreate a server.
///
/// Only that command looks into the container, so no report can tell that a recreation is safe.
struct RecreationGuard {
  /// `cluster up --yes` for this stack; nil where it cannot run.
  let up: ClusterCall?
  private let base: EvidenceBase
  /// The Weaviate services that may have a container.
  private let servers: Set<String>

  init(_ base: EvidenceBase) {
    self.base = base
    let site: Site = base.stack.site
    let canRun: Bool = site.deployer == .compose && site.hasFiles && !site.isRemote
    up = canRun ? base.values.clusterCalls[ClusterVerb.guardedUpName] : nil
    // Without the engine's data, any log shows that the project has run.
    let isUnseen: Bool =
      !base.logs.isEmpty && base.stack.services.allSatisfy { $0.container == nil }
    let existing: [DeployedService] = base.stack.services.filter { service in
      let name: String = service.service
      return (base.clusterNodes.contains(name) || RepairNode.isWeaviate(image: service.image ?? ""))
        && (isUnseen || service.container != nil || base.logs.contains { $0.service == name })
    }
    servers = Set(existing.map(\.service))
  }

  /// The remedy with the checks, and the servers whose data path they are about.
  ///
  /// Where no check can run, a warning takes its place.
  func applied(to remedy: Remedy) -> (remedy: Remedy, checked: Set<String>) {
    var guarded: Remedy = remedy
    let commands: [String] = remedy.steps.compactMap(\.command)
    let recreated = Set(commands.flatMap(servers(recreatedBy:)))
    guard !recreated.isEmpty else { return (remedy, []) }
    guard up != nil else {
      guarded.warn(
        "A new container of \(recreated.sorted().listed(max: 5)) lacks any backups and other files "
          + "outside volumes. List them with docker diff, and copy them out first.")
      return (guarded, [])
    }
    if remedy.copiedServices.isSuperset(of: recreated),
      let first = remedy.steps.firstIndex(where: { $0.command != nil })
    {
      let check = Remedy.Step(
        "Check that no backups are outside the data path; do not go on if this fails",
        command: check("--check-others", before: commands.joined(separator: "\n")))
      guarded.steps.insert(check, at: first)
      return (guarded, [])
    }
    for index in remedy.steps.indices {
      guarded.steps[index].command = remedy.steps[index].command.map(applied(to:))
    }
    let needed: [String] = remedy.steps.filter { $0.kind != .optional }.compactMap(\.command)
    return (guarded, Set(needed.flatMap(servers(recreatedBy:))))
  }

  /// A command whose lines recreate a server only after the check has passed.
  func applied(to command: String) -> String {
    let lines: [String] = command.split(separator: "\n", omittingEmptySubsequences: false)
      .map(String.init)
    return lines.map { line in check("--check", before: line).map { "\($0) && \(line)" } ?? line }
      .joined(separator: "\n")
  }

  private func check(_ kind: String, before command: String) -> String? {
    let recreated: [String] = servers(recreatedBy: command)
    guard var call = up, !recreated.isEmpty else { return nil }
    call.arguments.removeAll { $0 == "--yes" }
    let words: [String] = command.split(whereSeparator: \.isWhitespace).map(String.init)
    for (option, profile) in zip(words, words.dropFirst())
    where option == "--profile" && ShellWord.isSafe(profile) && !call.arguments.contains(profile) {
      call.arguments += [option, profile]
    }
    // Without names it checks every server of the project.
    let isPart: Bool =
      recreated.count < servers.count && base.clusterNodes.isSuperset(of: recreated)
    return call.adding([kind] + (isPart ? recreated : [])).line
  }

  /// The servers that some shell text may give a new container through Compose.
  private func servers(recreatedBy command: String) -> [String] {
    let calls: [Substring] = command.split(whereSeparator: "\n;&|".contains)
    return Set(calls.flatMap(servers(recreatedByCall:))).sorted()
  }

  private func servers(recreatedByCall text: Substring) -> [String] {
    let words: [String] = text.split(separator: " ").map(String.init)
    let call: ArraySlice<String> = words.drop { !["compose", "podman-compose"].contains($0) }
      .drop { $0 != "up" }
    guard !call.isEmpty, !call.contains("--no-recreate") else { return [] }
    var named: [String] = call.dropFirst().filter { base.stack[$0] != nil }
    guard !named.isEmpty else { return servers.sorted() }
    var index = 0
    while !call.contains("--no-deps"), index < named.count {
      named += Set(base.stack[named[index]]?.dependencies ?? []).subtracting(named)
      index += 1
    }
    return servers.intersection(named).sorted()
  }
}

extension Remedy {
  /// The services whose data path its own steps copy, in a way that the guard cannot see.
  var copiedServices: Set<String> {
    let copies: [ContainerOperation] = operations.filter { operation in
      operation.savesData && operation.action != .useVolumes
    }
    return Set(copies.map(\.service.service))
  }
}
