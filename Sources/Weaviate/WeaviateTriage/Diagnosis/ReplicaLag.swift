import Basics
import Docker
import Findings
import Weaviate

/// Tells the replicas that async replication is filling after a restart from those that need a repair.
struct ReplicaLag {
  static let id: String = "weaviate/replicas-lag"
  private static let outdatedID: String = "weaviate/replicas-outdated"
  /// Real replicas took up to two minutes.
  private static let maxSeconds = 300.0

  let reading: ClusterReading
  let containers: [ContainerInspection]
  let starts: RecentStarts

  /// The findings in which such a difference is no error yet.
  func applied(to found: FindingSet) -> FindingSet {
    let obstacles: [String] = [
      "compose/weaviate/async-replication-disabled", "weaviate/api/shards-read-only",
    ]
    guard found.contains("weaviate/api/whole"), !obstacles.contains(where: { found.contains($0) })
    else { return found }
    if let refilled = withRefills(found) { return refilled }
    guard !found.contains("weaviate/api/replica-empty") else { return found }
    return FindingSet(
      found.all.map { finding in
        guard finding.id == "weaviate/api/counts-differ",
          let collection = asyncCollection(of: finding)
        else { return finding }
        var lag = Finding(
          id: Self.id, kind: .api, severity: .warning,
          title: "Replicas differ shortly after a restart", subject: finding.subject,
          samples: finding.samples, values: finding.values)
        guard collection.comparison?.idsDiffer == false else {
          return followsRestart(finding, in: collection) ? lag : finding
        }
        lag.id = Self.outdatedID
        lag.severity = .info
        lag.title = "Async replication has outdated versions to replace"
        return lag
      })
  }

  /// The findings if every difference is that of a node that has just started empty; otherwise nil.
  ///
  /// Such a node has missed no delete, so async replication needs no repair beside it.
  private func withRefills(_ found: FindingSet) -> FindingSet? {
    let emptied: [String] = starts.emptied(within: Self.maxSeconds)
    let differences: [Finding] = found.all("weaviate/api/counts-differ")
    let refills: [Finding] = differences.compactMap { refill($0, of: emptied) }
    guard !refills.isEmpty, refills.count == differences.count else { return nil }
    let subjects: [Subject?] = refills.map(\.subject)
    let others: [Finding] = found.all.filter { finding in
      !["weaviate/api/counts-differ", "weaviate/api/replica-empty"].contains(finding.id)
        || !subjects.contains(finding.subject)
    }
    return FindingSet(others + refills)
  }

  private func refill(_ difference: Finding, of emptied: [String]) -> Finding? {
    guard let collection = asyncCollection(of: difference), let comparison = collection.comparison,
      comparison.replicas.allSatisfy(\.onlyLacksObjects)
    else { return nil }
    let odd: [String] = services(difference.values["odd"])
    guard let service = odd.first, Set(odd).isSubset(of: emptied) else { return nil }
    let held: Int? = reading.cluster.view(ofService: service).flatMap {
      collection.counts[$0.displayName]
    }
    let progress: String =
      held.map {
        ": \($0) of about \(collection.counts.values.max() ?? 0) objects of \(collection.name)"
      }
      ?? ""
    var lag = Finding(
      id: Self.id, kind: .api, severity: .warning,
      title: "A node that started empty is being filled",
      subject: difference.subject, samples: difference.samples, values: difference.values)
    lag.values["refill"] = [
      "\(odd.listed(max: 3)) started empty, and async replication is filling "
        + "\(odd.count == 1 ? "it" : "them")\(progress)."
    ]
    return lag
  }

  private func services(_ nodes: [String]?) -> [String] {
    (nodes ?? []).map { reading.cluster.service(of: $0) ?? $0 }
  }

  /// What to do instead of a repair.
  static func caveats(_ found: FindingSet, verify: String) -> [String] {
    if let refill = found.all(id).lazy.compactMap({ $0.values["refill"]?.first }).first {
      return ["\(refill) Wait, and then run `\(verify)`."]
    }
    var sentences: [String] = found.all(outdatedID).prefix(1).map { finding in
      "In \(finding.subject?.name ?? ""), \(finding.values["counts"]?.first ?? ""). Async "
        + "replication should repair that; `logtriage cluster verify` checks whether it does."
    }
    let names: [String] = found.all(id).compactMap(\.subject?.name)
    if !names.isEmpty {
      sentences.append(
        "Async replication should copy the missed inserts and updates of \(names.listed(max: 3)): "
          + "look again in two minutes. It can leave missed deletes unresolved, or undo them. If "
          + "clients deleted objects meanwhile, run `logtriage cluster fill --read --yes` now.")
    }
    return sentences
  }

  /// The collection of a finding, if async replication works on it.
  private func asyncCollection(of difference: Finding) -> Placement.Collection? {
    let isDisabled: Bool = containers.contains { container in
      container.variable("ASYNC_REPLICATION_DISABLED")?.lowercased() ?? "false" != "false"
    }
    guard !isDisabled else { return nil }
    return reading.placement.collections.first { $0.isAsync && $0.name == difference.subject?.name }
  }

  /// Whether a recent restart explains the difference of every node.
  ///
  /// Nodes that kept running lack objects too, while the server spreads those whose delete the
  /// restarted node has missed.
  private func followsRestart(_ difference: Finding, in collection: Placement.Collection) -> Bool {
    let restarted: [String] = starts.restarted(within: Self.maxSeconds)
    guard services(difference.values["farthest"]).contains(where: restarted.contains) else {
      return false
    }
    let receiving: [String] =
      collection.comparison?.replicas.filter(\.onlyLacksObjects).map(\.service) ?? []
    return Set(services(difference.values["odd"])).isSubset(of: restarted + receiving)
  }
}
