import Basics
import Diagnosis
import Findings
import StackModel
import Weaviate
import WeaviateAdmin

/// The sentences about stored data that name a command for this stack.
struct DataRemarks {
  let base: EvidenceBase
  let cluster: ClusterView

  private func command(_ name: String) -> String { base.facts["weaviate.\(name)"] ?? "" }

  func aboutOldData(on unmarked: [String]) -> [String] {
    let nodes: [String] = cluster.expected.map(\.service)
    let own: [String] = unmarked.filter(nodes.contains)
    guard !own.isEmpty else { return [] }
    let warning = RepairMark.warning(aboutUnmarked: own, among: nodes, recover: command("recover"))
    return ["Warning: \(warning)."]
  }

  /// What the old data of a finished repair may still have.
  func aboutWayBack(_ journal: RepairJournal?, causes: [FoundCause]) -> [String] {
    let holders: [String] = base.findings.all(OldDataFindings.keptID).compactMap(\.service)
    guard !holders.isEmpty else { return [] }
    if let note = journal?.vanishedNote(serveOld: command("serve-old")) {
      return ["Warning: \(note)."]
    }
    // That cause has the same as its first step.
    guard
      base.findings.all.contains(where: { $0.values["loss"] ?? $0.values["possible-loss"] != nil }),
      causes.first?.id != "weaviate/objects-lost"
    else { return [] }
    let way: String = RepairMark.wayBack(from: holders, serveOld: command("serve-old"))
    return ["Look for lost objects in the old data first: \(way)."]
  }

  /// How to go on where indexes are not tested; `next` counts only after a sign of damage.
  func aboutIndexes(next: DecidingStep) -> [String] {
    if base.findings.contains("weaviate/index-untested") {
      let advice: String = next.advice(verify: command("verify"), rebuild: command("rebuild"))
      return ["Search may miss objects, because a node was killed or repaired. \(advice)."]
    }
    let readings: [IndexReading] = cluster.views.flatMap { $0.indexes ?? [] }
    guard readings.contains(where: { DecidingStep($0, isFullTest: false) == .verify }) else {
      return []
    }
    return ["`\(command("verify"))` tests everything."]
  }

  /// What the comparison of replicas leaves open.
  func aboutReplicas(in placement: Placement) -> [String] {
    let alike: [Placement.Collection] = placement.collections.filter { !$0.objectsDiffer }
    let undecided: [String] = alike.filter(\.isUndecided).map(\.name)
    if !undecided.isEmpty {
      return [
        "The counts of \(undecided.listed(max: 3)) differ, as they do after updates, and not all ids "
          + "were compared. The next report continues; `\(command("verify"))` compares all."
      ]
    }
    let skipped: [Placement.Collection] = alike.filter { $0.comparisonGap != nil }
    if cluster.views.count > 1, let first = skipped.first, let gap = first.comparisonGap {
      let others: [String] = skipped.dropFirst().map(\.name)
      let more: String =
        others.isEmpty ? "" : " The comparison of \(others.listed(max: 3)) is incomplete too."
      return [
        "The replicas of \(first.name) may differ, because \(gap).\(more) "
          + "`\(command("verify"))` compares everything except inactive tenants."
      ]
    }
    let changing = alike.first { $0.comparison == nil && Set($0.counts.values).count > 1 }
    return changing.map { ["The counts of \($0.name) differ slightly, as they do during writes."] }
      ?? []
  }

  /// What to do instead of a repair while async replication works.
  var aboutLag: [String] {
    base.findings.contains(RepairEvidence.fillID)
      ? [] : ReplicaLag.caveats(base.findings, verify: command("verify"))
  }

  /// How much of the content was compared; an outage can leave differences that no id shows.
  func aboutSample(in placement: Placement) -> [String] {
    let replicated: [Placement.Collection] = placement.collections.filter { collection in
      let hasObjects: Bool = collection.comparison?.replicas.contains { $0.listed > 0 } ?? false
      return collection.factor > 1 && hasObjects && !collection.objectsDiffer
    }
    guard !replicated.isEmpty else { return [] }
    let skipped: [String] = replicated.filter { $0.comparison?.sampled == 0 }.map(\.name)
    guard skipped.isEmpty else {
      return [
        "The properties and vectors of the replicas of \(skipped.listed(max: 3)) were not compared; "
          + "`\(command("verify"))` compares a sample."
      ]
    }
    let size: Int = replicated.compactMap(\.comparison?.sampled).reduce(0, +)
    return [
      "The replicas have the same properties and vectors in a sample of \(size.counting("object"))."
    ]
  }

  var aboutEmptyCollections: [String] {
    let names = base.findings.all(ReadCheck.unlistedID).flatMap { $0.values["collection"] ?? [] }
    return names.distinct().prefix(3).map { ReadCheck.remark(on: $0) + "." }
  }

  /// How to prevent the next gap; risks are not shown beside a fault.
  func aboutStops(causes: [FoundCause]) -> [String] {
    guard causes.contains(where: { $0.id == "weaviate/index-gap" }), let stopGraceDiff else {
      return []
    }
    return [
      "Docker kills a node that is slow to stop, which can leave its index incomplete. After the "
        + "repair, give the nodes a longer "
        + "stop_grace_period; `\(stopGraceDiff)` prints the diff, and `\(command("up"))` deploys it."
    ]
  }

  /// The guarded form of the commands that recreate a node: Compose checks no data, and swaps addresses.
  func saferCommands(for risks: [Risk]) -> [String: String] {
    let recreation = RecreationGuard(base)
    var commands: [String: String] = [:]
    for command in risks.compactMap(\.command) {
      commands[command] = recreation.applied(to: command)
    }
    let pending: [Risk] = risks.filter { risk in
      risk.id == "compose/not-recreated" && risk.command != nil
        && base.clusterNodes.contains(risk.recreatedService ?? "")
    }
    let nodes: [String] = Set(pending.compactMap(\.recreatedService)).sorted()
    guard let line = base.values.clusterCalls[ClusterVerb.guardedUpName]?.adding(nodes).line else {
      return commands
    }
    for command in pending.compactMap(\.command) { commands[command] = line }
    return commands
  }

  /// The command that prints the diff for a longer `stop_grace_period`; nil if none is needed.
  var stopGraceDiff: String? {
    let changes = base.findings.all("compose/weaviate/stop-grace-short").flatMap(\.fixes)
    guard !changes.isEmpty else { return nil }
    let options: [String] = base.stack.compose
    let files: [String] = zip(options, options.dropFirst()).compactMap { option, value in
      option == "-f" ? value : nil
    }
    let settings: [String] = changes.flatMap { change in
      ["--set", "\(change.service).\(change.path)=\(change.value ?? "")"]
    }
    return ShellWord.line(["logtriage", "compose", "fix"] + files + settings)
  }
}
