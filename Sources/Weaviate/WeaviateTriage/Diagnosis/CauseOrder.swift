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

  private static let stagesByID: [String: Stage] = [
    "weaviate/downgraded": .damagesData, "weaviate/release-wipes-data": .damagesData,
    "weaviate/raft-store-corrupt": .keepsFromRunning,
    "weaviate/config-value-invalid": .keepsFromRunning,
    "weaviate/cluster-auth-differs": .membership, "weaviate/replicas-diverged": .replicas,
    "weaviate/async-replication-off": .replicas, "weaviate/count-wrong": .replicas,
    "weaviate/fill-unfinished": .replicas,
    "weaviate/index-gap": .indexes, "weaviate/rebuild-unfinished": .indexes,
    "weaviate/compression-mixed": .indexes, "weaviate/clients-held": .access,
    "weaviate/objects-lost": .afterwards,
  ]
  private static let stagesByClass: [FailureClass?: Stage] = [
    .outOfMemory: .keepsFromRunning, .diskFull: .keepsFromRunning, .clusterMembership: .membership,
  ]

  private static let transientIDs: Set<String> = [
    "weaviate/still-starting", "weaviate/still-rejoining",
  ]

  /// Nil for a cause that is only possible, or has no bearing on the others.
  private func stage(of cause: FoundCause) -> Stage? {
    guard cause.confidence > .possible else { return nil }
    if let stage = Self.stagesByID[cause.id] { return stage }
    if pausedClients.contains(cause.service ?? "") { return .afterwards }
    let concernsCluster: Bool = cause.group == .weaviate || nodes.contains(cause.service ?? "")
    return concernsCluster ? Self.stagesByClass[cause.failureClass] : nil
  }

  /// The causes with a stage change places among themselves; all others stay where they are.
  func arranged(_ entries: [DiagnosedCause]) -> [DiagnosedCause] {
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
