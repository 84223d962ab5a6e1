import Diagnosis
import Findings

/// Puts the causes of a cluster into the order of their repairs, whatever the moment of the report.
///
/// A later repair would start nodes that damage their data, or fill a node that keeps dying. So only
/// the causes of the earliest stage keep their repair.
struct CauseOrder {
  private enum Stage: Comparable {
    case damagesData, keepsFromRunning, membership, replicas, indexes, access, afterwards
  }

  let nodes: Set<String>
  /// The stopped clients that must not start before the cluster is repaired.
  let pausedClients: Set<String>
  /// Whether the nodes are separate RAFT clusters, which any start of a node can merge.
  let isSplit: Bool

  private static let stagesByID: [String: Stage] = [
    "weaviate/downgraded": .damagesData, "weaviate/release-wipes-data": .damagesData,
    "weaviate/raft-store-corrupt": .keepsFromRunning,
    "weaviate/config-value-invalid": .keepsFromRunning,
    "weaviate/cluster-auth-differs": .membership, "weaviate/replicas-diverged": .replicas,
    "weaviate/async-replication-off": .replicas, "weaviate/count-wrong": .replicas,
    "weaviate/fill-unfinished": .replicas, "weaviate/replica-content-differs": .replicas,
    "weaviate/index-gap": .indexes, "weaviate/rebuild-unfinished": .indexes,
    "weaviate/compression-mixed": .indexes, "weaviate/clients-held": .access,
    "weaviate/objects-lost": .afterwards,
  ]
  private static let stagesByClass: [FailureClass?: Stage] = [
    .outOfMemory: .keepsFromRunning, .diskFull: .keepsFromRunning, .clusterMembership: .membership,
  ]

  private static let splitIDs: Set<String> = [
    "weaviate/raft-not-joined", "weaviate/raft-join-inconsistent", "weaviate/raft-split-kept",
  ]
  /// The causes that the repair of a split ends too, with the settings of `ClusterPlan`.
  private static let partsOfSplit: Set<String> = Set(
    [
      "gossip-never-joined", "gossip-join-host", "gossip-join-port", "gossip-join-self",
      "raft-expect-low", "raft-join-incomplete", "raft-merged-diverged",
    ].map { "weaviate/\($0)" })
  private static let transientIDs: Set<String> = [
    "weaviate/still-starting", "weaviate/still-rejoining",
  ]

  /// Nil for a cause that is only possible, or has no bearing on the others.
  private func stage(of cause: FoundCause) -> Stage? {
    guard cause.confidence > .possible else { return nil }
    if let stage = Self.stagesByID[cause.id] { return stage }
    if pausedClients.contains(cause.service ?? "") { return .afterwards }
    return concernsCluster(cause) ? Self.stagesByClass[cause.failureClass] : nil
  }

  private func concernsCluster(_ cause: FoundCause) -> Bool {
    cause.group == .weaviate || nodes.contains(cause.service ?? "")
  }

  func arranged(_ entries: [DiagnosedCause]) -> [DiagnosedCause] {
    byStage(isSplit ? withOneSplit(entries) : entries)
  }

  /// A split is one fault: its repair joins all nodes, and gives them the settings for that.
  ///
  /// Other faults of the nodes wait for it, unless they damage data or keep a node from running.
  private func withOneSplit(_ entries: [DiagnosedCause]) -> [DiagnosedCause] {
    guard
      let split = entries.firstIndex(where: {
        $0.score.confidence > .possible && Self.splitIDs.contains($0.score.id)
      })
    else { return entries }
    var (before, after) = ([DiagnosedCause](), [DiagnosedCause]())
    for (index, var entry) in entries.enumerated() where index != split {
      let cause: FoundCause = entry.score
      let stage: Stage? = stage(of: cause)
      if Self.splitIDs.contains(cause.id) || Self.partsOfSplit.contains(cause.id) { continue }
      let waits: Bool = [nil, .membership].contains(stage) && concernsCluster(cause)
      if waits, entry.repair != nil {
        entry.repair = nil
        entry.score.facts.append("Repair \(entries[split].score.id) first.")
      }
      if index < split, !waits { before.append(entry) } else { after.append(entry) }
    }
    return before + [entries[split]] + after
  }

  /// The causes with a stage change places among themselves; all others stay where they are.
  private func byStage(_ entries: [DiagnosedCause]) -> [DiagnosedCause] {
    let staged: [(place: Int, stage: Stage)] = entries.indices.compactMap { place in
      stage(of: entries[place].score).map { (place, $0) }
    }
    let sorted = staged.sorted { $0.stage < $1.stage }
    var result: [DiagnosedCause] = entries
    for (slot, next) in zip(staged, sorted) {
      var entry: DiagnosedCause = entries[next.place]
      if next.stage > sorted[0].stage, entry.repair != nil {
        entry.repair = nil
        entry.score.facts.append(
          "Repair \(entries[sorted[0].place].score.id) first.")
      }
      result[slot.place] = entry
    }
    for index in result.indices where Self.transientIDs.contains(result[index].score.id) {
      result[index].isTransient = true
    }
    return result
  }
}
